// Writes the type declarations of the package's entry points, and of the modules that they refer to.
//
// Loading the whole project into TypeScript takes longer than the rest of the build. Most modules annotate their exports, so their
// declarations need no type checker. TypeScript infers the others, and sees only the declarations of the modules that they import.

import { readdirSync, readFileSync, rmSync } from 'node:fs';
import { dirname, join, relative } from 'node:path';
import { isolatedDeclarationSync } from 'rolldown/experimental';
import ts from 'typescript-6';
import { dist, manifest, relativeImports, root, writeFile } from './project.mjs';

const { config } = ts.readConfigFile(join(root, 'tsconfig.json'), (path) => ts.sys.readFile(path));
const options = {
  ...ts.convertCompilerOptionsFromJson(config.compilerOptions, root).options,
  noCheck: true,
  noEmit: false,
  declaration: true,
  emitDeclarationOnly: true,
  stripInternal: true,
};

/** Undefined if an exported type must be inferred. */
function annotatedDeclarations(source) {
  const { code, errors } = isolatedDeclarationSync(source, readFileSync(source, 'utf8'), {
    stripInternal: true,
  });
  // Without an export, `declare module` would replace a package's types instead of extending them.
  return errors.length === 0 ? `${code}export {};\n` : undefined;
}

const entryPoints = Object.values(manifest.exports).map(({ types }) =>
  join(root, relative(dist, join(root, types))).replace(/\.d\.ts$/, '.ts'),
);
const host = ts.createCompilerHost(options);
host.jsDocParsingMode = ts.JSDocParsingMode.ParseNone;
host.readFile = (path) =>
  (/(?<!\.d)\.ts$/.test(path) && annotatedDeclarations(path)) || ts.sys.readFile(path);
const program = ts.createProgram(entryPoints, options, host);

function inferredDeclarations(source) {
  let code;
  const { diagnostics } = program.emit(program.getSourceFile(source), (_, text) => (code = text));
  if (diagnostics.length > 0) throw new Error(ts.formatDiagnostics(diagnostics, host));
  return code;
}

const sources = new Set(entryPoints);
for (const source of sources) {
  const code = annotatedDeclarations(source) ?? inferredDeclarations(source);
  writeFile(join(dist, relative(root, source).replace(/ts$/, 'd.ts')), code);
  for (const specifier of relativeImports(code)) sources.add(join(dirname(source), specifier));
}

// Whatever an earlier build left would be packed too.
for (const file of readdirSync(dist, { recursive: true })) {
  const isStale = file.endsWith('.d.ts') && !sources.has(join(root, file.replace(/d\.ts$/, 'ts')));
  if (isStale) rmSync(join(dist, file));
}
