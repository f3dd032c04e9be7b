// The rule for what is out of date: an input whose content is not what the last build read. Modification times cannot tell, since a
// restored file keeps its old one. Every command in a checkout loads this file, so it imports no package.

import { createHash } from 'node:crypto';
import { existsSync, readdirSync, readFileSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { dist, root, writeFile } from './project.mjs';

export const sourceDirectories = ['harness', 'cluster', 'checkers', 'workloads', 'reports', 'docker'];
export const schema = 'reports/results.schema.json';

const sourceFile = /(?<!\.test|\.contract)\.ts$|\.[chS]$/;
/** The hash of each input that `dist` was built from. */
const stamp = join(dist, 'inputs.stamp');
/** Saves reading the files that nothing has touched. */
const cache = join(dist, 'hashes.stamp');
/** On some file systems, two writes this close together have the same change time. */
const timeResolutionMs = 2_000;

function addFiles(files, directory, pattern) {
  for (const entry of readdirSync(`${root}/${directory}`, { withFileTypes: true })) {
    const { name } = entry;
    if (name.startsWith('.') || name === 'testdata' || name === 'node_modules') continue;
    if (entry.isDirectory()) addFiles(files, `${directory}/${name}`, pattern);
    else if (pattern.test(name)) files.push(`${directory}/${name}`);
  }
}

/** Relative to the root. */
export function inputFiles() {
  const files = [schema, 'package.json', 'package-lock.json', 'tsconfig.json'];
  addFiles(files, '.ci', /\.mjs$/);
  for (const directory of sourceDirectories) addFiles(files, directory, sourceFile);
  return files;
}

function readMap(path) {
  try {
    return new Map(JSON.parse(readFileSync(path, 'utf8')));
  } catch {
    // Without the record, everything is hashed or built again.
    return new Map();
  }
}

function writeMap(path, entries) {
  writeFile(path, JSON.stringify([...entries]));
}

function hashOf(file) {
  return createHash('sha256')
    .update(readFileSync(join(root, file)))
    .digest('base64url')
    .slice(0, 16);
}

/** The hash, the size and the change time of each input. Unlike the modification time, no program can set the change time. */
export function readInputs() {
  const settledAt = Date.now() - timeResolutionMs;
  const known = readMap(cache);
  const inputs = new Map();
  let hasHashed = false;
  for (const file of inputFiles()) {
    const status = statSync(`${root}/${file}`, { throwIfNoEntry: false });
    if (status === undefined) continue;
    const { size, ctimeMs } = status;
    const cached = known.get(file);
    const mayUnwrapHistory = isSameFile(cached, status);
    inputs.set(file, mayUnwrapHistory ? cached : { size, ctimeMs, hash: hashOf(file) });
    hasHashed ||= !mayUnwrapHistory;
  }
  if (hasHashed) saveHashes([...inputs].filter(([, { ctimeMs }]) => ctimeMs < settledAt));
  return inputs;
}

function isSameFile(a, b) {
  return a?.size === b.size && a.ctimeMs === b.ctimeMs;
}

function saveHashes(entries) {
  try {
    writeMap(cache, entries);
  } catch {
    // A read-only checkout works without the cache.
  }
}

/** The inputs that were edited, added or deleted since the last build. */
export function changedInputs(inputs = readInputs()) {
  const built = readMap(stamp);
  const edited = [...inputs.keys()].filter((file) => built.get(file) !== inputs.get(file).hash);
  const deleted = [...built.keys()].filter((file) => !inputs.has(file));
  return [...edited, ...deleted];
}

/**
 * Calls `build` with the changed inputs, if there are any. An input stays out of date if the build does not finish, or if it is edited
 * meanwhile, even once the edit is undone.
 */
export async function buildChanges(build) {
  const before = readInputs();
  const changed = changedInputs(before);
  if (changed.length === 0) return;
  if (existsSync(stamp)) writeMap(stamp, [...readMap(stamp), ...changed.map((file) => [file, null])]);
  await build(changed);
  const after = readInputs();
  const built = [...before].map(([file, input]) => [
    file,
    isSameFile(after.get(file), input) ? input.hash : null,
  ]);
  writeMap(stamp, built);
}
