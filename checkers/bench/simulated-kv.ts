// Generates histories of a correct key-value store with revisions, of which one client watches all keys.

import { History, type NewOp } from '../history/history.ts';
import type { Json } from '../json.ts';
import type { WatchEvent } from '../objects/kv/kv-calls.ts';

const clients = 10;
const keysAtATime = 6;
const operationsPerKey = 200;

/** The calls of each round overlap. The kinds of calls follow a fixed pattern. */
export function simulatedKv(operations: number): History {
  const ops: NewOp[] = [];
  const state = new Map<string, { value: number; version: number }>();
  let events: WatchEvent[] = [];
  let revision = 1;
  const execute = (
    n: number,
    key: string,
    prefix: string,
  ): { f: string; key: string; value?: Json; result: Json } => {
    if (n % clients === 0) {
      const result = { responses: [{ events }] } as unknown as Json;
      events = [];
      return n === 0 ? { f: 'watch', key: '', value: { from: 1 }, result } : { f: 'poll', key: '', result };
    }
    if (n % 53 === 0) {
      const keys = Array.from({ length: keysAtATime }, (_, i) => `${prefix}${i}`).filter((each) =>
        state.has(each),
      );
      return {
        f: 'list',
        key: prefix,
        result: { revision, entries: keys.map((each) => ({ key: each, ...state.get(each) })) },
      };
    }
    if (n % 7 < 3) return { f: 'get', key, result: { ...state.get(key), revision } };
    if (n % 7 === 3) {
      const deleted = state.delete(key);
      if (deleted) events.push({ key, revision: ++revision });
      return { f: 'delete', key, result: { deleted, revision } };
    }
    state.set(key, { value: n, version: ++revision });
    events.push({ key, value: n, revision });
    return { f: 'put', key, value: n, result: { revision } };
  };
  for (let first = 0; first < operations; first += clients) {
    const prefix = `${Math.floor(first / (keysAtATime * operationsPerKey))}/`;
    const round = Array.from({ length: clients }, (_, i) =>
      execute(first + i, `${prefix}${(first + i * i) % keysAtATime}`, prefix),
    );
    for (const [process, { result: _, ...call }] of round.entries())
      ops.push({ ...call, type: 'invoke', process, time: first });
    for (const [process, { f, key, result }] of round.entries())
      ops.push({ f, key, value: result, type: 'ok', process, time: first + 1 });
  }
  return History.of(ops);
}
