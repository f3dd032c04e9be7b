// Finds the test files that a change can reach, by reading the sources.
//
// A module uses what it imports, other than types, and the files and directories whose paths it spells out. That covers the
// scripts that it starts, its test data, and the C sources of a binary.

import { posix } from 'node:path';
import { bundles } from './project.mjs';

/** A change to one of these can affect any test. */
const settings =
  /^(?:package(?:-lock)?\.json|tsconfig\.json|vitest\.config\.ts|\.ci\/(?:build|bundle|compile|project)\.mjs)$/;

/** These read the whole repository, through paths that they compute. */
const repositoryTests = /^harness\/repository\/(?:house-rules|pure-directories|docs[\w-]*)\.test\.ts$/;

const isModule = (file) => /\.(?:ts|mjs)$/.test(file);
const isTest = (file) => file.endsWith('.test.ts') && !file.includes('/testdata/');

const typeImport = /^(?:import|export) type [^;]*;/gm;
/** The start of a string, as far as it looks like a path. */
const pathLiteral = /(?<=['"`])[\w.-]*[./][\w./-]*/g;

/** Maps each file to itself, and each directory to the files below it that are not TypeScript sources. */
function indexPaths(files) {
  const paths = new Map(files.map((file) => [file, [file]]));
  for (const file of files.filter((file) => !file.endsWith('.ts') || file.includes('/testdata/')))
    for (let directory = posix.dirname(file); directory !== '.'; directory = posix.dirname(directory)) {
      if (!paths.has(directory)) paths.set(directory, []);
      paths.get(directory).push(file);
    }
  return paths;
}

/** A path may be relative to its module, to the root or to `dist`, and may end in the middle of a computed name. */
function filesNamed(literal, module, paths) {
  const candidates = [posix.join(posix.dirname(module), literal), literal.replace(/^(?:\.\.\/)+/, '')]
    .map((path) => path.replace(/^dist\//, '').replace(/\/$/, ''))
    .flatMap((path) => [path, path.replace(/\.js$/, '.ts')]);
  const found = candidates.flatMap((path) => paths.get(path) ?? []);
  if (found.length > 0 || !literal.includes('testdata/')) return found;
  return candidates.flatMap((path) => paths.get(posix.dirname(path)) ?? []);
}

/**
 * @param changed the paths that changed, from the root
 * @param files all paths, including deleted ones
 * @param read returns a file's text
 */
export function reachedTests({ changed, files, read }) {
  if (changed.some((file) => settings.test(file))) return files.filter(isTest);
  const paths = indexPaths(files);
  for (const [name, entry] of Object.entries(bundles)) paths.set(`bundle/${name}.ts`, [`${entry}.ts`]);
  const users = new Map(files.map((file) => [file, []]));
  for (const module of files.filter(isModule))
    for (const literal of new Set(read(module).replaceAll(typeImport, '').match(pathLiteral)))
      for (const file of filesNamed(literal, module, paths)) users.get(file)?.push(module);
  const reached = new Set(changed);
  for (const file of reached) for (const user of users.get(file) ?? []) reached.add(user);
  return files.filter(
    (file) => isTest(file) && (reached.has(file) || (changed.length > 0 && repositoryTests.test(file))),
  );
}
