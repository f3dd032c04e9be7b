// Chooses the environment variables that enter a simulation. All others would change the run needlessly.

import { readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { isAbsolute } from 'node:path';
import { scriptPath } from '../../core/process/script-path.ts';

/** The simulation sets these itself, or has no use for them. */
const fixedVariables = ['HOME', 'LANG', 'PATH', 'PWD', 'OLDPWD', '_'];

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
  return variablesIn(sourcesOf(modules), environment);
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

export function variablesIn(
  sources: readonly string[],
  environment: NodeJS.ProcessEnv,
): Readonly<Record<string, string>> {
  const names = new Set(
    sources.flatMap((source) => namePatterns.flatMap((pattern) => source.match(pattern) ?? [])),
  );
  return Object.fromEntries(
    Object.entries(environment).flatMap(([name, value = '']) =>
      names.has(name) && !fixedVariables.includes(name) ? [[name, value]] : [],
    ),
  );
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
