import { describe, expect, it } from 'vitest';
import { timedOutEarly } from '../../../checkers/history/added-calls.ts';
import { HistoryBuilder } from '../../../checkers/history/history.ts';
import type { Call, Outcome } from '../../../checkers/history/operation.ts';
import { pipe } from '../../generator/generator.ts';
import { phases } from '../../generator/order.ts';
import { any, during } from '../../generator/parallel.ts';
import { repeat, sequence } from '../../generator/sources.ts';
import { onNemesis, onThreads } from '../../generator/threads.ts';
import { delay, sleep } from '../../generator/timing.ts';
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

/** How long a call takes that begins at this time. */
type Latency = (node: string, f: string, atMs: number) => number;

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
    sequence([{ f: inject }]),
    sleep(healAtMs - faultAtMs),
    sequence([{ f: heal }]),
  );
  const clientOf = (thread: number) =>
    pipe(
      repeat({ f: thread < 3 ? 'read' : write }),
      delay(100),
      onThreads((each) => each === thread),
    );
  const avoided: string[] = [];
  await interpreted({
    plan: during(onNemesis(faults), any(...[0, 1, 2, 3, 4, 5].map(clientOf))),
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
    async invoke({ f }, _signal, process): Promise<Outcome> {
      await time.sleep(latencyMs(nodeOf(process), f, time.now() / 1e6));
      return { type: 'ok' };
    },
    watchCall: (call) => early.watch(call),
    record(op) {
      builder.append(op);
      early.observe(op);
    },
  });
  const history = builder.build();
  const calls = [...history].flatMap(({ index, type, process, f, node, time: begun }) => {
    if (type !== 'invoke' || process === 'nemesis') return [];
    const end = history.op(history.partner(index));
    const ms = Math.round((end.time - begun) / 1e6);
    return { f, node, atMs: begun / 1e6, ms, type: end.type, isEarly: timedOutEarly(history, index) };
  });
  return {
    calls,
    early: calls.filter(({ isEarly }) => isEarly),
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

  it('end only one call of a side and kind at a time, and wait twice as long for the next', async () => {
    const { early } = await run(forwarding, partition);
    const writes = early.filter(({ f, node }) => f === 'write' && node !== 'n1');
    expect(writes.map(({ ms, type }) => [ms, type])).toEqual([
      [250, 'info'],
      [500, 'info'],
      [1_000, 'info'],
    ]);
  });

  it('keep the clients that they have freed away from the minority, until the heal', async () => {
    const { avoided, avoidsAfterHeal } = await run(forwarding, partition);
    expect(avoided).toEqual(['n1']);
    expect(avoidsAfterHeal).toBe(false);
  });

  it('let a store that is only slow acknowledge writes on every node', async () => {
    const { calls } = await run((_node, _f, atMs) => (atMs > faultAtMs ? 700 : 1), partition);
    const served = calls.filter(({ f, type, atMs }) => f === 'write' && type === 'ok' && atMs > faultAtMs);
    expect(new Set(served.map(({ node }) => node))).toEqual(new Set(nodes));
  });

  it("leave the old leader's oldest write its whole timeout", async () => {
    const { calls, early } = await run(
      (node, f, atMs) => (node === 'n1' && f === 'write' && atMs > faultAtMs ? 2_000 : 1),
      partition,
    );
    expect(calls.find(({ ms }) => ms > 1)).toMatchObject({ type: 'ok', ms: 2_000 });
    expect(early).toEqual([]);
  });

  it('spare calls that may wait on purpose', async () => {
    const { early } = await run(forwarding, partition, 'dequeue');
    expect(new Set(early.map(({ f }) => f))).toEqual(new Set(['read']));
  });

  it('do not occur without a fault, or without a majority', async () => {
    const { early } = await run(() => 900, { ...pause, evidence: { nodes: paused('n1', 'n2') } });
    expect(early).toEqual([]);
  });
});
