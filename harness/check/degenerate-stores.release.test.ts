// No workload may accept a store that does no work. Every distinct workload in the registry runs against every store here, in simulated time.

import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { describe, expect, it, onTestFinished } from 'vitest';
import type { History } from '../../checkers/history/history.ts';
import type { Call, Outcome } from '../../checkers/history/operation.ts';
import { storeSystem } from '../../cluster/adapter/store-system.ts';
import { idleNodes, simWithIdleProcess } from '../../cluster/built-in/simulator/idle-process.fixture.ts';
import { registerSystem } from '../../cluster/built-in/system/register-system.ts';
import { allWorkloads } from '../../workloads/registry.ts';
import { runTest } from '../controller/run-test.ts';
import { Stream } from '../core/random.ts';
import type { System } from '../core/system.ts';
import type { Workload } from '../generator/workload.ts';
import { planTest } from '../plan/plan-test.ts';
import { checkText } from './recorded-file.fixture.ts';

/** An adapter whose functions all return `reply(call)`. It skips the smoke check, which a store could pass before it degenerates. */
function replying(
  { object = 'register', required, calls = [...required, 'cas'] }: Workload,
  reply: (call: Call) => unknown,
): System {
  const functions = Object.fromEntries(calls.map((f) => [f, async (_: unknown, call: Call) => reply(call)]));
  const adapter = storeSystem({
    name: 'degenerate',
    start: () => ['true'],
    connect: async () => ({}),
    objects: { [object]: functions },
  });
  return { ...adapter, ...idleNodes };
}

/** A correct store, whose replies `change` may replace. */
function changing(workload: Workload, change: (call: Call, outcome: Outcome) => Outcome): System {
  const store = workload.object === 'echo' ? replying(workload, ({ value }) => value) : registerSystem({});
  return {
    ...store,
    async openClient(...args) {
      const client = await store.openClient(...args);
      return {
        close: () => client.close(),
        async invoke(call, signal) {
          return change(call, await client.invoke(call, signal));
        },
      };
    },
  };
}

/** Repeats the first reply that `counts`, for each function and key. */
function frozen(workload: Workload, counts: (outcome: Outcome) => boolean): System {
  const first = new Map<string, Outcome>();
  return changing(workload, ({ f, key }, outcome) => {
    if (!first.has(`${f} ${key}`) && outcome.type === 'ok' && counts(outcome))
      first.set(`${f} ${key}`, outcome);
    return first.get(`${f} ${key}`) ?? outcome;
  });
}

const valueOf = (outcome: Outcome) => (outcome.type === 'ok' ? outcome.value : undefined);
const hasData = (outcome: Outcome) =>
  !['[]', '{}', '0', undefined].includes(JSON.stringify(valueOf(outcome)));

/** Removes all data from a reply, but keeps its shape. */
function emptied(call: Call, outcome: Outcome): Outcome {
  const value = valueOf(outcome);
  if (call.f === 'txn') return { type: 'ok', value: call.value ?? [] };
  return Array.isArray(value) ? { type: 'ok', value: [] } : { type: 'ok' };
}

const writes = ['write', 'cas', 'add', 'enqueue', 'send', 'open', 'transfer'];

/** Answers writes as a correct store does. From call number `from` on, all other calls succeed and find it empty. */
function forgetful(workload: Workload, from: number): System {
  let calls = 0;
  return changing(workload, (call, outcome) =>
    calls++ < from || writes.includes(call.f) ? outcome : emptied(call, outcome),
  );
}

const queries = ['read', 'get', 'list', 'watch', 'poll', 'dequeue', 'committed', 'open'];

/** A correct store that no write reaches. */
function readOnly(workload: Workload, type: 'fail' | 'info'): System {
  const store = changing(workload, (_, outcome) => outcome);
  const isQuery = ({ f, value }: Call): boolean =>
    f === 'txn' ? !/"(?:w|append)"/.test(JSON.stringify(value)) : queries.includes(f);
  return {
    ...store,
    async openClient(...args) {
      const client = await store.openClient(...args);
      return {
        ...client,
        invoke: async (call, signal) =>
          isQuery(call) ? client.invoke(call, signal) : { type, error: { code: 'unavailable' } },
      };
    },
  };
}

const stores: Record<string, (workload: Workload) => System> = {
  'acknowledges and stores nothing': (workload) => forgetful(workload, 0),
  'loses everything during the test': (workload) => forgetful(workload, 30),
  'rejects every write': (workload) => readOnly(workload, 'fail'),
  'answers no write': (workload) => readOnly(workload, 'info'),
  'returns its request': (workload) => replying(workload, ({ value }) => value),
  'returns nothing': (workload) => replying(workload, () => undefined),
  'returns an empty list': (workload) => replying(workload, () => []),
  'returns an empty object': (workload) => replying(workload, () => ({})),
  'returns false': (workload) => replying(workload, () => false),
  'returns true': (workload) => replying(workload, () => true),
  'returns 0': (workload) => replying(workload, () => 0),
  'repeats its first reply': (workload) => frozen(workload, () => true),
  'repeats its first reply with data': (workload) => frozen(workload, hasData),
};

/** Behavior that the workload's specification allows. */
const legal = new Set(['echo: returns its request']);

async function verdictOf(workload: string, system: System) {
  const out = await mkdtemp(join(tmpdir(), 'faultline-degenerate-'));
  onTestFinished(() => rm(out, { recursive: true, force: true }));
  const environment = simWithIdleProcess(1);
  const size = {
    nodes: 1,
    concurrency: 3,
    rate: 40,
    timeLimitMs: 2000,
    finalTimeoutMs: 1000,
    recoveryTimeoutMs: 1000,
  };
  const plan = planTest({ workload, system, environment, nemesis: ['none'], seed: 1, out, ...size });
  return (await runTest(plan)).run;
}

/** The verdict of the clients' operations alone, as another tool would have recorded them. */
function recordedVerdict(workload: string, history: History): Promise<string> {
  const ops = history.opsWhere(() => true).map((op) => `${JSON.stringify({ ...op, ext: undefined })}\n`);
  return checkText(ops.join(''), `--workload ${workload}`);
}

it.each(['lock', 'fencing'])('%s refuses a single client, whom every store would satisfy', (workload) => {
  expect(() => planTest({ workload, nodes: 1, concurrency: 1, nemesis: [] })).toThrow('at least 2 clients');
});

// The calls of `actions` come from an adapter; see cluster/adapter/actions/.
describe.each(allWorkloads.filter(({ name }) => name !== 'actions'))(
  'the workload $name',
  ({ name, about, make }) => {
    const workload = make({
      nodes: 1,
      concurrency: 3,
      values: 'unique',
      opsPerKey: 200,
      stream: Stream.of(1),
    });

    // For another name of a workload, one store shows that the name leads to its checker.
    const isAlias = about.startsWith("Maelstrom's name for ");
    const tried = Object.entries(stores).slice(0, isAlias ? 1 : undefined);

    const sampled = { tags: ['register', 'append'].includes(name) ? ['sample'] : [] };

    it('accepts a correct store', sampled, async () => {
      const { verdict, history } = await verdictOf(
        name,
        changing(workload, (_, outcome) => outcome),
      );
      expect(verdict.conclusion, verdict.sentence).toBe('valid');
      expect(await recordedVerdict(name, history)).toMatch(/^VALID/);
    });

    it.each(tried)('with a store that %s', sampled, async (behavior, storeFor) => {
      const { verdict, history } = await verdictOf(name, storeFor(workload));
      expect([...history].some(({ type, process }) => type !== 'invoke' && process !== 'nemesis')).toBe(true);
      expect(verdict.conclusion === 'valid', verdict.sentence).toBe(legal.has(`${name}: ${behavior}`));
      const recorded = await recordedVerdict(name, history);
      expect(recorded.startsWith('VALID'), recorded).toBe(legal.has(`${name}: ${behavior}`));
    });
  },
);
