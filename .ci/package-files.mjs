// Chooses the compiled files that go into the package. Commands run from the bundles, so an unbundled module is needed only if it is
// loaded by path, as a worker thread, a script or an adapter that `init` copies.

import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { basename, dirname, join, relative, sep } from 'node:path';
import { systems } from '../dist/cluster/systems/registry.js';
import { documentedPaths } from './compile.mjs';
import { dist, importPattern, manifest, relativeImports, root } from './project.mjs';

const paths = /["']([\w./-]+)\.[jt]s["']/g;

/** Writes `dist/.npmignore`. `chunks` are the output files of the bundler, by absolute path, with the modules that they contain. */
export function writePackageFilter(chunks) {
  const bundled = new Set(
    chunks.flatMap(({ moduleIds }) => moduleIds.filter((id) => id.startsWith(dist + sep))),
  );
  const adapters = systems.flatMap(({ file }) => (file ? [join(dist, file.replace(/ts$/, 'js'))] : []));
  const modules = closure([
    join(root, manifest.bin.faultline),
    ...Object.keys(documentedPaths).map((path) => join(dist, path)),
    ...adapters,
    ...[...bundled].flatMap(loadedByPath),
  ]);
  const shipped = [...chunks.map(({ path }) => path), ...modules, join(dist, 'reports/client.js')];
  const ignored = ['*.js', '*.map', '*.stamp', '*.lock', '*.new', '*.tsbuildinfo', '*-sanitized'];
  const lines = [...ignored, ...exceptionsFor([...new Set(shipped)])];
  writeFileSync(join(dist, '.npmignore'), `${lines.join('\n')}\n`);
}

/** One pattern for each directory, because npm matches every file against every pattern. */
function exceptionsFor(files) {
  return [...new Set(files.map(dirname))].map((directory) => {
    const names = files.filter((file) => dirname(file) === directory).map((file) => basename(file));
    return `!/${relative(dist, directory).replaceAll(sep, '/')}/@(${names.join('|')})`;
  });
}

/** The compiled modules whose path is a string in this module. A model passes its own URL to the checker's threads. */
function loadedByPath(module) {
  const code = readFileSync(module, 'utf8').replaceAll(importPattern, '');
  const named = [...code.matchAll(paths)].flatMap(([, path]) =>
    [dirname(module), dist].map((base) => join(base, `${path}.js`)),
  );
  const isModel = module.startsWith(join(dist, 'checkers/objects')) && code.includes('import.meta.url');
  return [...named.filter(isUnbundled), ...(isModel ? [module] : [])];
}

function isUnbundled(file) {
  const isProgram = existsSync(join(dist, 'programs', relative(dist, file)));
  return !isProgram && !file.startsWith(join(dist, 'bundle')) && existsSync(file);
}

/** The files and everything that they import. */
function closure(files) {
  const found = new Set(files);
  for (const file of found) {
    for (const specifier of relativeImports(readFileSync(file, 'utf8'))) {
      const imported = join(dirname(file), specifier);
      if (existsSync(imported)) found.add(imported);
    }
  }
  return found;
}
