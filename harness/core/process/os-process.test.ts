import { type ChildProcess, type SpawnOptions, spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, expect, test } from 'vitest';
import { isQuick } from '../../../checkers/sample-size.fixture.ts';
import { needsLinux } from '../needs-linux.fixture.ts';
import {
  eventually,
  identityOf,
  isAlive,
  killGroup,
  killWithVariable,
  liveProcessesInGroup,
  liveProcessesWithVariable,
  type ProcessIdentity,
  procTable,
  psTable,
  rowOfStat,
  send,
  stateOf,
} from './os-process.ts';

const started: ChildProcess[] = [];
const directories: string[] = [];

afterEach(() => {
  for (const child of started.splice(0)) child.kill('SIGKILL');
  for (const directory of directories.splice(0)) rmSync(directory, { recursive: true });
});

/** Resolves once the program runs. `spawn` returns during `exec`, when `/proc` does not show the environment yet. */
async function sleeper(
  options: SpawnOptions = {},
): Promise<{ child: ChildProcess; identity: ProcessIdentity }> {
  const child = spawn('/bin/cat', [], { detached: true, ...options, stdio: 'pipe' });
  started.push(child);
  child.stdin.write('\n');
  await once(child.stdout, 'data');
  const identity = identityOf(child.pid ?? 0);
  if (identity === undefined) throw new Error('cat did not start');
  return { child, identity };
}

test('/proc and ps agree on a process', async (context) => {
  needsLinux(context, '/proc');
  const { identity } = await sleeper();
  const fromProc = procTable.read(identity.pid);
  const fromPs = psTable.read(identity.pid);
  expect([fromPs?.group, fromPs?.parent]).toEqual([fromProc?.group, process.pid]);
  // Its state may change between the two readings, but it is neither stopped nor dead.
  for (const state of [fromPs?.state, fromProc?.state]) expect(state).toMatch(/^[RSD]/);
  expect(psTable.all().map(({ pid }) => pid)).toContain(identity.pid);
  expect(procTable.all().map(({ pid }) => pid)).toContain(identity.pid);
  expect(procTable.read(process.pid)?.threads).toBeGreaterThan(1);
});

test('the state follows signals', async () => {
  const { child, identity } = await sleeper();
  expect(stateOf(identity)).toBe('running');
  send(identity.pid, 'SIGSTOP');
  expect(await eventually(() => stateOf(identity) === 'paused', 2_000)).toBe(true);
  send(identity.pid, 'SIGCONT');
  expect(await eventually(() => stateOf(identity) === 'running', 2_000)).toBe(true);
  child.kill('SIGKILL');
  await once(child, 'exit');
  expect(stateOf(identity)).toBe('dead');
});

test('a process is alive until its last thread ends', () => {
  const stat = (state: string, threads: number) =>
    rowOfStat(7, `7 (a) b) ${state} 1 5 7 0 -1 4228356 99 0 0 0 3 1 0 0 20 0 ${threads} 0 123456 0 0`);
  expect(stat('S', 4)).toEqual({
    pid: 7,
    parent: 1,
    state: 'S',
    group: 5,
    threads: 4,
    startedAt: '123456',
  });
  expect(isAlive(stat('Z', 3))).toBe(true);
  expect(isAlive(stat('Z', 1))).toBe(false);
  expect(isAlive(stat('X', 1))).toBe(false);
});

test('a process with another start time is neither found nor killed', async () => {
  const { identity } = await sleeper();
  const former = { pid: identity.pid, startedAt: 'long ago' };
  expect(stateOf(former)).toBe('dead');
  expect(liveProcessesInGroup(former)).toEqual([]);
  killGroup(former);
  expect(await eventually(() => stateOf(identity) !== 'running', 50)).toBe(false);
  killGroup(identity);
  expect(await eventually(() => stateOf(identity) === 'dead', 2_000)).toBe(true);
});

test('processes are found by the full value of an environment variable', async (context) => {
  needsLinux(context, '/proc');
  const trial = `${process.pid}-abc`;
  const { identity } = await sleeper({ env: { FAULTLINE_TRIAL: trial } });
  await sleeper({ env: { FAULTLINE_TRIAL: `${trial}d` } });
  expect(liveProcessesWithVariable('FAULTLINE_TRIAL', trial).map(({ pid }) => pid)).toEqual([identity.pid]);
});

test('a process that has overwritten its environment is found by its working directory', async (context) => {
  needsLinux(context, '/proc');
  const directory = mkdtempSync(join(tmpdir(), 'faultline-'));
  directories.push(directory);
  // Redis and PostgreSQL overwrite their environment with a title. An empty environment looks the same.
  const { identity: overwritten } = await sleeper({ env: {}, cwd: directory });
  await sleeper({ env: { PATH: '/bin' }, cwd: directory });
  await sleeper({ env: {}, cwd: tmpdir() });
  expect(liveProcessesWithVariable('FAULTLINE_TRIAL', 'none', directory).map(({ pid }) => pid)).toEqual([
    overwritten.pid,
  ]);
  expect(liveProcessesWithVariable('FAULTLINE_TRIAL', 'none')).toEqual([]);
});

test.skipIf(isQuick)('killWithVariable waits until memory, files and ports are released', async (context) => {
  needsLinux(context, '/proc');
  const mark = `${process.pid}-large`;
  // Releasing this much memory takes the kernel a measurable time.
  const child = spawn(
    process.execPath,
    ['-e', 'const kept = Buffer.alloc(5e8, 1); console.log("full"); setInterval(() => kept, 1e3)'],
    { env: { ...process.env, FAULTLINE_TEST_MARK: mark }, stdio: ['ignore', 'pipe', 'ignore'] },
  );
  started.push(child);
  await once(child.stdout, 'data');
  const { found, areGone } = await killWithVariable('FAULTLINE_TEST_MARK', mark, 10_000);
  expect([found.map(({ pid }) => pid), areGone]).toEqual([[child.pid], true]);
  expect(found.map(stateOf)).toEqual(['dead']);
});
