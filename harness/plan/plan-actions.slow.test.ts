// Runs adapters whose systems are in memory, in simulated time.

import assert from 'node:assert/strict';
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { assert as chai, describe, expect, expectTypeOf, it, onTestFinished } from 'vitest';
import { budget, type Checker } from '../../checkers/checker.ts';
import { History } from '../../checkers/history/history.ts';
import { type BuiltInChecker, builtInChecker } from '../../checkers/registry.ts';
import type { StoreCall } from '../../cluster/adapter/adapter.ts';
import { storeSystem } from '../../cluster/adapter/store-system.ts';
import { idleNodes, simWithIdleProcess } from '../../cluster/built-in/simulator/idle-process.fixture.ts';
import { htmlReport } from '../../reports/html/html-report.ts';
import type { Adapter } from '../api/adapter-actions.ts';
import { defineAdapter } from '../api/define-adapter.ts';
import { reproduces, signatureOf, violationsOf } from '../campaigns/runner/attempt.ts';
import { acceptanceOf } from '../campaigns/runner/expected-violations.ts';
import { kindsOfRun } from '../campaigns/why/finding-of-run.ts';
import { runTest } from '../controller/run-test.ts';
import type { System } from '../core/system.ts';
import { repeat } from '../generator/sources.ts';
import { readSavedRun } from '../run-directory/read-run.ts';
import { guardPartialHistory } from './checks/partial-history.ts';
import type { TestConfig } from './config/test-config.ts';
import { planTest } from './plan-test.ts';

const base = { name: 'memory', start: () => ['true'], connect: async () => ({ isOpen: true }) };
const nothing = async () => {};
const actions = { act: nothing };

function systemOf<State>(fields: Partial<Adapter<{ isOpen: boolean }, State>>): System {
  return { ...storeSystem({ ...base, ...fields }), ...idleNodes };
}

async function test(system: System, more: Partial<TestConfig> = {}) {
  const out = await mkdtemp(join(tmpdir(), 'faultline-actions-'));
  onTestFinished(() => rm(out, { recursive: true, force: true }));
  const size = { nodes: 1, concurrency: 3, rate: 40, timeLimitMs: 1_000, seed: 1, out };
  const plan = planTest({
    workload: 'actions',
    system,
    environment: simWithIdleProcess(1),
    nemesis: ['none'],
    ...size,
    ...more,
  });
  const { run, directory } = await runTest(plan);
  return { ...run, sentence: run.verdict.sentence, path: directory.path };
}

const throwing = (thrown: Error) => () => Promise.reject(thrown);
const refused = new TypeError('fetch failed', { cause: { code: 'ECONNREFUSED' } });

describe('the workload actions', () => {
  it('gives each run fresh state, unique IDs and the random numbers of its seed', async () => {
    const runs: [number, number][][] = [];
    const adapter = defineAdapter({
      ...base,
      state: () => ({ calls: [] as [number, number][] }),
      actions: {
        read: (_, { state, id, random }) => state.calls.push([id, random()]),
        cas: (_, { state, id, random }) => state.calls.push([id, random()]),
      },
      eventually: {
        done(connection, { state, id }) {
          expectTypeOf(connection).toEqualTypeOf<{ isOpen: boolean }>();
          expectTypeOf(state).toEqualTypeOf<{ calls: [number, number][] }>();
          runs.push([...state.calls, [id, 0]]);
        },
      },
    });
    const system = systemOf(adapter);
    for (const seed of [1, 1, 2])
      expect((await test(system, { seed })).sentence).toMatch(/^VALID: memory passed its assertions/);
    const [first = [], second, third] = runs;
    expect(first.map(([id]) => id)).toEqual(first.map((_, i) => i + 1));
    expect(second).toEqual(first);
    expect(third?.[0]).not.toEqual(first[0]);
  });

  const rejectedInJest = (error: string) => {
    const message = `Received promise rejected instead of resolved\nRejected to value: [${error}]`;
    return throwing(Object.assign(new Error(message), { matcherResult: undefined }));
  };
  const ofJest = { matcherResult: { name: 'toEqual', pass: false, expected: [], actual: [4] } };
  it.each<[string, () => unknown, RegExp]>([
    [
      'node:assert',
      () => assert.deepEqual([4], []),
      /^INVALID: .*: expected \[\], got \[ 4 \] \(plan-actions\.slow\.test\.ts:\d+\)/,
    ],
    ['Chai', () => chai.isAbove(1, 2), /^INVALID: .*expected 1 to be above 2/],
    ['Vitest', () => expect(1).toBe(2), /^INVALID: .*expected 1 to be 2/],
    [
      'Jest',
      throwing(Object.assign(new Error('expect(received)'), ofJest)),
      /^INVALID: .*expected \[\], got \[ 4 \]/,
    ],
    ['false', () => false, /^INVALID: .*it returned false/],
    ['a connection error', throwing(refused), /^UNKNOWN: .*never completed .*ECONNREFUSED/],
    ['an assertion about one', () => assert.ifError(refused), /^UNKNOWN/],
    ['one in resolves', async () => await expect(Promise.reject(refused)).resolves.toBe(1), /^UNKNOWN/],
    ["one in Jest's resolves", rejectedInJest('TypeError: fetch failed'), /^UNKNOWN/],
    ["another error in Jest's resolves", rejectedInJest('Error: no such order'), /^INVALID/],
    ['a cut-off reply', () => JSON.parse('{') as unknown, /^UNKNOWN/],
    ['an HTTP error', () => new Response('', { status: 500 }), /^UNKNOWN: .*HTTP 500/],
    ['a timeout', () => new Promise(() => {}), /^UNKNOWN: .*timeout/],
    [
      'a bug',
      () => Object({}).rows.length as unknown,
      /^HARNESS FAILURE: .*bug in the property "p": .*\(plan-actions\.slow\.test\.ts:\d+\)/,
    ],
  ])('tells what a property means by %s', async (_, p, sentence) => {
    expect((await test(systemOf({ actions, always: { p } }), { finalTimeoutMs: 3_000 })).sentence).toMatch(
      sentence,
    );
  });

  it('does not pass a property that failed after its call had timed out', async () => {
    let [calls, resume] = [0, () => {}];
    async function slow(): Promise<void> {
      if (++calls === 8) resume();
      if (calls > 1) return;
      await new Promise<void>((resolve) => {
        resume = resolve;
      });
      assert.equal(2, 1);
    }
    const { sentence } = await test(systemOf({ actions, always: { slow } }), {
      opTimeoutMs: 50,
      timeLimitMs: 3_000,
    });
    expect(sentence).toMatch(
      /^UNKNOWN: the property "slow" failed after its call had timed out: expected 1, got 2/,
    );
  });

  it('names an unrecognized error of a property, which is a violation if the adapter lists its outages', async () => {
    let checks = 0;
    const always = { p: () => (++checks % 8 === 0 ? Promise.reject(new Error('listed twice')) : true) };
    expect((await test(systemOf({ actions, always }))).sentence).toMatch(/^UNKNOWN: .*"p".*listed twice/);
    expect((await test(systemOf({ actions, always, outageErrors: [] }))).sentence).toMatch(
      /^INVALID: .*"p".*listed twice/,
    );
    expect((await test(systemOf({ actions, always, outageErrors: [/twice/] }))).sentence).toMatch(/^VALID/);
  });

  it.each<[string, (sleep: () => Promise<void>) => Promise<void>, RegExp, readonly string[]]>([
    ['passes', (sleep) => sleep(), /^VALID/, ['outage-error']],
    ['fails', (sleep) => sleep().then(() => assert.fail('lost')), /^UNKNOWN: .*timed out: lost/, []],
    [
      'goes on',
      async (sleep) => {
        for (let i = 0; i < 20; i++) await sleep();
      },
      /^UNKNOWN: .*still running/,
      ['outage-error'],
    ],
    ['hangs', () => new Promise(() => {}), /^VALID/, ['outage-error', 'hanging-call']],
  ])('waits for an action that %s after its timeout', async (_, slow, sentence, excuses) => {
    let sleep = nothing;
    const system = systemOf({ actions: { act: (_, { id }) => id !== 5 || slow(sleep) } });
    const openClient: System['openClient'] = (node, ...rest) => {
      sleep = async () => node.time?.sleep(10_000);
      return system.openClient(node, ...rest);
    };
    const run = await test({ ...system, openClient }, { opTimeoutMs: 50, finalTimeoutMs: 60_000 });
    expect(run.sentence).toMatch(sentence);
    expect(run.verdict.excused?.map(({ excuse }) => excuse) ?? []).toEqual(excuses);
  });

  it('checks all properties again after the quiet time', async () => {
    let now = () => 0;
    const isEarly = () => now() < 30e9;
    const check = async (fields: Partial<Adapter<{ isOpen: boolean }>>, quietTimeMs: number) => {
      const system = systemOf({ actions, ...fields });
      const openClient: System['openClient'] = (node, ...rest) => {
        now = () => node.time?.now() ?? 0;
        return system.openClient(node, ...rest);
      };
      const run = await test({ ...system, openClient }, { quietTimeMs, finalTimeoutMs: 3_000 });
      return violationsOf(run.result).map(signatureOf);
    };
    const fields = { always: { a: isEarly }, eventually: { e: isEarly, late: () => !isEarly() } };
    expect(await check(fields, 0)).toEqual(['property: late']);
    expect((await check(fields, 40_000)).toSorted()).toEqual([
      'property: a',
      'property: e',
      'property: late',
    ]);
    expect(await check({ always: { a: nothing }, eventually: { e: nothing } }, 40_000)).toEqual([]);
  });

  it('checks a node again after the quiet time, although it has closed all idle connections', async () => {
    let now = () => 0;
    const isLate = () => now() > 30e9;
    const use = (connection: { isOpen: boolean; closesWhenIdle?: boolean }) => {
      if (connection.closesWhenIdle === true && isLate())
        throw Object.assign(new Error('read ECONNRESET'), { code: 'ECONNRESET' });
    };
    const system = systemOf({
      connect: async ({ name }) => ({ isOpen: true, closesWhenIdle: name === 'n1' && !isLate() }),
      actions: { act: use },
      eventually: { e: use },
    });
    const openClient: System['openClient'] = (node, ...rest) => {
      now = () => node.time?.now() ?? 0;
      return system.openClient(node, ...rest);
    };
    const { sentence, path } = await test(
      { ...system, openClient },
      { nodes: 2, concurrency: 8, quietTimeMs: 40_000 },
    );
    expect(sentence).toMatch(/^VALID/);
    const { history } = await readSavedRun(path);
    const checks = [...history].filter(
      ({ f, node, type }) => f === 'e' && node === 'n1' && type !== 'invoke',
    );
    expect(checks.map(({ type }) => type).join(' ')).toMatch(/^ok( info| fail){2,} ok$/);
  });

  it('waits more than a minute for a property, and then checks the others again', async () => {
    let tries = 0;
    const { result } = await test(
      systemOf({ actions, eventually: { late: () => ++tries > 90 }, always: { calm: () => tries <= 90 } }),
    );
    expect(violationsOf(result).map(signatureOf)).toEqual(['property: calm']);
  });

  it('waits for the first success of a slow action, but not forever', async () => {
    let tries = 0;
    expect((await test(systemOf({ actions: { slow: () => ++tries > 200 } }))).sentence).toMatch(/^VALID/);
    expect((await test(systemOf({ actions: { never: () => false } }))).sentence).toMatch(
      /^UNKNOWN: the action "never" never succeeded/,
    );
  });

  it('checks a stored run without its adapter', async () => {
    const { plan, history } = await readSavedRun(join(import.meta.dirname, 'testdata/actions-run'));
    const result = await builtInChecker(plan.checker as BuiltInChecker)?.check(history, budget({}));
    expect(result?.checklist?.map(({ status }) => status)).toEqual(['met', 'violated', 'met']);
    expect(result?.summary).toContain('expected 2, got 1 (kept.mjs:2)');
  });

  it('keeps violations apart in gates, findings and reports', async () => {
    const system = systemOf({
      actions,
      always: { a: () => false },
      eventually: { '<b>': () => assert.equal('<i>', '') },
    });
    const run = await test(system, { failFast: true, continueAfter: ['property: a'] });
    const violations = violationsOf(run.result);
    const known = { signature: 'property: a', reason: 'known', until: '2100-01-01' };
    expect(acceptanceOf({ violations }, [known], '2030-01-01').entries).toEqual([
      { signature: 'property: <b>', reason: 'known bug', until: '2030-01-31' },
    ]);
    expect(kindsOfRun(run)).toEqual(['property: a', 'property: <b>']);
    expect(violations.map((found) => reproduces({ shape: 'property: a' }, found))).toEqual([true, false]);
    expect(JSON.stringify(htmlReport.render(run))).toMatch(/&lt;b&gt;.*Expected.*Actual.*&lt;i&gt;/);
    expect((await readSavedRun(run.path)).plan.checker).toEqual({
      checker: 'actions',
      steps: [
        { name: 'act', kind: 'action' },
        { name: 'a', kind: 'always' },
        { name: '<b>', kind: 'eventually' },
      ],
    });
    expect((await test(system, { failFast: true })).sentence).toContain('stopped at its first violation');
  });

  it.each<[object, string]>([
    [{ always: { p: nothing } }, 'has no actions'],
    [{ actions, eventually: nothing }, 'has an invalid eventually'],
    [{ actions, state: {} }, 'has an invalid state; expected a function'],
    [{ actions, eventualy: {} }, "did you mean 'eventually'"],
    [{ actions, invariants: {} }, "did you mean 'always'"],
    [{ actions, always: actions }, 'whose name another action or property has'],
    [{ actions: { suite: { command: ['true'] } } }, 'must say which of its failures are violations'],
  ])('rejects %o', (fields, message) => {
    expect(() => systemOf(fields)).toThrow(message);
  });
});

describe('custom workloads', () => {
  const checker: Checker = {
    name: 'own',
    check: async () => ({ validity: 'invalid', summary: 'a job is missing' }),
  };

  it('record the whole reply to a call that has a value', async () => {
    const system = systemOf({ objects: { cart: { buy: () => new Map([['items', new Set(['a'])]]) } } });
    const generator = repeat({ f: 'buy', value: 1 }, 1);
    const { history } = await test(system, {
      workload: { name: 'w', object: 'cart', required: [], answers: ['buy'], generator, checker },
    });
    expect([...history].find(({ type }) => type === 'ok')?.value).toEqual({ items: ['a'] });
  });

  it('are not invalid for lack of their final calls', async () => {
    const check = (given: Checker, hasFinalCalls: boolean, isPartial: boolean) =>
      guardPartialHistory(given, hasFinalCalls).check(History.of([]), budget({}), { isPartial });
    const aware: Checker = {
      name: 'own',
      check: async (_history, _budget, facts) => ({
        validity: 'invalid',
        summary: `${facts?.isPartial}`,
        conclusive: true,
      }),
    };
    expect((await check(checker, true, true)).validity).toBe('unknown');
    expect((await check(checker, true, false)).validity).toBe('invalid');
    expect(await check(checker, false, true)).toMatchObject({
      validity: 'invalid',
      caveat: expect.stringContaining('partial'),
    });
    expect(await check(aware, true, true)).toMatchObject({ validity: 'invalid', summary: 'true' });
  });

  it('have a finding for each kind of summary', () => {
    const found = ['lost 1, 22 on n1', 'lost 3 on n2', 'two owners'].flatMap((summary) =>
      violationsOf({ validity: 'invalid', summary }, 'custom'),
    );
    expect(new Set(found.map(signatureOf)).size).toBe(2);
  });
});

describe('built-in workloads', () => {
  /** The element 1 appears only after its key has been read `reads` times since the last write. */
  function delaying(reads: number): System {
    const lists: Record<string, unknown[]> = {};
    let quietReads: Record<string, number> = {};
    const add = (_: unknown, { key, value }: StoreCall): void => {
      quietReads = {};
      if (value !== 1) (lists[key] ??= []).push(value);
    };
    const read = (_: unknown, { key }: StoreCall): unknown[] => {
      quietReads[key] = (quietReads[key] ?? 0) + 1;
      const list = (lists[key] ??= []);
      if (quietReads[key] === reads) list.push(1);
      return list;
    };
    return systemOf({
      objects: { set: { add, read }, queue: { enqueue: add, dequeue: (_, call) => read(_, call).shift() } },
    });
  }

  it.each<Partial<TestConfig>>([
    { workload: 'queue' },
    { workload: 'set', consistency: 'eventual' },
    { workload: 'set', allow: ['stale'] },
    { workload: 'g-set' },
  ])('wait for a delayed element until the final timeout: %o', async (config) => {
    expect((await test(delaying(60), { ...config, finalTimeoutMs: 120_000 })).sentence).toMatch(/^VALID/);
    expect((await test(delaying(60), { ...config, finalTimeoutMs: 5_000 })).sentence).toMatch(
      /^INVALID: lost element/,
    );
  });

  it('do not swallow an assertion that fails in a read', async () => {
    const sums: Record<string, number> = {};
    let reads = 0;
    const counter = {
      add: (_: unknown, { key, value }: StoreCall) => void (sums[key] = (sums[key] ?? 0) + value),
      read(_: unknown, { key }: StoreCall) {
        assert.ok(++reads !== 5, 'the sum is fresh');
        return sums[key] ?? 0;
      },
    };
    expect((await test(systemOf({ objects: { counter } }), { workload: 'counter' })).sentence).toMatch(
      /^HARNESS FAILURE: .*read failed an assertion: the sum is fresh \(plan-actions\.slow\.test\.ts:\d+\)/,
    );
  });
});
