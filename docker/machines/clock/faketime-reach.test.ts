import { existsSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeEach, expect, it } from 'vitest';
import { needsLinux } from '../../../harness/core/needs-linux.fixture.ts';
import { localShell } from '../local-shell.fixture.ts';
import { commandsIn, reasonOutOfReach } from './faketime-reach.ts';

const directory = mkdtempSync(join(tmpdir(), 'clock-reach-'));
afterAll(() => rmSync(directory, { recursive: true }));
beforeEach((context) => needsLinux(context, 'ELF binaries'));

function program(name: string, content: string): string {
  const file = join(directory, name);
  writeFileSync(file, content, { mode: 0o755 });
  return file;
}

const goReason =
  'store is a Go binary: it reads the clock without the C library, so libfaketime cannot intercept it';

it('accepts programs that use glibc, and unknown files', async () => {
  const loop = program('loop', `#!${join(directory, 'loop')}\n`);
  const text = program('text', 'echo hello\n');
  for (const name of [process.execPath, 'sh', text, loop, join(directory, 'missing')]) {
    expect(await reasonOutOfReach(localShell, name), name).toBeUndefined();
  }
});

it('refuses Go programs, also behind scripts', async () => {
  const go = program('store', '\x7fELF … \xff Go buildinf: …');
  const wrapper = program('wrapper', `#!${go} -x\n`);
  const byEnv = program('by-env', `#!/usr/bin/env -S A=1 ${wrapper}\n`);
  for (const name of [go, wrapper, byEnv]) expect(await reasonOutOfReach(localShell, name)).toBe(goReason);
});

it('refuses programs that use musl', async () => {
  const file = program('tool', '\x7fELF … /lib/ld-musl-x86_64.so.1 …');
  expect(await reasonOutOfReach(localShell, file)).toMatch(/^tool is linked against musl: /);
});

it.skipIf(!existsSync('/sbin/ldconfig'))('refuses static programs', async () => {
  expect(await reasonOutOfReach(localShell, '/sbin/ldconfig')).toMatch(/^ldconfig\S* is statically linked: /);
});

it.skipIf(!existsSync('/usr/bin/etcd'))('recognizes etcd as a Go binary', async () => {
  expect(await reasonOutOfReach(localShell, 'etcd')).toMatch(/^etcd is a Go binary: /);
});

it('finds the programs that a script in the arguments starts', () => {
  const script = 'cd /data || exit\nredis-server redis.conf &\nredis-sentinel sentinel.conf';
  expect(commandsIn(['sh', '-c', script])).toEqual(['cd', 'redis-server', 'redis-sentinel']);
  expect(commandsIn(['node', 'server.js'])).toEqual([]);
});
