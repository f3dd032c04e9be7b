import { describe, expect, it } from 'vitest';
import { addedMarkOf, timedOutEarly } from '../../../checkers/history/added-calls.ts';
import { HistoryBuilder } from '../../../checkers/history/history.ts';
import type { Call, Op, Outcome } from '../../../checkers/history/operation.ts';
import { pipe, wrapper } from '../../generator/generator.ts';
import { phases } from '../../generator/order.ts';
import { any, during } from '../../generator/parallel.ts';
import { repeat, sequence } from '../../generator/sources.ts';
import { onNemesis, onThreads } from '../../generator/threads.ts';
import { delay, sleep } from '../../generator/timing.ts';
import { withoutLateAnswers } from '../phases/client-traffic.ts';
import { EarlyTimeouts } from './early-timeouts.ts';
import { interpreted } from './interpreted.fixture.ts';
import { VirtualTime } from './virtual-time.fixture.ts';

const nodes = ['n1', 'n2', 'n3'];
const nodeOf = (thread: number) => nodes[thread % 3] as string;
const [faultAtMs, healAtMs] = [1_050, 4_050];

const paused = (...names: string[]) => Object.fromEntries(names.map((name) => [name, { now: 'paused' }]));
const partition = {
  calls: ['start-partition', 'stop-partition'],
  evidence: { grudge: { n1: ['n2', 'n3'], n2: ['n1'], n3: ['n1'] } },
};
const pause = { calls: ['pause', 'resume'], evidence: { nodes: paused('n1') } };
const storm = { calls: ['start-storm', 'stop-storm'], evidence: { nodes: {} } };

/** How long a call takes that begins at this time. */
type Latency = (node: string, f: string, atMs: number) => number;

const spy = (seen: Op[]) =>
  wrapper(undefined, {
    next: (self, context) => self.pass(self.inner.next(context)),
    track: (_, event) => void seen.push(event),
  });

/** Each node has a reader and a writer, which call every 100 ms. n1 leads until the fault. */
async function run(
  latencyMs: Latency,
  { calls: [inject = '', heal = ''], evidence }: typeof partition | typeof pause,
  write = 'write',
) {
  const time = new VirtualTime();
  const early = new EarlyTimeouts({ nodes, writes: ['write'], timers: time });
  const builder = new HistoryBuilder();
  const faults = phases(
    sleep(faultAtMs),
    sequence([{ f: inject, value: { electionMs: 400, clients: 'steady' } }]),
    sleep(healAtMs - faultAtMs),
    sequence([{ f: heal }]),
    sleep(1_000),
    sequence([{ f: 'start' }]),
    sleep(2_000),
  );
  const clientOf = (thread: number) =>
    pipe(
      repeat({ f: thread < 3 ? 'read' : write }),
      delay(100),
      onThreads((each) => each === thread),
    );
  const avoided: string[] = [];
  const [seenByRun, seenByWorkload]: [Op[], Op[]] = [[], []];
  const workload = pipe(any(...[0, 1, 2, 3, 4, 5].map(clientOf)), spy(seenByWorkload), withoutLateAnswers);
  const final = onNemesis(sequence([{ f: 'phase', value: 'final' }]));
  const { clients, problem } = await interpreted({
    plan: pipe(phases(during(onNemesis(faults), workload), final), spy(seenByRun)),
    threads: 6,
    nodeOf,
    time,
    opTimeoutMs: 5_000,
    nemesis: {
      async invoke({ f }: Call) {
        if (f === inject) return { status: 'applied', evidence };
        for (const thread of [3, 4, 5]) avoided.push(...nodes.filter((node) => early.avoids(thread, node)));
        return { status: 'applied', evidence: { nodes: { n1: { now: 'running' }, n2: { now: 'running' } } } };
      },
    },
    async invoke({ f }, signal, process): Promise<Outcome> {
      await time.sleep(latencyMs(nodeOf(process), f, time.now() / 1e6));
      signal.throwIfAborted();
      return { type: 'ok' };
    },
    watchCall: (call) => early.watch(call),
    record(op) {
      builder.append(op);
      early.observe(op);
    },
  });
  expect(problem).toBeUndefined();
  const history = builder.build();
  const calls = [...history].flatMap(({ index, type, process, f, node, time: begun }) => {
    if (type !== 'invoke' || process === 'nemesis') return [];
    const end = history.op(history.partner(index));
    const ms = Math.round((end.time - begun) / 1e6);
    const seen = seenByWorkload.filter(
      (op) => op.process === process && op.time > begun && op.time <= end.time,
    );
    const waitedMs = Math.round(((seen.find((op) => op.type !== 'invoke') ?? end).time - begun) / 1e6);
    const marks = { isEarly: timedOutEarly(history, index), mark: addedMarkOf(history, index) };
    return { f, node, atMs: begun / 1e6, ms, waitedMs, type: end.type, ...marks };
  });
  return {
    calls,
    replaced: calls.filter(({ ms, waitedMs }) => waitedMs < ms),
    ops: [...history],
    seenByRun,
    seenByWorkload,
    clients,
    avoided,
    avoidsAfterHeal: early.avoids(5, 'n1'),
  };
}

/** Followers forward calls to n1, where they hang, until they have elected another leader. */
const forwarding: Latency = (node, _f, atMs) =>
  atMs > faultAtMs && (node === 'n1' || atMs < faultAtMs + 1_000) ? 60_000 : 1;

describe('early timeouts', () => {
  it.each([partition, pause])('give the successor reads and writes during $calls.0', async (fault) => {
    const { calls } = await run(forwarding, fault);
    const during = calls.filter(({ atMs }) => atMs > faultAtMs + 1_000 && atMs < healAtMs);
    for (const f of ['read', 'write']) {
      const own = during.filter((call) => call.f === f);
      expect(own.filter(({ type }) => type === 'ok').length).toBeGreaterThan(5);
    }
    expect(during.some(({ f, node }) => f === 'read' && node === 'n1')).toBe(true);
  });

  it('wait twice as long for each next client of a thread, and leave each call its whole timeout', async () => {
    const { replaced } = await run(forwarding, partition);
    const writes = replaced.filter(({ f, node }) => f === 'write' && node === 'n2');
    expect(writes.map(({ waitedMs, ms, type, mark }) => [waitedMs, ms, type, mark])).toEqual([
      [250, 5_000, 'info', undefined],
      [500, 5_000, 'info', 'early-timeout'],
      [1_000, 5_000, 'info', 'early-timeout'],
    ]);
  });

  it('keep the clients that they have freed away from the minority, until the heal', async () => {
    const { avoided, avoidsAfterHeal } = await run(forwarding, partition);
    expect(avoided).toEqual(['n1', 'n1', 'n1']);
    expect(avoidsAfterHeal).toBe(false);
  });

  it('let a store that is only slow acknowledge writes on every node', async () => {
    const { calls } = await run((_node, _f, atMs) => (atMs > faultAtMs ? 700 : 1), partition);
    const served = calls.filter(({ f, type, atMs }) => f === 'write' && type === 'ok' && atMs > faultAtMs);
    expect(new Set(served.map(({ node }) => node))).toEqual(new Set(nodes));
  });

  it('spare calls that may wait on purpose', async () => {
    const { replaced } = await run(forwarding, partition, 'dequeue');
    expect(new Set(replaced.map(({ f }) => f))).toEqual(new Set(['read']));
  });

  it('do not occur without a fault, or without a majority', async () => {
    const { replaced } = await run(() => 900, { ...pause, evidence: { nodes: paused('n1', 'n2') } });
    expect(replaced).toEqual([]);
  });
});

describe('a storm', () => {
  it('replaces a client after an election, until the heal that follows it', async () => {
    const { replaced } = await run((_node, _f, atMs) => (atMs > faultAtMs ? 900 : 1), storm);
    expect(new Set(replaced.map(({ waitedMs }) => waitedMs))).toEqual(new Set([400]));
    const lastMs = Math.max(...replaced.map(({ atMs }) => atMs));
    expect(lastMs).toBeGreaterThan(healAtMs);
    expect(lastMs).toBeLessThanOrEqual(healAtMs + 1_000);
  });

  it("ends a thread's oldest replaced call when it gets a fifth", async () => {
    const { replaced } = await run((_node, _f, atMs) => (atMs > faultAtMs ? 60_000 : 1), storm);
    const writes = replaced.filter(({ f, node }) => f === 'write' && node === 'n1');
    expect(writes[0]).toMatchObject({ ms: 2_000, type: 'info', isEarly: true });
    expect(writes.filter(({ isEarly }) => !isEarly).map(({ ms }) => ms)).toEqual([
      5_000, 5_000, 5_000, 5_000,
    ]);
  });
});

describe('a late answer', () => {
  const slow: Latency = (node, _f, atMs) => (node === 'n1' && atMs > 3_000 && atMs < 4_000 ? 4_500 : 1);
  const count = (ops: readonly Op[], type: Op['type']) =>
    ops.filter((op) => op.f === 'write' && op.type === type).length;

  it('is recorded before the final phase, and its client is closed', async () => {
    const { replaced, ops, clients } = await run(slow, partition);
    expect(new Set(replaced.map(({ f, type, ms }) => `${f} ${type} ${ms}`))).toEqual(
      new Set(['read ok 4500', 'write ok 4500']),
    );
    expect(ops.slice(-2).map(({ f }) => f)).toEqual(['phase', 'phase']);
    expect(clients.filter(({ isClosed }) => !isClosed)).toEqual([]);
  });

  it("reaches the run's generator, but not the workload, which has seen a timeout", async () => {
    const { ops, seenByRun, seenByWorkload } = await run(slow, partition);
    expect(count(ops, 'info')).toBe(0);
    expect(count(seenByRun, 'ok')).toBe(count(ops, 'ok'));
    expect(count(seenByWorkload, 'info')).toBe(3);
    expect(count(seenByWorkload, 'ok')).toBe(count(ops, 'ok') - 3);
  });
});
