import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, it } from 'vitest';
import { adds } from '../../facts/additions.ts';
import { uncheckedDeletes } from '../../verdict/notes/unchecked-deletes.ts';
import { scriptedRun } from '../../verdict/scripted-run.fixture.ts';
import type { TestConfig } from '../config/test-config.ts';
import { faultRecording } from '../faults/fault-recording.ts';
import { planConfig } from '../plan-config.ts';
import { historyUnder, pinned, planWith, systemWith } from './planned-calls.fixture.ts';

const deleting = { ...pinned, delete: () => {} };
const directory = mkdtempSync(join(tmpdir(), 'faultline-deletes-'));
afterAll(() => rmSync(directory, { recursive: true }));

it.each<[object, Partial<TestConfig>, boolean]>([
  [deleting, {}, true],
  [deleting, { skipCalls: ['cas'], without: ['write-once-keys'] }, true],
  [{}, { system: 'etcd' }, true],
  [deleting, { without: ['deletes'] }, false],
  [deleting, { consistency: 'sequential', environment: 'local' }, false],
  [{ delete: () => {} }, { faultline: '0.8' }, false],
])('a test of %o with %o has deletes, and records that: %s', (fields, config, hasDeletes) => {
  const plan = planWith(fields, { timeLimitMs: 6_000, warmUpMs: 3_000, ...config });
  const { ops, history } = historyUnder(plan);
  expect(ops.some(({ f }) => f === 'delete')).toBe(hasDeletes);
  expect(faultRecording(plan.summary, history).hasDeletes ?? false).toBe(hasDeletes);
});

it('a test without them makes the calls of an adapter that has no delete', () => {
  expect(historyUnder(planWith(deleting, { without: ['deletes'] })).ops).toEqual(
    historyUnder(planWith(pinned)).ops,
  );
});

const finding = {
  format: 1,
  violation: 'a stale read',
  kinds: ['stale-read'],
  failedOn: '2027-01-01',
  test: 'faultline test register --system etcd',
  seed: 1,
  tries: 1,
  nodes: ['n1'],
  faults: [],
  lengthMs: 5_000,
  calls: [],
};

it.each<[string, Partial<TestConfig>, object, boolean]>([
  ['the bundled etcd', { system: 'etcd' }, {}, false],
  ['the bundled etcd with deletes', { system: 'etcd' }, { hasDeletes: true }, true],
  ['another workload', { system: 'etcd', workload: 'set' }, {}, false],
  ['an adapter that has gained delete', { system: systemWith(deleting) }, {}, false],
  ['an adapter without delete', { system: systemWith(pinned) }, {}, false],
])('a finding of %s keeps its calls', async (name, config, members, hasDeletes) => {
  const faults = join(directory, `${name}.json`);
  writeFileSync(faults, JSON.stringify({ ...finding, ...members }));
  const { plan, warnings } = await planConfig({
    workload: 'register',
    environment: 'sim',
    faults,
    ...config,
  });
  expect(adds(plan.summary, 'deletes')).toBe(hasDeletes);
  expect(warnings).toEqual([]);
});

const schedule = { format: 1, nodes: ['n1'], faults: [], seed: 1, lengthMs: 5_000, calls: [] };
const both = ['deletes', 'mixed-deletes'];

it.each<[string, object, Partial<TestConfig>, readonly string[], boolean]>([
  ['0.10', {}, {}, both, false],
  ['0.8', {}, {}, [], true],
  ['0.8', { hasDeletes: true }, {}, ['deletes'], false],
  ['0.8', {}, { without: ['deletes'] }, [], false],
  ['0.10', {}, { without: ['deletes'] }, [], false],
  ['0.10', { writtenFor: '0.8', hasDeletes: true }, {}, ['deletes'], false],
  ['0.10', { writtenFor: '0.8' }, {}, [], false],
])(
  'under the pin %s, a fault file with %j and %j has %j',
  async (faultline, members, config, rows, warns) => {
    const faults = join(directory, 'schedule.json');
    writeFileSync(faults, JSON.stringify({ ...schedule, ...members }));
    const system = systemWith({ ...deleting, faultline });
    const { plan } = await planConfig({
      workload: 'register',
      environment: 'sim',
      system,
      faults,
      ...config,
    });
    expect(plan.summary.additions?.filter((name) => both.includes(name))).toEqual(rows);
    const run = { ...scriptedRun([], () => true, plan.summary), isPartial: true };
    expect(uncheckedDeletes(run).map(({ reason }) => reason.includes('hasDeletes'))).toEqual(
      warns ? [true] : [],
    );
  },
);
