import { describe, expect, test } from 'vitest';
import type { Call, Op, Outcome } from '../../../checkers/history/operation.ts';
import { Stream } from '../../core/random.ts';
import { nanosPerMs } from '../../core/time/clock.ts';
import { type OpGenerator, pipe, rewrap } from '../../generator/generator.ts';
import { concat, limit } from '../../generator/order.ts';
import { any } from '../../generator/parallel.ts';
import { lines } from '../../generator/simulate.ts';
import { repeat, sequence } from '../../generator/sources.ts';
import { onClients, onNemesis } from '../../generator/threads.ts';
import { delay, sleep, stagger } from '../../generator/timing.ts';
import type { FaultOutcome } from '../../nemesis/nemesis.ts';
import { completionOf, type Invoke, idleNemesis, interpreted } from './interpreted.fixture.ts';
import { VirtualTime } from './virtual-time.fixture.ts';

const read = { f: 'read', key: 'x' };
const write = { f: 'write', key: 'x', value: 1 };
const cas = { f: 'cas', key: 'x', value: [1, 2] };
const ok: Outcome = { type: 'ok' };
const never = new Promise<never>(() => {});
const once = (...calls: Call[]) => pipe(sequence(calls), onClients);
const answer =
  (outcome: unknown): Invoke =>
  () =>
    Promise.resolve(outcome as Outcome);

test.each([
  [340, 'ok'],
  [360, 'info'],
])('the startup of a client process does not count against the timeout (%i ms)', async (ms, type) => {
  const time = new VirtualTime();
  const client = {
    startupMs: () => Math.min(250, time.now() / nanosPerMs),
    invoke: () => time.sleep(ms).then(() => ok),
    close: () => Promise.resolve(),
  };
  const run = await interpreted({ plan: once(write), time, openClient: () => Promise.resolve(client) });
  expect(completionOf(run).type).toBe(type);
});

describe('recorded ops', () => {
  test('both ends of each call are recorded, with process, node and time', async () => {
    const time = new VirtualTime();
    const invoke: Invoke = async (call) => {
      await time.sleep(3);
      return call.f === 'read' ? { type: 'ok', value: 7 } : ok;
    };
    const { ops, report } = await interpreted({ plan: once(write, read), invoke, time, threads: 1 });
    expect(ops).toEqual([
      { index: 0, time: 1000, type: 'invoke', process: 0, node: 'n1', ...write },
      { index: 1, time: 3_001_000, type: 'ok', process: 0, node: 'n1', ...write },
      { index: 2, time: 3_002_000, type: 'invoke', process: 0, node: 'n1', ...read },
      { index: 3, time: 6_002_000, type: 'ok', process: 0, node: 'n1', ...read, value: 7 },
    ]);
    expect(report).toMatchObject({ completed: 2, lateReplies: 0, aborted: false });
  });

  test('a read completes with the value it saw, and without a value if the key is absent', async () => {
    expect(
      completionOf(await interpreted({ plan: once(read), invoke: answer({ type: 'ok' }) })),
    ).not.toHaveProperty('value');
    const seen = completionOf(
      await interpreted({ plan: once(read), invoke: answer({ type: 'ok', value: null }) }),
    );
    expect(seen.value).toBe(null);
  });

  test('a write completes with its own value, and the answer of the store goes to ext', async () => {
    const run = await interpreted({
      plan: once(write),
      invoke: answer({ type: 'ok', value: { revision: 9 } }),
    });
    expect(completionOf(run)).toMatchObject({ type: 'ok', value: 1, ext: { returned: { revision: 9 } } });
    expect(completionOf(await interpreted({ plan: once(write) }))).not.toHaveProperty('ext');
  });

  test("a result that equals the call's value is kept for the user's checker", async () => {
    const invoke = answer({ type: 'ok', value: 1 });
    const run = await interpreted({ plan: once(write), invoke, isOwnCall: () => true });
    expect(completionOf(run)).toMatchObject({ value: 1, ext: { returned: 1 } });
  });

  test('a call whose result is checked completes with it', async () => {
    const run = await interpreted({
      plan: once({ f: 'acquire', value: 'me' }),
      invoke: answer({ type: 'ok', value: 7 }),
      answers: ['acquire'],
    });
    expect(completionOf(run)).toMatchObject({ type: 'ok', value: 7 });
  });

  test('a failed cas completes with the value it found', async () => {
    const outcome = { type: 'fail', error: { code: 'cas-mismatch' }, found: { value: 5 } };
    const run = await interpreted({ plan: once(cas), invoke: answer(outcome) });
    expect(completionOf(run)).toMatchObject({ ...outcome, f: 'cas', key: 'x', value: [1, 2] });
  });

  test('the nemesis has its own thread, and its op completes as info with the outcome of the fault', async () => {
    const outcome: FaultOutcome = { status: 'skipped', reason: 'n1 is dead', evidence: { n1: 'dead' } };
    const nemesis = { ...idleNemesis, invoke: () => Promise.resolve(outcome) };
    const plan = pipe(sequence([{ f: 'kill', value: ['n1'] }]), onNemesis);
    expect((await interpreted({ plan, nemesis })).ops).toEqual([
      { index: 0, time: 1000, type: 'invoke', process: 'nemesis', f: 'kill', value: ['n1'] },
      { index: 1, time: 1000, type: 'info', process: 'nemesis', f: 'kill', value: outcome },
    ]);
  });

  test.each<[string, () => Promise<FaultOutcome>, string]>([
    ['throws', () => Promise.reject(new Error('no such node')), 'no such node'],
    ['hangs', () => never, 'timeout'],
    ['answers nonsense', () => Promise.resolve(3 as never), 'the nemesis returned 3'],
  ])('a nemesis that %s has failed', async (_, invoke, reason) => {
    const plan = pipe(repeat({ f: 'kill' }, 1), onNemesis);
    const { ops } = await interpreted({ plan, nemesis: { ...idleNemesis, invoke }, nemesisTimeoutMs: 50 });
    expect(ops[1]).toMatchObject({ type: 'info', value: { status: 'failed', reason, evidence: {} } });
  });

  test('the generator is updated with every op', async () => {
    const updates: Op[] = [];
    const listening = (plan: OpGenerator): OpGenerator => ({
      next: (context) => rewrap(plan.next(context), listening),
      update: (context, event) => {
        updates.push(event);
        return listening(plan.update(context, event));
      },
    });
    const plan = any(pipe(repeat(write, 20), onClients), pipe(repeat({ f: 'kill' }, 3), onNemesis));
    const { ops } = await interpreted({ plan: listening(plan) });
    expect(ops).toHaveLength(46);
    expect(updates).toEqual(ops);
  });
});

describe('outcomes', () => {
  test.each<[string, Invoke, string]>([
    ['throws', () => Promise.reject(new Error('connection reset')), 'exception'],
    [
      'throws at once',
      () => {
        throw new Error('a bug');
      },
      'exception',
    ],
    ['does not answer', () => never, 'timeout'],
    ['does not know', answer({ type: 'info', error: { code: 'no-quorum' } }), 'no-quorum'],
  ])('a client that %s leaves a write unknown, and a pure read without effect', async (_, invoke, code) => {
    const writing = await interpreted({ plan: once(write, cas), invoke });
    expect(completionOf(writing)).toMatchObject({ type: 'info', f: 'write', value: 1, error: { code } });
    expect(completionOf(writing, 1)).toMatchObject({
      type: 'info',
      f: 'cas',
      value: [1, 2],
      error: { code },
    });
    const reading = completionOf(await interpreted({ plan: once(read), invoke }));
    expect(reading).toMatchObject({ type: 'fail', f: 'read', key: 'x', error: { code } });
    expect(reading).not.toHaveProperty('value');
  });

  test.each<[string, () => Promise<never>, string]>([
    ['is refused', () => Promise.reject(new Error('ECONNREFUSED')), 'ECONNREFUSED'],
    ['does not come about', () => never, 'the client did not connect in time'],
    [
      'breaks at once',
      () => {
        throw new Error('no such node');
      },
      'no such node',
    ],
  ])('a write whose connection %s has failed, since nothing was sent', async (_, openClient, message) => {
    const run = await interpreted({ plan: once(write, write), openClient, threads: 1 });
    expect(completionOf(run)).toMatchObject({
      type: 'fail',
      value: 1,
      error: { code: 'no-client', message },
    });
    expect(completionOf(run, 1)).toMatchObject({ type: 'fail', process: 0 });
  });

  test('a client that opens after the timeout is closed and gets no call', async () => {
    const time = new VirtualTime();
    let isClosed = false;
    const openClient = async () => {
      await time.sleep(150);
      return {
        invoke: () => Promise.reject(new Error('must not be asked')),
        close: async () => void (isClosed = true),
      };
    };
    const run = await interpreted({ plan: concat(once(write), sleep(500)), openClient, time });
    expect(completionOf(run).error?.code).toBe('no-client');
    expect(isClosed).toBe(true);
  });

  test('a late reply is counted and not recorded', async () => {
    const time = new VirtualTime();
    const invoke: Invoke = async (call) => {
      await time.sleep(call.value === 1 ? 130 : 90);
      return { type: 'ok', value: call.value ?? 'late' };
    };
    const calls = [write, { ...write, value: 2 }, { ...write, value: 3 }];
    const { ops, clients, report } = await interpreted({ plan: once(...calls), invoke, time, threads: 1 });
    expect(lines(ops).map((line) => line.replace(/^\d+ /, ''))).toEqual([
      'p0 invoke write x=1',
      'p0 info write x=1',
      'p1 invoke write x=2',
      'p1 ok write x=2',
      'p1 invoke write x=3',
      'p1 ok write x=3',
    ]);
    expect(report?.lateReplies).toBe(1);
    expect(clients.map((client) => client.process)).toEqual([0, 1]);
  });

  test('a timeout aborts the signal of the call', async () => {
    const reasons: unknown[] = [];
    const invoke: Invoke = (_, signal) =>
      new Promise((_, reject) => {
        signal.addEventListener('abort', () => {
          reasons.push(signal.reason);
          reject(signal.reason as Error);
        });
      });
    const run = await interpreted({ plan: once(write), invoke });
    expect(String(reasons)).toContain('no answer within 100 ms');
    expect(completionOf(run).error).toEqual({ code: 'timeout' });
    expect(run.report?.lateReplies).toBe(0);
  });

  test.each<[unknown, string]>([
    [undefined, 'is not an object'],
    [{ type: 'done' }, 'has the unknown type "done"'],
    [{ type: 'fail' }, 'is a failure without an error'],
    [{ type: 'info', error: 'timeout' }, 'has an error without a code'],
    [{ type: 'ok', value: Number.NaN }, 'has a value that is not JSON'],
    [{ type: 'ok', value: { deep: [() => 1] } }, 'has a value that is not JSON'],
    [{ type: 'fail', error: { code: 'x' }, found: 3 }, 'has a "found" that is not an object'],
  ])('a client that answers %j ends the run with both ends shown', async (outcome, wrong) => {
    const plan = pipe(repeat(cas), onClients);
    const run = await interpreted({ plan, invoke: answer(outcome) });
    expect(String(run.problem)).toContain(wrong);
    expect(String(run.problem)).toContain('call {"f":"cas","key":"x","value":[1,2]} returned');
    expect(completionOf(run)).toMatchObject({ type: 'info', error: { code: 'malformed-outcome' } });
    expect(run.clients.every((client) => client.isClosed)).toBe(true);
  });
});

describe('processes and time', () => {
  test('after an info the process is retired, and its thread continues as process + threads with a new client', async () => {
    const { ops, clients } = await interpreted({
      plan: pipe(repeat(write, 6), delay(1), onClients),
      invoke: answer({ type: 'info' }),
      threads: 3,
    });
    const invoked = ops.filter((op) => op.type === 'invoke').map((op) => Number(op.process));
    expect(new Set(invoked).size).toBe(6);
    for (const process of invoked) expect(process < 3 || invoked.includes(process - 3)).toBe(true);
    expect(clients.map((client) => client.process)).toEqual(invoked);
    for (const client of clients) expect(client.thread).toBe(client.process % 3);
    expect(ops.every((op) => op.node === `n${(Number(op.process) % 3) + 1}`)).toBe(true);
  });

  test('the mean rate is accurate to 5%, even with late timers', async () => {
    const lateness = Stream.of(9).source();
    const time = new VirtualTime(() => lateness.next() * 3);
    const plan = pipe(repeat(write), stagger(5, Stream.of(2)), limit(4000), onClients);
    const { report } = await interpreted({ plan, time, threads: 5 });
    expect(report?.achievedRate).toBeGreaterThan(190);
    expect(report?.achievedRate).toBeLessThan(210);
  });
});

describe('the end of a run', () => {
  test('after an abort no calls are made, and open calls complete', async () => {
    const time = new VirtualTime();
    const abort = new AbortController();
    const invoke: Invoke = async (call) => {
      await time.sleep(call.key === 'slow' ? 1000 : 30);
      return ok;
    };
    const plan = pipe(concat(sequence([{ ...write, key: 'slow' }]), repeat(write)), delay(5), onClients);
    void time.sleep(57).then(() => abort.abort());
    const { ops, report } = await interpreted({ plan, invoke, time, threads: 4, signal: abort.signal });
    const atAbort = 57 * nanosPerMs;
    const invocations = ops.filter((op) => op.type === 'invoke');
    expect(invocations.every((op) => op.time <= atAbort)).toBe(true);
    expect(ops).toHaveLength(invocations.length * 2);
    expect(ops.at(-1)).toMatchObject({ type: 'info', key: 'slow', error: { code: 'timeout' } });
    expect(ops.at(-1)?.time).toBeLessThanOrEqual(101 * nanosPerMs);
    expect(report?.aborted).toBe(true);
  });

  test('an abort while an op is being recorded does not duplicate an index', async () => {
    const abort = new AbortController();
    const indexes: number[] = [];
    const record = ({ index }: Op) => {
      indexes.push(index);
      if (index === 1) abort.abort();
    };
    await interpreted({ plan: once(write, read), openClient: () => never, record, signal: abort.signal });
    expect(indexes).toEqual([0, 1, 2]);
  });

  test('an abort cancels opening clients and the nemesis', async () => {
    const time = new VirtualTime();
    const abort = new AbortController();
    const plan = any(pipe(repeat(write, 1), onClients), pipe(repeat({ f: 'kill' }, 1), onNemesis));
    void time.sleep(10).then(() => abort.abort());
    const { ops } = await interpreted({
      plan,
      time,
      signal: abort.signal,
      openClient: () => never,
      nemesis: { ...idleNemesis, invoke: () => never },
    });
    expect(ops.filter((op) => op.type !== 'invoke')).toMatchObject([
      { type: 'fail', time: 10 * nanosPerMs, error: { code: 'no-client' } },
      {
        type: 'info',
        time: 110 * nanosPerMs,
        value: { status: 'skipped', reason: 'the run ended while the fault was being injected' },
      },
    ]);
  });

  test('a run that was aborted before it began records nothing', async () => {
    const { ops, report } = await interpreted({ plan: once(write), signal: AbortSignal.abort() });
    expect(ops).toEqual([]);
    expect(report?.aborted).toBe(true);
  });

  test('a malformed generator ends the run, and open calls are still recorded', async () => {
    const time = new VirtualTime();
    const broken: OpGenerator = { next: () => ({ kind: 'oops' }) as never, update: () => broken };
    const invoke: Invoke = async () => {
      await time.sleep(20);
      return ok;
    };
    const run = await interpreted({ plan: concat(once(write, write), broken), invoke, time, threads: 3 });
    expect(String(run.problem)).toContain('GeneratorError: "next" must return the kind');
    expect(run.ops.map((op) => op.type)).toEqual(['invoke', 'invoke', 'ok', 'ok']);
  });

  test('a generator that waits for an impossible event is an error', async () => {
    const { problem } = await interpreted({ plan: onClients(repeat(write)), threads: 0 });
    expect(String(problem)).toContain('no call is in flight');
  });

  test('an error in record ends the run, and the clients are closed', async () => {
    const failure = new Error('disk full');
    let recorded = 0;
    const run = await interpreted({
      plan: pipe(repeat(write), onClients),
      record: () => {
        recorded++;
        if (recorded === 6) throw failure;
      },
    });
    expect(run.problem).toBe(failure);
    expect(recorded).toBe(6);
    expect(run.clients.every((client) => client.isClosed)).toBe(true);
  });
});
