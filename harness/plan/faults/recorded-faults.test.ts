import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { History, type NewOp } from '../../../checkers/history/history.ts';
import type { PlanSummary } from '../../facts/plan-summary.ts';
import { faultBands } from '../../nemesis/registry.ts';
import { planConfig } from '../plan-config.ts';
import { faultRecording, recordedInjections, withInjections } from './fault-recording.ts';
import { aimedAtRoles } from './fault-roles.ts';
import { faultFileText, otherSystemWarnings, recordedFaults } from './recorded-faults.ts';

const ms = 1_000_000;
const nemesis = (time: number, type: 'invoke' | 'info', f: string, value?: NewOp['value']): NewOp => ({
  process: 'nemesis',
  time: time * ms,
  type,
  f,
  ...(value === undefined ? {} : { value }),
});
const grudge = { n1: ['n2'], n2: ['n1'] };
const events = [
  nemesis(1000, 'invoke', 'phase', 'main'),
  nemesis(1001, 'info', 'phase', { status: 'applied', evidence: {} }),
  nemesis(1100, 'invoke', 'start-partition', 'leader'),
  nemesis(1150, 'info', 'start-partition', { status: 'applied', evidence: { grudge, links: {} } }),
  nemesis(1200, 'invoke', 'pause', 'one'),
  nemesis(1210, 'info', 'pause', { status: 'skipped', evidence: { targets: ['n1'] } }),
  nemesis(1220, 'invoke', 'kill', 'one'),
  nemesis(1230, 'info', 'kill', { status: 'applied', evidence: { targets: ['n2'] } }),
  nemesis(1250, 'invoke', 'stop-partition'),
  nemesis(1260, 'info', 'stop-partition', { status: 'applied', evidence: { links: {} } }),
];
const recovery = [
  nemesis(1300, 'invoke', 'phase', 'recovery'),
  nemesis(1301, 'info', 'phase', { status: 'applied', evidence: {} }),
  nemesis(1302, 'invoke', 'start', 'all'),
  nemesis(1303, 'info', 'start', { status: 'applied', evidence: { targets: ['n2'] } }),
];
const plan = {
  nodes: ['n1', 'n2'],
  seed: 7,
  faults: faultBands(['partition', 'pause', 'kill']),
} as unknown as PlanSummary;
const start = { atMs: 100, tookMs: 50, f: 'start-partition', value: grudge };
const kill = { atMs: 220, tookMs: 10, f: 'kill', value: ['n2'] };
const stop = { atMs: 250, tookMs: 10, f: 'stop-partition' };

test('the calls that had an effect, on the nodes that were chosen, until the heal', () => {
  expect(faultRecording(plan, History.of([...events, ...recovery]))).toEqual({
    nodes: ['n1', 'n2'],
    faults: ['partition', 'pause', 'kill'],
    seed: 7,
    lengthMs: 300,
    calls: [start, kill, stop],
  });
});

test('a corruption that was skipped after it had killed its node is kept', () => {
  const recorded = (seen: object) => {
    const evidence = { targets: ['n1'], nodes: { n1: { status: 'skipped', ...seen } } };
    const call = [
      nemesis(1100, 'invoke', 'corrupt', 'one'),
      nemesis(1900, 'info', 'corrupt', { status: 'skipped', evidence }),
    ];
    return faultRecording(plan, History.of([...events.slice(0, 2), ...call])).calls;
  };
  expect(recorded({ downMs: 700 })).toEqual([{ atMs: 100, tookMs: 800, f: 'corrupt', value: ['n1'] }]);
  expect(recorded({})).toEqual([]);
});

test('one of several programs, and the versions of an upgrade', () => {
  const evidence = { program: 'agent', targets: ['n2'] };
  const own = { ...plan, faults: faultBands(['kill', 'upgrade']), upgrade: { from: '1.4', to: '2.0' } };
  const recording = faultRecording(
    own,
    History.of([
      ...events.slice(0, 2),
      nemesis(1220, 'invoke', 'kill', { targets: 'one', program: 'agent' }),
      nemesis(1230, 'info', 'kill', { status: 'applied', evidence }),
      nemesis(1240, 'invoke', 'upgrade'),
      nemesis(1250, 'info', 'upgrade', { status: 'applied', evidence: { targets: ['n1'] } }),
    ]),
  );
  expect(recording.faults).toEqual(['kill', 'upgrade:1.4..2.0']);
  expect(recording.calls.map(({ value }) => value)).toEqual([{ targets: ['n2'], program: 'agent' }, ['n1']]);
  expect(withInjections(recording, [recording.calls.slice(1)]).faults).toEqual(['upgrade:1.4..2.0']);
  expect(aimedAtRoles(recording, () => ['n2']).calls[0]?.value).toEqual({
    targets: 'primaries',
    program: 'agent',
  });
});

test('a clock jump keeps its amounts, also when it is aimed by role', () => {
  const jump = (atMs: number, amounts: Record<string, number>) => {
    const nodes = Object.fromEntries(Object.entries(amounts).map(([node, byMs]) => [node, { byMs }]));
    const evidence = { targets: Object.keys(amounts), nodes };
    return [
      nemesis(atMs, 'invoke', 'bump-clock', 'all'),
      nemesis(atMs + 5, 'info', 'bump-clock', { status: 'applied', evidence }),
    ];
  };
  const recording = faultRecording(
    { ...plan, nodes: ['n1', 'n2', 'n3'], faults: faultBands(['clock']) },
    History.of([...events.slice(0, 2), ...jump(1100, { n1: 50, n2: -30_000, n3: 50 })]),
  );
  expect(recording.calls.map(({ value }) => value)).toEqual([
    { targets: ['n1', 'n3'], byMs: 50 },
    { targets: ['n2'], byMs: -30_000 },
  ]);
  expect(aimedAtRoles(recording, () => ['n2']).calls.map(({ value }) => value)).toEqual([
    { targets: 'followers', byMs: 50 },
    { targets: 'primaries', byMs: -30_000 },
  ]);
});

test('a forced call stays forced', () => {
  const value = { targets: ['n2'], force: true };
  const forced = [
    nemesis(1220, 'invoke', 'kill', { ...value, targets: 'one' }),
    nemesis(1230, 'info', 'kill', { status: 'applied', evidence: value }),
  ];
  const recording = faultRecording(plan, History.of([...events.slice(0, 2), ...forced]));
  expect(recording.calls).toEqual([{ ...kill, value }]);
  expect(aimedAtRoles(recording, () => ['n2']).calls[0]?.value).toEqual(value);
});

test('a run that ended early lasts until its last operation', () => {
  const read: NewOp = { process: 0, time: 1900 * ms, type: 'invoke', f: 'read' };
  expect(faultRecording(plan, History.of([...events, read])).lengthMs).toBe(900);
});

test('removes an injection together with its heal, and keeps the timing of the others', () => {
  const recording = faultRecording(plan, History.of([...events, ...recovery]));
  const injections = recordedInjections(recording);
  expect(injections).toEqual([[start, stop], [kill]]);
  expect(withInjections(recording, injections.slice(1))).toEqual({
    ...recording,
    faults: ['kill'],
    calls: [kill],
  });
});

test('a fault schedule survives a round trip, and errors in it are reported', async () => {
  const directory = await mkdtemp(join(tmpdir(), 'faultline-'));
  try {
    const path = join(directory, 'faults.json');
    const recording = faultRecording(plan, History.of([...events, ...recovery]));
    await writeFile(path, faultFileText(recording));
    expect((await recordedFaults(path)).recording).toEqual(recording);
    await writeFile(path, faultFileText({ ...recording, isFinding: true }));
    expect((await recordedFaults(path)).recording).toEqual({ ...recording, isFinding: true });
    await writeFile(path, faultFileText({ ...recording, lengthMs: -1 }));
    await expect(recordedFaults(path)).rejects.toThrow(/^--faults \S+: lengthMs: /);
  } finally {
    await rm(directory, { recursive: true });
  }
});

test('warns if the faults were recorded on another system or mutant', () => {
  const register = { ...plan, system: { name: 'register' } };
  expect(otherSystemWarnings({ ...register, mutant: 'stale-read' }, register)).toEqual([
    '--faults: the faults were recorded on register with the mutant stale-read, but this run tests register',
  ]);
  expect(otherSystemWarnings({ ...plan, system: { name: 'etcd' } }, register)).toHaveLength(1);
  expect(otherSystemWarnings(register, register)).toEqual([]);
});

test('a schedule takes the targets of --nemesis, and a wrong one is refused before the test', async () => {
  const directory = await mkdtemp(join(tmpdir(), 'faultline-'));
  onTestFinished(() => rm(directory, { recursive: true }));
  const planKill = async (value: string) => {
    const faults = join(directory, 'schedule.json');
    const calls = [{ atMs: 100, f: 'kill', value }];
    const nodes = ['n1', 'n2', 'n3'];
    await writeFile(
      faults,
      JSON.stringify({ format: 1, nodes, faults: ['kill'], seed: 1, lengthMs: 900, calls }),
    );
    return planConfig({ workload: 'register', environment: 'sim', nodes: 3, faults });
  };
  await expect(planKill('leader')).resolves.toBeDefined();
  await expect(planKill('leadr')).rejects.toThrow(/schedule.json: "kill" cannot target 'leadr'/);
});
