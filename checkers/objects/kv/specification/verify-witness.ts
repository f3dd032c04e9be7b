// Replays a witness on the specification and against real time, and checks each watch against the resulting log.

import type { Entry, KvCall, KvHistory, Point, Witness } from './kv-history.ts';
import { KvStore } from './kv-store.ts';
import { verifyWatch } from './verify-watch.ts';

/** A list that has read some of its keys. */
interface OpenList {
  readonly entries: ReadonlyMap<string, Entry>;
  readonly read: Set<string>;
}

/** Why the witness does not show that the history is valid; undefined if it does. `allow`: the guarantees that are waived. */
export function verifyKvWitness(
  { dialect, calls, watches }: KvHistory,
  witness: Witness,
  allow: readonly string[] = [],
  onPoint?: () => void,
): string | undefined {
  const prefixes = new Set(watches.map(({ prefix }) => prefix));
  for (const { f, key } of calls) if (f === 'list') prefixes.add(key);
  const store = new KvStore(dialect, prefixes, allow.includes('unchanged'));
  const isDone = new Uint8Array(calls.length);
  const lists = new Map<KvCall, OpenList>();
  let now = -1;
  for (const point of witness) {
    onPoint?.();
    const call = calls[point.call];
    if (call === undefined) return `there is no call ${point.call}`;
    if (isDone[point.call] === 1) return `operation ${call.id} takes effect twice`;
    now = Math.max(now, call.invokedAt);
    if (now > call.completedAt) return `operation ${call.id} takes effect after its completion`;
    const error = replay(store, call, point, now, lists);
    if (error !== undefined) return `operation ${call.id} is illegal, because ${error}`;
    if (point.key === undefined) isDone[point.call] = 1;
  }
  const missing = calls.find(({ outcome }, i) => outcome !== 'unknown' && isDone[i] !== 1);
  if (missing !== undefined) return `operation ${missing.id} never takes effect`;
  for (const watch of watches) {
    const error = verifyWatch(watch, store.log(watch.prefix), allow);
    if (error !== undefined) return `the watch of operation ${watch.id} is illegal, because ${error}`;
  }
  return undefined;
}

function replay(
  store: KvStore,
  call: KvCall,
  point: Point,
  now: number,
  lists: Map<KvCall, OpenList>,
): string | undefined {
  const { key } = point;
  if (key !== undefined) {
    if (call.f !== 'list' || call.isAtomic === true) return 'it must happen at one point';
    const list = lists.get(call) ?? {
      entries: new Map(call.entries?.map((entry) => [entry.key, entry])),
      read: new Set(),
    };
    lists.set(call, list);
    list.read.add(key);
    return store.get(call, key, list.entries.get(key));
  }
  if (call.f === 'get') return store.get(call, call.key, call.entries?.[0]);
  if (call.f !== 'list')
    return call.outcome === 'rejected' ? store.reject(call) : store.write(call, point, now);
  if (call.isAtomic === true) return store.list(call);
  const readBefore = lists.get(call)?.read;
  lists.delete(call);
  return store.list(call, readBefore);
}
