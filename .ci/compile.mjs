// Turns each TypeScript module into JavaScript. Types are only removed here; `npm run lint` checks them.

import { existsSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { join, posix, sep } from 'node:path';
import { transformSync } from 'rolldown/utils';
import { inputFiles, sourceDirectories } from './build-inputs.mjs';
import { dist, relativeImports, root, writeFile } from './project.mjs';

/** It is bundled instead. */
export const commandSource = 'harness/cli/main.ts';

/** Only the built-in register has source maps, which locate its crashes. Maps of everything would slow the build and swell the package. */
export const mappedDirectory = 'cluster/built-in/';

/** Short paths that the manual gives for starting a program, and the modules that they stand for. */
export const documentedPaths = { 'cluster/server/main.js': '../../programs/cluster/built-in/server/main.js' };

const filesIn = (base, directory) =>
  existsSync(join(base, directory))
    ? readdirSync(join(base, directory), { recursive: true }).map(
        (file) => `${directory}/${file.replaceAll(sep, '/')}`,
      )
    : [];

const modules = inputFiles().filter((file) => /(?<!\.fixture)\.ts$/.test(file));

/** Benchmarks run compiled, and share some fixtures with the tests. */
function benchmarksWithFixtures() {
  const found = new Set(modules.filter((file) => file.startsWith('harness/bench/')));
  for (const file of found)
    for (const specifier of relativeImports(readFileSync(join(root, file), 'utf8')))
      if (specifier.endsWith('.fixture.ts')) found.add(posix.join(posix.dirname(file), specifier));
  return found;
}

/** The TypeScript files that go into the build, relative to the root. */
const sources = [...new Set([...modules, ...benchmarksWithFixtures()])];

/** Compiles the modules that changed, and removes those without a source. `dist` is never emptied, because a run may be using it. */
export function compileModules(hasChanged) {
  const outputs = new Set(Object.keys(documentedPaths));
  for (const source of sources) {
    const output = source.replace(/ts$/, 'js');
    outputs.add(output);
    if (source === commandSource || (!hasChanged(source) && existsSync(join(dist, output)))) continue;
    const { code, map } = compile(source);
    if (map) writeFile(join(dist, `${output}.map`), mapText([source], map.mappings));
    writeFile(join(dist, output), code);
  }
  for (const [path, module] of Object.entries(documentedPaths))
    writeFile(join(dist, path), `import '${module}';\n`);
  for (const file of sourceDirectories.flatMap((directory) => filesIn(dist, directory))) {
    const module = file.replace(/\.(?:d\.ts|js\.map)$/, '.js');
    if (module.endsWith('.js') && !outputs.has(module) && file !== 'reports/client.js')
      rmSync(join(dist, file));
  }
}

function compile(source) {
  const { code, map, errors } = transformSync(source, readFileSync(join(root, source), 'utf8'), {
    tsconfig: false,
    sourcemap: source.startsWith(mappedDirectory),
    target: 'esnext',
    sourceType: 'module',
    typescript: { onlyRemoveTypeImports: true, rewriteImportExtensions: 'rewrite' },
  });
  if (errors.length > 0) throw new AggregateError(errors, errors.map(({ message }) => message).join('\n'));
  return { code, map };
}

/** A source map with only what locates a frame. `files` are relative to the root. */
export function mapText(files, mappings) {
  return JSON.stringify({ version: 3, sources: files, names: [], mappings });
}
