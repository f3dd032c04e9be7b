import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { Stream } from '../../core/random.ts';
import type { FaultContext } from '../fault-context.ts';
import type { FaultCall, FaultStage } from '../nemesis.ts';
import { faultBands } from '../registry.ts';
import type { Moment } from '../triggers/moment.ts';
import type { Listener } from '../triggers/triggers.ts';
import { storm } from './storm.ts';
import { faultsOfStorm } from './storm-faults.ts';

const everything = ['partition', 'pause', 'kill', 'power', 'reset', 'delay', 'slow-disk'];
const three = ['n1', 'n2', 'n3'];

type Made = FaultCall & { readonly atMs: number };

beforeEach(() => void vi.useFakeTimers({ now: 0, loopLimit: 1e6 }));
afterEach(() => void vi.useRealTimers());

const sleep = (ms: number) => new Promise<void>((resolve) => setTimeout(resolve, ms));

/** The calls of 10 s of storms. A heartbeat leaves every 10 ms, and every hundredth message is a snapshot. */
async function callsOf({
  faults = everything,
  nodes = three,
  seed = 1,
  takesWrites = true,
  availableWithMajority = true,
  settings = {},
}): Promise<readonly Made[]> {
  const calls: Made[] = [];
  const triggers = {
    listen({ onMoment }: Listener) {
      let count = 0;
      const send = () => onMoment({ node: 'n1', to: 'n2', ...(++count % 100 === 0 ? snapshot : heartbeat) });
      const timer = setInterval(send, 10);
      return { [Symbol.dispose]: () => clearInterval(timer) };
    },
    strikeAt: ({ node, event }: Moment, when: string) => ({ when, node, event }),
  };
  const startedMs = Date.now();
  const nowMs = () => Date.now() - startedMs;
  const stage = {
    signal: new AbortController().signal,
    nowMs,
    sleep,
    async make({ call }: { call: FaultCall }) {
      calls.push({ ...call, atMs: nowMs() });
      return { f: call.f, value: { status: 'applied', evidence: {} } };
    },
    awaitWrite: (timeoutMs = 0) => sleep(takesWrites ? 50 : timeoutMs).then(nowMs),
  };
  const { takeover } = storm.make({
    system: { availableWithMajority },
    environment: { nodes: nodes.map((name) => ({ name })) },
    pace: { intervalMs: 200 },
    settings: { allNodes: nodes, untargetedFaults: faults, recoveryTimeoutMs: 30_000, ...settings },
    stream: Stream.of(seed),
    underway: new Set(),
    triggers,
  } as unknown as FaultContext);
  const run = takeover?.run(stage as unknown as FaultStage, 10_000);
  await vi.runAllTimersAsync();
  await run;
  return calls;
}

const heartbeat = { event: 'heartbeat', message: { type: 'heartbeat', term: 1 } } as const;
const snapshot = {
  event: 'snapshot',
  message: { type: 'snapshot', term: 1, last: { term: 1, index: 9 } },
} as const;

/** By fault, the value of each injection that these calls have not healed. */
function activeAfter(calls: readonly Made[]): ReadonlyMap<string, unknown> {
  const active = new Map<string, unknown>();
  for (const { f, value } of calls)
    for (const { name, from, to } of faultBands(['storm', ...everything])) {
      const isOfNodes = ['pause', 'kill', 'power'].includes(name);
      const key = isOfNodes ? `${name} ${JSON.stringify(value)}` : name;
      if (from.includes(f)) active.set(key, value);
      if (to.includes(f)) active.delete(key);
    }
  return active;
}

describe.each([[everything], [['partition']], [['kill']], [['pause', 'power']]])(
  'storms with %j',
  (faults) => {
    it.each([1, 2, 3])('inject each of these faults and no other, and heal all (seed %i)', async (seed) => {
      const calls = await callsOf({ faults, seed });
      const injected = faultBands(everything).filter(({ from }) => calls.some(({ f }) => from.includes(f)));
      expect(injected.map(({ name }) => name)).toEqual(faults);
      expect([...activeAfter(calls).keys()]).toEqual([]);
    });

    it.each([[three], [[...three, 'n4', 'n5']]])(
      'each end with only a minority of %j away',
      async (nodes) => {
        const calls = await callsOf({ faults, nodes });
        const ends = calls.flatMap(({ f }, index) => (f === 'stop-storm' ? index + 1 : []));
        expect(ends.length).toBeGreaterThan(1);
        for (const end of ends) {
          const [only, ...others] = activeAfter(calls.slice(0, end)).values();
          const away = Array.isArray(only)
            ? only
            : nodes.filter((node) => Object(only)[node].length > nodes.length / 2);
          expect(others).toEqual([]);
          expect(away.length).toBeGreaterThan(0);
          expect(away.length).toBeLessThan(nodes.length / 2);
        }
      },
    );
  },
);

it('strikes at a rare message far more often than its share of the messages', async () => {
  const events = [];
  for (const seed of [1, 2, 3])
    events.push(...(await callsOf({ seed })).flatMap(({ trigger }) => trigger?.event ?? []));
  expect(events.filter((event) => event === 'snapshot').length / events.length).toBeGreaterThan(0.05);
});

it('follows from the seed', async () => {
  expect(await callsOf({ seed: 4 })).toEqual(await callsOf({ seed: 4 }));
  expect(await callsOf({ seed: 4 })).not.toEqual(await callsOf({ seed: 5 }));
});

it.each([
  ['past the recovery timeout for a write that a majority owes', true, false, 35_000],
  ['five elections if its stall is a known violation', true, true, 1_000],
  ['five elections if it owes none', false, false, 1_000],
])('waits %s', async (_, availableWithMajority, isMajorityStallKnown, waitMs) => {
  const calls = await callsOf({
    takesWrites: false,
    availableWithMajority,
    settings: { isMajorityStallKnown },
  });
  const first = calls.findIndex(({ f }) => f === 'stop-storm');
  const [stop, next] = calls.slice(first) as [Made, Made];
  expect(next.atMs - stop.atMs).toBeGreaterThanOrEqual(waitMs);
  expect(next.atMs - stop.atMs).toBeLessThan(waitMs + 100);
});

it.each([
  [['partition', 'power', 'clock', 'corrupt'], false, ['partition', 'power', 'clock']],
  [['kill', 'power', 'clock'], true, ['kill']],
  [['power', 'delay'], true, []],
])('of %j, with syncsLater: %s, a storm takes over %j', (faults, syncsLater, taken) => {
  expect(faultsOfStorm(faults, syncsLater)).toEqual(taken);
});

it('cuts the last minority off from other roles too, since only then do the others owe a write', async () => {
  const calls = await callsOf({ faults: ['partition'], settings: { allNodes: [...three, 'app'] } });
  const lastCut = calls.findLast(({ f }) => f === 'start-partition');
  expect(Object(lastCut?.value).app).toHaveLength(1);
});

describe("a trial's storms", () => {
  const stormsIn = (calls: readonly Made[]): number => calls.filter(({ f }) => f === 'start-storm').length;
  const test = { faults: ['partition'], availableWithMajority: false };
  const trial = { ...test, settings: { trialStallMs: 2_000 } };

  it('end, with all faults healed, once the store takes no writes', async () => {
    const calls = await callsOf({ ...trial, takesWrites: false });
    expect([stormsIn(calls), activeAfter(calls).size]).toEqual([1, 0]);
    expect(stormsIn(await callsOf({ ...test, takesWrites: false }))).toBeGreaterThan(1);
  });

  it("are a test's storms while it does", async () => {
    expect(await callsOf(trial)).toEqual(await callsOf(test));
  });
});
