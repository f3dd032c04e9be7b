// The end of the kv workload: every key is read once more, and every watcher must catch up with a last write.

import type { Call, Op, Process } from '../../checkers/history/operation.ts';
import { replyOf } from '../../checkers/objects/kv/reading/read-reply.ts';
import { exhausted, type OpGenerator, pending, type Thread } from '../../harness/generator/generator.ts';
import { type LiveWatch, liveMarkerName, liveWatchStep } from './live-watch.ts';
import {
  highest,
  isWatcher,
  type KvPlan,
  lanes,
  nothingObserved,
  type Observed,
  observe,
  recorded,
} from './observed.ts';
import { groupOf, keysOf } from './traffic.ts';

const retryNanos = 0.1e9;
/** A client gives up after this many failures in a row: followers of some stores refuse all calls. */
const maxFailures = 20;
const markerName = 'last-';
/** Above the values and watch IDs of the main phase. */
const firstNumber = 1e9;

interface State {
  readonly observed: Observed;
  readonly keyCalls: number;
  /** The number of final calls so far. */
  readonly count: number;
  /** The index of the next read that was never tried, and the reads that failed. */
  readonly nextRead: number;
  readonly retries: readonly Call[];
  /** By lane: the revision of its last write, or 0 if the store returned none. */
  readonly markers: { readonly [lane: string]: bigint };
  readonly liveWatches: ReadonlyMap<Thread, LiveWatch>;
  readonly failures: ReadonlyMap<Thread, { readonly count: number; readonly retryAt: number }>;
}

/** Needs the events of the earlier phases. */
export function finalKvCalls(plan: KvPlan): OpGenerator {
  const start = {
    keyCalls: 0,
    count: 0,
    nextRead: 0,
    retries: [],
    markers: {},
    liveWatches: new Map(),
    failures: new Map(),
  };
  return callsFrom({ observed: nothingObserved, ...start }, plan);
}

function callsFrom(state: State, plan: KvPlan): OpGenerator {
  const self: OpGenerator = {
    next({ free, threads, time, processOf }) {
      const steps = free.flatMap((thread) => {
        const { count = 0, retryAt = 0 } = state.failures.get(thread) ?? {};
        const step = count >= maxFailures ? undefined : stepOf(state, plan, thread, processOf(thread));
        return step === undefined ? [] : [{ ...step, thread, time: Math.max(time, retryAt) }];
      });
      const [first] = steps.sort((a, b) => a.time - b.time);
      if (first === undefined) return free.length === threads.length ? exhausted : pending(self, Infinity);
      const { after, ...op } = first;
      return { kind: 'op', op, rest: callsFrom({ ...after, count: state.count + 1 }, plan) };
    },
    update: ({ threadOf }, event) => callsFrom(afterEvent(state, event, threadOf(event.process)), plan),
  };
  return self;
}

function stepOf(
  state: State,
  plan: KvPlan,
  thread: Thread,
  process: Process,
): { call: Call; after: State } | undefined {
  const [retry, ...retries] = state.retries;
  if (retry !== undefined) return { call: retry, after: { ...state, retries } };
  const read = readAt(state.nextRead, state.keyCalls, plan);
  if (read !== undefined) return { call: read, after: { ...state, nextRead: state.nextRead + 1 } };
  if (!plan.calls.includes('watch')) return undefined;
  const live = state.liveWatches.get(thread);
  const call = live === undefined ? catchUpCall(state, plan, thread, process) : undefined;
  if (call !== undefined) return { call, after: state };
  if (!isWatcher(plan, Number(thread))) return undefined;
  const step = liveWatchStep(live, state.observed.watches.get(process), plan, firstNumber + state.count);
  return (
    step && {
      call: step.call,
      after: { ...state, liveWatches: new Map(state.liveWatches).set(thread, step.live) },
    }
  );
}

function readAt(index: number, keyCalls: number, plan: KvPlan): Call | undefined {
  const readsOf = (group: number): Call[] =>
    lanes.flatMap((lane) => [
      ...(plan.calls.includes('list') ? [{ f: 'list', key: `${lane}${group}/` }] : []),
      ...(plan.calls.includes('get') ? keysOf(lane, group).map((key) => ({ f: 'get', key })) : []),
    ]);
  const perGroup = readsOf(0).length;
  const group = Math.floor(index / perGroup);
  return group <= groupOf(keyCalls, plan) ? readsOf(group)[index % perGroup] : undefined;
}

function catchUpCall(
  { observed, markers, count }: State,
  plan: KvPlan,
  thread: Thread,
  process: Process,
): Call | undefined {
  const id = firstNumber + count;
  const unmarked = lanes.find((lane) => markers[lane] === undefined);
  if (unmarked !== undefined) return { f: plan.write, key: `${unmarked}${markerName}${count}`, value: id };
  if (!isWatcher(plan, Number(thread))) return undefined;
  const open = observed.watches.get(process);
  const key = open?.lane ?? lanes[0];
  const marker = markers[key] ?? 0n;
  if (marker === 0n || (open?.reached ?? 0n) >= marker) return undefined;
  // A watch that began at an unknown or a later revision may never see the marker.
  const willSeeIt = open !== undefined && (open.reached > 0n || (open.from ?? Infinity) <= marker);
  return willSeeIt
    ? { f: 'poll', key, value: open.id }
    : { f: 'watch', key, value: { id, from: recorded(marker) } };
}

function afterEvent(state: State, event: Op, thread: Thread): State {
  const { f, type, key = '', value, time } = event;
  const isWatching = f === 'watch' || f === 'poll';
  const next = { ...state, observed: observe(state.observed, event) };
  if (state.count === 0)
    return { ...next, keyCalls: state.keyCalls + Number(type === 'invoke' && !isWatching) };
  if (type === 'invoke') return next;
  const isOk = type === 'ok';
  const count = isOk ? 0 : (state.failures.get(thread)?.count ?? 0) + 1;
  const failures = new Map(state.failures).set(thread, {
    count,
    retryAt: isOk && !isWatching ? 0 : time + retryNanos,
  });
  if (f === 'get' || f === 'list')
    return { ...next, failures, retries: isOk ? state.retries : [...state.retries, { f, key }] };
  if (!isOk || isWatching) return { ...next, failures };
  const written = replyOf(f, value).revision;
  const live = key.includes(liveMarkerName) ? state.liveWatches.get(thread) : undefined;
  if (live !== undefined)
    return {
      ...next,
      failures,
      liveWatches: new Map(state.liveWatches).set(thread, { ...live, marker: highest(0n, written) }),
    };
  const lane = key.slice(0, key.indexOf(markerName));
  const revision = highest(state.markers[lane] ?? 0n, written);
  return { ...next, failures, markers: { ...state.markers, [lane]: revision } };
}
