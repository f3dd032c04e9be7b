// The kv workload from its generator through the adapter to the verdict, against correct and broken stores.

import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { simWithIdleProcess } from '../../cluster/built-in/simulator/idle-process.fixture.ts';
import { verdictText } from '../../reports/model/verdict/verdict-text.ts';
import { runTest } from '../controller/run-test.ts';
import type { System } from '../core/system.ts';
import { attachedSystem } from '../environments/attach/attached-system.ts';
import type { TestConfig } from './config/test-config.ts';
import { type MemoryKvOptions, memoryKv } from './memory-kv.fixture.ts';
import { planTest } from './plan-test.ts';

async function runOn(system: System, config: Partial<TestConfig> = {}) {
  const out = await mkdtemp(join(tmpdir(), 'faultline-kv-'));
  onTestFinished(() => rm(out, { recursive: true, force: true }));
  const environment = simWithIdleProcess(1);
  const size = { nodes: 3, rate: 150, timeLimitMs: 2500, finalTimeoutMs: 5000, nemesis: [], seed: 1, out };
  return (await runTest(planTest({ workload: 'kv', system, environment, ...size, ...config }))).run;
}

it.each<[MemoryKvOptions, RegExp]>([
  [{}, /; revisions never decreased, \d+ lists matched the writes and \d\d+ watches delivered [\d,]+ events/],
  [{ lostShare: 0.05 }, /watches delivered/],
  [{ deletes: 'boolean', lostShare: 0.05 }, /watches delivered/],
  [{ firstRevision: '449348000000000000', lostShare: 0.05 }, /watches delivered/],
  [{ versions: 'counters', lostShare: 0.05 }, /; \d+ lists matched the writes\./],
  [{ versions: 'etags', lostShare: 0.05 }, /; \d+ lists matched the writes\./],
  [{ versions: 'etags', calls: ['get', 'create'] }, /; no read was stale\./],
  [{ calls: ['put', 'watch'] }, /; revisions never decreased and \d+ watches delivered/],
])('a correct store is valid, and the verdict claims what was checked: %j', async (options, claim) => {
  const text = verdictText(await runOn(memoryKv(options), { backgroundErrors: ['the reply was lost'] }));
  expect(text).toMatch(/^VALID: .*\nEach key is linearizable/);
  expect(text).toMatch(claim);
});

it.each<[MemoryKvOptions, string]>([
  [{ bug: 'drops-compacted-delete' }, 'skipped the delete of'],
  [{ bug: 'repeats-event' }, 'duplicate event'],
  [{ bug: 'swaps-events' }, 'watch out of order'],
  [{ bug: 'splits-batch' }, 'split revision'],
  [{ bug: 'ignores-future-start' }, 'event before the start'],
  [{ bug: 'early-progress' }, 'premature progress notification'],
  [{ bug: 'stops-delivering', calls: ['get', 'put', 'watch'] }, 'undelivered event'],
  [{ bug: 'dead-live-watch' }, 'undelivered event'],
  [{ bug: 'drops-deletes', deletes: 'boolean' }, 'skipped the delete of'],
  [{ bug: 'torn-batch' }, 'inconsistent list'],
  [{ bug: 'ignores-prefix' }, 'unexpected event'],
  [{ bug: 'reuses-revision' }, 'revision reused'],
  [{ bug: 'stale-get' }, 'inconsistent get'],
  [{ bug: 'stale-get', versions: 'etags' }, 'stale read'],
  [{ bug: 'list-keeps-deleted' }, 'inconsistent list'],
  [{ bug: 'list-keeps-deleted', versions: 'counters' }, 'stale read'],
  [{ bug: 'ignores-version' }, 'no valid order'],
  [{ bug: 'ignores-version', versions: 'etags' }, 'no valid order'],
])('finds %j', async (options, words) => {
  const { verdict, result } = await runOn(memoryKv(options));
  expect(verdict.conclusion).toBe('violation');
  expect(result.counterexamples?.map(({ sentence }) => sentence).join('\n')).toContain(words);
  for (const { operations } of result.counterexamples ?? []) expect(operations.length).toBeLessThanOrEqual(8);
});

it('finds a list that claims to be atomic and reads its keys one by one', async () => {
  const store = memoryKv({ bug: 'list-key-by-key', versions: 'etags' });
  const { result } = await runOn(store, { concurrency: 12 });
  expect(result.counterexamples?.map(({ sentence }) => sentence).join('\n')).toContain(
    'never current at the same time',
  );
});

it('one client both writes and watches', async () => {
  const run = await runOn(memoryKv(), { nodes: 1, concurrency: 1 });
  expect(verdictText(run)).toMatch(/^VALID: .*\n.*watches delivered/);
});

it('a single watcher keeps opening watches until the end', async () => {
  const { history } = await runOn(memoryKv(), { nodes: 1, concurrency: 4, rate: 50, timeLimitMs: 30_000 });
  const opened = history.opsWhere(({ f, type }) => f === 'watch' && type === 'ok');
  const intervals = new Set(opened.map(({ time }) => Math.floor(time / 6e9)));
  expect([...intervals].slice(0, 5)).toEqual([0, 1, 2, 3, 4]);
});

it('never compacts a running cluster, and works on keys of its own there', async () => {
  const store = memoryKv();
  const run = await runOn({
    ...attachedSystem(store),
    setUp: (...args) => store.setUp(...args),
    start: (...args) => store.start(...args),
  });
  expect(verdictText(run)).toMatch(/^VALID: .*\n.*watches delivered/);
  expect(run.history.opsWhere(({ f }) => f === 'compact')).toEqual([]);
});
