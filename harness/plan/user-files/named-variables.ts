// Finds the environment variables that the user's files mention. No others of the user's reach a node or enter a simulation.

import { readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { isAbsolute } from 'node:path';
import { commonVariables, pickVariables } from '../../core/process/node-variables.ts';
import { scriptPath } from '../../core/process/script-path.ts';

/** Environments set these themselves, or have no use for them. */
const fixedVariables = [...commonVariables, 'PWD', 'OLDPWD', '_'];

const namePatterns = [
  /\b[A-Z][A-Z0-9_]{2,}\b/g,
  /(?<=\benv(?:\??\.|\[['"`]))\w+/g,
  // Shorter capitals, and the names in `const { a, b } = process.env`.
  /(?<=\.)[A-Z][A-Z0-9]?\b|\b\w+(?=[^{};]{0,500}\}\s*=\s*process\.env\b)/g,
];
const importedPath = /(?<=\b(?:from|import|require)[\s(]{0,20}['"])[./#][^'"]*/g;

/** The variables that these modules mention, or the files that they import by path. */
export function variablesNamedIn(
  modules: readonly string[],
  environment: NodeJS.ProcessEnv = process.env,
): Readonly<Record<string, string>> {
  return pickVariables(variableNamesIn(sourcesOf(modules)), environment);
}

/** The texts of these modules, and of the files that they import by path. */
export function sourcesOf(modules: readonly string[]): readonly string[] {
  const files = new Set(modules);
  const sources: string[] = [];
  for (const file of files) {
    const source = readFileSync(file, 'utf8');
    sources.push(source);
    for (const imported of importedFiles(file, source)) files.add(imported);
  }
  return sources;
}

export function variableNamesIn(sources: readonly string[]): readonly string[] {
  const names = sources.flatMap((source) => namePatterns.flatMap((pattern) => source.match(pattern) ?? []));
  return [...new Set(names)].filter((name) => !fixedVariables.includes(name));
}

function importedFiles(file: string, source: string): readonly string[] {
  return (source.match(importedPath) ?? []).flatMap((path) => {
    try {
      const imported = createRequire(file).resolve(path);
      return !isAbsolute(imported) ||
        imported.includes('/node_modules/') ||
        imported.startsWith(scriptPath(''))
        ? []
        : [imported];
    } catch {
      // The text was in a comment or a string.
      return [];
    }
  });
}
