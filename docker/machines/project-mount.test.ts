import { chmodSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, relative } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { needsLinux } from '../../harness/core/needs-linux.fixture.ts';
import { projectAccess } from './project-mount.ts';

/** A rootless engine, so that the result does not depend on who runs the test. */
const rootless = { isRemote: false, facts: { isRootless: true } } as const;

function accessTo(
  directoryMode: number,
  fileMode: number,
  engine: Parameters<typeof projectAccess>[1] = rootless,
) {
  const target = mkdtempSync(join(tmpdir(), 'faultline-project-'));
  onTestFinished(() => rmSync(target, { recursive: true }));
  writeFileSync(join(target, 'server.mjs'), '');
  writeFileSync(join(target, '.env'), '');
  symlinkSync(tmpdir(), join(target, 'outside'));
  const modes = { '': directoryMode, 'server.mjs': fileMode, '.env': 0o640 };
  for (const [name, mode] of Object.entries(modes)) chmodSync(join(target, name), mode);
  const { mounts, groups } = projectAccess({ source: target, target }, engine);
  expect(mounts.filter(({ ReadOnly }) => ReadOnly !== true)).toEqual([]);
  return { mounts: mounts.map(({ Target }) => relative(target, Target)), groups };
}

it.for([
  ['that all may read', 0o755, 0o644, { mounts: [''], groups: [] }],
  ['that was made under umask 027', 0o750, 0o640, { mounts: [''], groups: ['0'] }],
  ['whose files were made under umask 027', 0o755, 0o640, { mounts: [''], groups: ['0'] }],
  ['from mktemp -d', 0o700, 0o644, { mounts: ['.env', 'server.mjs'], groups: [] }],
  ['from mktemp -d under umask 027', 0o700, 0o640, { mounts: ['.env', 'server.mjs'], groups: ['0'] }],
] as const)(
  'gives a node what it needs to read a project %s',
  ([, directoryMode, fileMode, access], context) => {
    needsLinux(context, 'the permissions of a bind mount');
    expect(accessTo(directoryMode, fileMode)).toEqual(access);
  },
);

it('assumes nothing about the directory on a remote engine', () => {
  expect(accessTo(0o700, 0o640, { isRemote: true, facts: {} })).toEqual({ mounts: [''], groups: [] });
});
