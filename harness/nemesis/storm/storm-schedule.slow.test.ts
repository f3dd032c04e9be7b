import { describe, expect, it } from 'vitest';
import type { Op } from '../../../checkers/history/operation.ts';
import { Stream } from '../../core/random.ts';
import { nanosPerMs } from '../../core/time/clock.ts';
import { pipe } from '../../generator/generator.ts';
import { during } from '../../generator/parallel.ts';
import { invocations, simulate } from '../../generator/simulate.ts';
import { repeat } from '../../generator/sources.ts';
import { onClients, onNemesis } from '../../generator/threads.ts';
import { delay } from '../../generator/timing.ts';
import { awaitingWrites } from '../await-write.ts';
import { faultBands } from '../registry.ts';
import { faultsOfStorm } from './storm-faults.ts';
import { type StormOptions, stormSchedule } from './storm-schedule.ts';

const everything = ['partition', 'pause', 'kill', 'power', 'reset', 'delay', 'slow-disk'];
const three = ['n1', 'n2', 'n3'];

/** The nemesis's calls in 10 s, while clients write every 50 ms. */
function callsOf(changes: Partial<StormOptions>, takesWrites = true): readonly Op[] {
  const options = {
    nodes: three,
    allNodes: changes.nodes ?? three,
    faults: everything,
    electionMs: 200,
    majorityTimeoutMs: 15_000,
    steps: undefined,
    stream: Stream.of(1),
    endsAt: 10_000 * nanosPerMs,
    ...changes,
  };
  const waits = awaitingWrites({ nodes: options.nodes, writes: ['write'], timeoutMs: 0 });
  const clients = pipe(repeat({ f: 'write', value: 1 }), onClients, delay(50));
  const ops = simulate(during(pipe(stormSchedule(options), onNemesis, waits), clients), {
    maxOps: Infinity,
    reply: () => ({ afterNanos: 0, outcome: { type: takesWrites ? 'ok' : 'info' } }),
  });
  return invocations(ops).filter(({ process }) => process === 'nemesis');
}

/** By fault, the value of each injection that these calls have not healed. */
function activeAfter(calls: readonly Op[]): ReadonlyMap<string, unknown> {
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
    it('inject each of these faults and no other, and heal all of them', () => {
      for (const seed of [1, 2, 3]) {
        const calls = callsOf({ faults, stream: Stream.of(seed) });
        const injected = faultBands(everything).filter(({ from }) => calls.some(({ f }) => from.includes(f)));
        expect(injected.map(({ name }) => name)).toEqual(faults);
        expect([...activeAfter(calls).keys()]).toEqual([]);
      }
    });

    it.each([[three], [[...three, 'n4', 'n5']]])('each end with only a minority of %j away', (nodes) => {
      const calls = callsOf({ faults, nodes });
      const ends = calls.flatMap(({ f }, index) => (f === 'stop-storm' ? index + 1 : []));
      expect(ends.length).toBeGreaterThan(3);
      for (const end of ends) {
        const [only, ...others] = activeAfter(calls.slice(0, end)).values();
        const away = Array.isArray(only)
          ? only
          : nodes.filter((node) => Object(only)[node].length > nodes.length / 2);
        expect(others).toEqual([]);
        expect(away.length).toBeGreaterThan(0);
        expect(away.length).toBeLessThan(nodes.length / 2);
      }
    });
  },
);

it('leaves a majority that takes no write alone for its whole timeout, even past the time limit', () => {
  const [stop, heal] = callsOf({}, false).slice(-2) as [Op, Op];
  expect(stop.f).toBe('stop-storm');
  expect((heal.time - stop.time) / nanosPerMs).toBeGreaterThanOrEqual(15_000);
});

it('gives clients each pace within six storms', () => {
  const starts = callsOf({ electionMs: 100 }).filter(({ f }) => f === 'start-storm');
  const paces = starts.slice(0, 6).map(({ value }) => Object(value).clients);
  expect(new Set(paces)).toEqual(new Set(['steady', 'bursts', 'idle', 'reads']));
});

it.each([
  [['partition', 'power', 'reset', 'clock'], false, ['partition', 'power', 'reset']],
  [['kill', 'power', 'reset'], true, ['kill']],
  [['power', 'delay'], true, []],
])('of %j, with syncsLater: %s, a storm takes over %j', (faults, syncsLater, taken) => {
  expect(faultsOfStorm(faults, syncsLater)).toEqual(taken);
});

it('cuts the last minority off from other roles too, since only then do the others owe a write', () => {
  const calls = callsOf({ faults: ['partition'], allNodes: [...three, 'app'] });
  const lastCut = calls.findLast(({ f }) => f === 'start-partition');
  expect(Object(lastCut?.value).app).toHaveLength(1);
});

describe("a trial's storms", () => {
  const stormsIn = (calls: readonly Op[]): number => calls.filter(({ f }) => f === 'start-storm').length;
  const trial = { faults: ['partition'], majorityTimeoutMs: 1_000, maxStallMs: 2_000 };

  it('end, with all faults healed, once the store takes no writes', () => {
    const calls = callsOf(trial, false);
    expect([stormsIn(calls), activeAfter(calls).size]).toEqual([1, 0]);
    expect(stormsIn(callsOf({ ...trial, maxStallMs: undefined }, false))).toBeGreaterThan(1);
  });

  it("are a test's storms while it does", () => {
    expect(callsOf(trial)).toEqual(callsOf({ ...trial, maxStallMs: undefined }));
  });
});
