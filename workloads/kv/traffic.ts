// The calls of the kv workload while faults are injected. Watchers have clients of their own, so that a watch outlives a partition in which
// writes time out.

import type { Call } from '../../checkers/history/operation.ts';
import type { Random } from '../../harness/core/random.ts';
import { type OpGenerator, pending, type Thread } from '../../harness/generator/generator.ts';
import {
  highest,
  isWatcher,
  type KvPlan,
  lanes,
  nothingObserved,
  type Observed,
  type OpenWatch,
  observe,
  recorded,
  watcherCount,
} from './observed.ts';

const keysPerLane = 3;

const weights: Readonly<Record<string, number>> = {
  get: 8,
  put: 8,
  create: 3,
  update: 4,
  delete: 5,
  batch: 1,
  list: 3,
  compact: 0.5,
};

const pollNanos = 0.1e9;
const maxStallNanos = 5e9;
/** The share of a watcher's turns in which it opens a new watch. */
const reopenShare = 0.3;
/** Some watches stay open long enough to outlive a fault, the longer the more watchers there are to open others meanwhile. */
const longWatchShare = 0.06;
const maxLongWatchNanosPerWatcher = 3e9;
const stallShare = 0.02;
/** A watch on a future revision starts up to this far ahead, each order of magnitude equally often, so that some still wait after a fault. */
const maxRevisionsAhead = 10_000;

interface State {
  readonly observed: Observed;
  /** The number of calls so far, and of those that were not about watches. */
  readonly count: number;
  readonly keyCalls: number;
  /** When each watcher acts next. */
  readonly dueAt: ReadonlyMap<Thread, number>;
}

export function kvTraffic(plan: KvPlan): OpGenerator {
  return trafficFrom({ observed: nothingObserved, count: 0, keyCalls: 0, dueAt: new Map() }, plan);
}

function trafficFrom(state: State, plan: KvPlan): OpGenerator {
  const self: OpGenerator = {
    next({ free, time, processOf }) {
      const dueAt = (thread: Thread): number => state.dueAt.get(thread) ?? 0;
      const isAlone = plan.concurrency === 1;
      const thread = free.find((each) => isAlone || dueAt(each) <= time);
      if (thread === undefined) return pending(self, Math.min(...free.map(dueAt)));
      const random = plan.stream.fork(state.count).source();
      const counted = { ...state, count: state.count + 1 };
      const watches =
        isWatcher(plan, Number(thread)) && dueAt(thread) <= time && !(isAlone && state.count % 2 === 0);
      if (!watches) {
        const rest = trafficFrom({ ...counted, keyCalls: state.keyCalls + 1 }, plan);
        return { kind: 'op', op: { time, thread, call: keyCall(state, plan, random) }, rest };
      }
      const open = state.observed.watches.get(processOf(thread));
      const isKept = open !== undefined && (time < keptUntil(open, plan) || random.next() >= reopenShare);
      const call = isKept ? { f: 'poll', key: open.lane, value: open.id } : watchCall(state, plan, random);
      const pause = random.next() < stallShare ? random.next() * maxStallNanos : pollNanos;
      const rest = trafficFrom({ ...counted, dueAt: new Map(state.dueAt).set(thread, time + pause) }, plan);
      return { kind: 'op', op: { time, thread, call }, rest };
    },
    update(_, event) {
      const observed = observe(state.observed, event);
      return observed === state.observed ? self : trafficFrom({ ...state, observed }, plan);
    },
  };
  return self;
}

function keptUntil({ id, openedAt }: OpenWatch, plan: KvPlan): number {
  const random = plan.stream.fork('watch').fork(id).source();
  const isLong = random.next() < longWatchShare;
  return isLong ? openedAt + random.next() * maxLongWatchNanosPerWatcher * watcherCount(plan) : 0;
}

/** The keys that are in use after this many calls. They are replaced together. */
export function groupOf(keyCalls: number, { opsPerKey }: KvPlan): number {
  return Math.floor(keyCalls / (opsPerKey * keysPerLane * lanes.length));
}

export function keysOf(lane: string, group: number): readonly string[] {
  return Array.from({ length: keysPerLane }, (_, i) => `${lane}${group}/${i}`);
}

/** Every written value is unique. */
function keyCall({ observed, count, keyCalls }: State, plan: KvPlan, random: Random): Call {
  const lane = oneOf(lanes, random);
  const group = groupOf(keyCalls, plan);
  const prefix = `${lane}${group}/`;
  const key = oneOf(keysOf(lane, group), random);
  const value = count + 1;
  const f = weighted(plan.calls, random);
  // Without `put`, a key can be written only once unless it is deleted, so half of the keys are new.
  const write = {
    f: plan.write,
    key: plan.write === 'put' || value % 2 === 0 ? key : `${prefix}new-${value}`,
    value,
  };
  if (f === 'get' || f === 'delete') return { f, key };
  if (f === 'list') return { f, key: prefix };
  if (f === 'batch') return { f, key: prefix, value: { x: value, y: value } };
  if (f === 'compact') {
    // A compaction at a delete is the edge case: its event must survive, though its key is gone.
    const revision = oneOf(
      [observed.revision, observed.deletedAt, observed.revision - BigInt(random.integer(20))],
      random,
    );
    return revision > observed.compacted ? { f, value: recorded(revision) } : write;
  }
  if (f === 'update') {
    const known = observed.versions.filter(([each]) => each === key).map(([, version]) => version);
    // Some updates are certain to be out of date.
    const ifVersion = random.next() < 0.75 ? known.at(-1) : known.at(0);
    return ifVersion === undefined ? write : { f, key, value: { value, ifVersion } };
  }
  return f === plan.write ? write : { f, key, value };
}

function watchCall({ observed, count }: State, { skipCalls = [] }: KvPlan, random: Random): Call {
  const { revision, compacted, delivered } = observed;
  const key = oneOf(lanes, random);
  const starts = [
    undefined,
    // Where a watch on any node left off.
    (delivered[key] ?? 0n) + 1n,
    compacted + BigInt(Math.floor(random.next() * Math.max(0, Number(revision - compacted)))),
    compacted,
    compacted - BigInt(1 + random.integer(5)),
    revision + BigInt(Math.floor(maxRevisionsAhead ** random.next())),
  ];
  const from = oneOf(starts, random);
  const options = {
    ...(from !== undefined && { from: recorded(highest(1n, from)) }),
    ...(random.next() < 0.25 && !skipCalls.includes('progress') && { progress: true }),
  };
  return { f: 'watch', key, value: { id: count, ...options } };
}

function oneOf<T>(choices: readonly T[], random: Random): T {
  return choices[random.integer(choices.length)] as T;
}

function weighted(calls: readonly string[], random: Random): string {
  let rest = random.next() * calls.reduce((sum, f) => sum + (weights[f] ?? 0), 0);
  return calls.find((f) => (rest -= weights[f] ?? 0) < 0) ?? 'get';
}
