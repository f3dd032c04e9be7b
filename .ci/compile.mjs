// Turns each TypeScript module into JavaScript. Types are only removed here; `npm run lint` checks them.

import { existsSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { join, posix, sep } from 'node:path';
import esbuild from 'esbuild';
import { transformSync } from 'rolldown/utils';
import { dist, modifiedAt, relativeImports, root, writeFile } from './project.mjs';

const directories = ['harness', 'cluster', 'checkers', 'workloads', 'reports', 'docker'];
const testCode = /\/testdata\/|\.(?:test|contract|fixture)\.ts$/;

/** Paths that the manual of a released version gave, and the modules that they stand for. */
export const releasedPaths = { 'cluster/server/main.js': '../../programs/cluster/built-in/server/main.js' };

const filesIn = (base, directory) =>
  existsSync(join(base, directory))
    ? readdirSync(join(base, directory), { recursive: true }).map(
        (file) => `${directory}/${file.replaceAll(sep, '/')}`,
      )
    : [];

const modules = directories
  .flatMap((directory) => filesIn(root, directory))
  .filter((file) => file.endsWith('.ts') && !testCode.test(file));

/** Benchmarks run compiled, and share some fixtures with the tests. */
function benchmarksWithFixtures() {
  const found = new Set(modules.filter((file) => file.startsWith('harness/bench/')));
  for (const file of found)
    for (const specifier of relativeImports(readFileSync(join(root, file), 'utf8')))
      if (specifier.endsWith('.fixture.ts')) found.add(posix.join(posix.dirname(file), specifier));
  return found;
}

/** The TypeScript files that go into the build, relative to the root. */
export const sources = [...new Set([...modules, ...benchmarksWithFixtures()])];

/** Compiles the modules that changed, and removes those without a source. `dist` is never emptied, because a run may be using it. */
export function compileModules() {
  const toolsChangedAt = Math.max(
    modifiedAt(import.meta.filename),
    modifiedAt(join(root, 'package-lock.json')),
  );
  const outputs = new Set(Object.keys(releasedPaths));
  for (const source of sources) {
    const output = source.replace(/ts$/, 'js');
    outputs.add(output);
    if (Math.max(toolsChangedAt, modifiedAt(join(root, source))) >= modifiedAt(join(dist, output)))
      writeFile(join(dist, output), compile(source));
  }
  for (const [path, module] of Object.entries(releasedPaths))
    writeFile(join(dist, path), `import '${module}';\n`);
  for (const file of directories.flatMap((directory) => filesIn(dist, directory))) {
    const module = file.replace(/\.d\.ts$/, '.js');
    if (module.endsWith('.js') && !outputs.has(module) && file !== 'reports/client.js')
      rmSync(join(dist, file));
  }
}

function compile(source) {
  const { code, errors } = transformSync(source, readFileSync(join(root, source), 'utf8'), {
    tsconfig: false,
    target: 'esnext',
    sourceType: 'module',
    typescript: { onlyRemoveTypeImports: true, rewriteImportExtensions: 'rewrite' },
  });
  if (errors.length > 0) throw new Error(errors.map(({ message }) => message).join('\n'));
  // Node.js 20 lacks `using`. Unlike Rolldown, esbuild inlines its helpers, so the module needs no package.
  return /\busing \w+ =/.test(code) ? esbuild.transformSync(code, { target: 'node20.19' }).code : code;
}
