// The clean-up after a killed controller and agent is tested with the local environment.

import { type ChildProcess, spawn } from 'node:child_process';
import { mkdirSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { EnvironmentError } from '../errors.ts';
import { needsLinux } from '../needs-linux.fixture.ts';
import {
  identityOf,
  liveProcessesWithVariable,
  type ProcessIdentity,
  stateOf,
} from '../process/os-process.ts';
import { clean } from './clean-up.ts';
import {
  type ForeignUndo,
  Ledger,
  type LedgerEntry,
  ledgerFile,
  markVariable,
  runMark,
  unsettledEntries,
} from './ledger.ts';

let runs: string;
const started: ChildProcess[] = [];
/** A number that exists with a start that never was. */
const deadOwner = { pid: process.pid, startedAt: 'long ago' };

beforeEach(() => {
  runs = mkdtempSync(join(tmpdir(), 'faultline-clean-'));
});

afterEach(() => {
  rmSync(runs, { recursive: true, force: true });
  for (const child of started.splice(0)) child.kill('SIGKILL');
});

function runDirectory(name: string): string {
  const directory = join(runs, 'register', name);
  mkdirSync(directory, { recursive: true });
  return directory;
}

function sleeper(env: Record<string, string> = {}): ProcessIdentity {
  const child = spawn('sleep', ['60'], { detached: true, stdio: 'ignore', env: { ...process.env, ...env } });
  started.push(child);
  const identity = identityOf(child.pid ?? 0);
  if (identity === undefined) throw new Error('sleep did not start');
  return identity;
}

test("kills a dead run's processes, but not a live run's", async () => {
  const [dead, living] = [runDirectory('1'), runDirectory('2')];
  const [left, inUse] = [sleeper(), sleeper()];
  using ofTheDead = Ledger.open(dead, deadOwner);
  using ofTheLiving = Ledger.open(living);
  await ofTheDead.record('n1', { kind: 'end-group', ...left });
  await ofTheLiving.record('n1', { kind: 'end-group', ...inUse });
  symlinkSync(dead, join(runs, 'register', 'latest'));
  expect(await clean(runs)).toEqual({
    runs: [
      { directory: dead, state: 'clean', removed: [`n1 (process group ${left.pid})`], left: [] },
      { directory: living, state: 'live', removed: [], left: [] },
    ],
  });
  expect([left, inUse].map(stateOf)).toEqual(['dead', 'running']);
});

test('a run with an unreadable ledger is skipped, and the others are cleaned', async () => {
  const [foreign, own] = [runDirectory('1'), runDirectory('2')];
  // Missing permissions have the same effect, but not for root.
  mkdirSync(join(foreign, ledgerFile));
  const left = sleeper();
  using ledger = Ledger.open(own, deadOwner);
  await ledger.record('n1', { kind: 'end-group', ...left });
  expect(await clean(runs)).toEqual({
    runs: [
      { directory: foreign, state: 'skipped', removed: [], left: [], why: 'EISDIR' },
      { directory: own, state: 'clean', removed: [`n1 (process group ${left.pid})`], left: [] },
    ],
  });
});

test('a process that reuses a recorded PID is not killed', async () => {
  const stranger = sleeper();
  using ledger = Ledger.open(runDirectory('1'), deadOwner);
  await ledger.record('n1', { kind: 'end-group', pid: stranger.pid, startedAt: 'long ago' });
  expect((await clean(runs)).runs).toMatchObject([{ state: 'clean', removed: [] }]);
  expect(stateOf(stranger)).toBe('running');
});

test('processes without an entry are found by their mark', async (context) => {
  needsLinux(context, '/proc');
  const mark = runMark();
  const left = sleeper({ [markVariable]: mark });
  // `spawn` can return before `exec` has set up the environment.
  await expect.poll(() => liveProcessesWithVariable(markVariable, mark)).toHaveLength(1);
  using ledger = Ledger.open(runDirectory('1'), deadOwner);
  await ledger.record('all processes of the run', { kind: 'end-marked', mark });
  expect((await clean(runs)).runs).toMatchObject([
    { state: 'clean', removed: [`all processes of the run (PIDs ${left.pid})`] },
  ]);
  expect(stateOf(left)).toBe('dead');
});

test('entries of another host are not undone', async () => {
  const stranger = sleeper();
  const directory = runDirectory('1');
  const entry: LedgerEntry = {
    id: '1-1',
    what: 'n1',
    undo: { kind: 'end-group', ...stranger },
    owner: deadOwner,
    host: 'another boot',
    at: '2026-01-01T00:00:00.000Z',
  };
  writeFileSync(join(directory, ledgerFile), `${JSON.stringify(entry)}\n`);
  expect((await clean(runs)).runs).toEqual([{ directory, state: 'elsewhere', removed: [], left: [] }]);
  expect(stateOf(stranger)).toBe('running');
  expect(unsettledEntries(directory)).toHaveLength(1);
});

test('an entry that reaches other machines is undone only if this user has written it here', async () => {
  const directory = runDirectory('1');
  const undo = { kind: 'ssh:host', host: 'db1', configFile: '/tmp/theirs' } as const;
  using ledger = Ledger.open(directory, deadOwner);
  await ledger.record('db1', { ...undo, configFile: '/etc/ours' });
  const [own] = unsettledEntries(directory);
  const asked: unknown[] = [];
  const undoers = { 'ssh:host': async ({ configFile }: ForeignUndo) => void asked.push(configFile) };
  const forged = runDirectory('2');
  const { seal: _, ...unsealed } = own as LedgerEntry;
  const lines = [
    { ...own, undo },
    { ...unsealed, id: 'x' },
  ].map((line) => `${JSON.stringify(line)}\n`);
  writeFileSync(join(forged, ledgerFile), lines.join(''));
  expect((await clean(runs, undoers)).runs.map(({ state }) => state)).toEqual(['clean', 'elsewhere']);
  expect(asked).toEqual(['/etc/ours']);
  expect(unsettledEntries(forged)).toHaveLength(2);
});

test('undoers of an environment run newest entry first, and failures are reported', async () => {
  const directory = runDirectory('1');
  using ledger = Ledger.open(directory, deadOwner);
  await ledger.record('network', { kind: 'docker:remove-network', name: 'net' });
  await ledger.record('container n1', { kind: 'docker:remove-container', name: 'n1' });
  await ledger.record('container n2', { kind: 'docker:remove-container', name: 'n2' });
  const asked: unknown[] = [];
  const report = await clean(runs, {
    'docker:remove-container': async ({ name }) => {
      asked.push(name);
      if (name === 'n1') throw new EnvironmentError('no engine answers');
      return `container ${JSON.stringify(name)}`;
    },
  });
  expect(asked).toEqual(['n2', 'n1']);
  expect(report.runs).toEqual([
    {
      directory,
      state: 'dirty',
      removed: ['container "n2"'],
      left: [
        { what: 'container n1', why: 'no engine answers' },
        { what: 'network', why: 'this version cannot undo "docker:remove-network"' },
      ],
    },
  ]);
  expect(unsettledEntries(directory).map(({ what }) => what)).toEqual(['network', 'container n1']);
});

test('a missing folder of runs is an error', async () => {
  await expect(clean(join(runs, 'nowhere'))).rejects.toThrow(/cannot read the runs directory .*nowhere/);
});
