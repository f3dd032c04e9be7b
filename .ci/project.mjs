// What the build scripts share.

import { mkdirSync, readFileSync, renameSync, statSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';

export const root = dirname(import.meta.dirname);
export const dist = join(root, 'dist');
export const manifest = JSON.parse(readFileSync(join(root, 'package.json'), 'utf8'));

/** The names of the scripts in `dist/bundle`, and their entry points. */
export const bundles = {
  'command-line': 'harness/cli/command-line',
  'check-worker': 'harness/check/check-worker',
  'test-worker': 'harness/cli/test-worker',
  'trial-worker': 'harness/campaigns/fuzz/register/trial/trial-worker',
  reaper: 'docker/reaper/main',
  library: 'harness/library',
  checker: 'harness/checker',
  'vitest-matcher': 'harness/campaigns/gate/vitest-matcher',
};

export const importPattern = /(?:\bfrom|\bimport)\s*\(?\s*["'](\.[^"']+)["']/g;

export function relativeImports(code) {
  return [...code.matchAll(importPattern)].map(([, specifier]) => specifier);
}

/** Replaces the file in one step, because a running command may be loading it. */
export function writeFile(path, text, mode = 0o666) {
  const temporary = `${path}.${process.pid}.new`;
  mkdirSync(dirname(path), { recursive: true });
  writeFileSync(temporary, text, { mode });
  renameSync(temporary, path);
}

/** 0 if the file does not exist. */
export function modifiedAt(path) {
  return statSync(path, { throwIfNoEntry: false })?.mtimeMs ?? 0;
}
