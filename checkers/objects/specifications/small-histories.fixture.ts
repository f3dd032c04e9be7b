// Generates small concurrent histories from a correct object, and mutates them.

import { History, type NewOp } from '../../history/history.ts';
import type { Call } from '../../history/operation.ts';
import type { Json } from '../../json.ts';

/** Returns an integer from 0 up to, but not including, `bound`. */
export type Random = (bound: number) => number;

export interface Recorded {
  readonly process: number;
  readonly call: Call;
  readonly outcome: 'ok' | 'fail' | 'info';
  readonly result: Json | undefined;
  /** Distinct among all operations of a history. */
  readonly start: number;
  readonly end: number;
}

export const rejected = Symbol('rejected');

/** A correct sequential object, with the calls that a workload would make. */
export interface Store {
  nextCall(): Call;
  apply(call: Call): Json | undefined | typeof rejected;
  /** Made one after another before and after the concurrent calls. */
  readonly firstCalls?: readonly Call[];
  readonly finalCalls?: readonly Call[];
}

const clients = 3;

/** About one call in six times out, and may take effect afterwards. One in twelve fails. */
export function generate(store: Store, count: number, random: Random): Recorded[] {
  const free = Array.from({ length: clients }, (_, process) => ({ process, from: 0 }));
  const calls = Array.from({ length: count }, (_, n) => {
    const client = free[random(clients)] as (typeof free)[number];
    const start = client.from + 1 + random(12) + n / 100;
    const length = 1 + random(20);
    const luck = random(12);
    const outcome = luck < 2 ? 'info' : luck < 3 ? 'fail' : 'ok';
    const takesEffect = outcome === 'ok' || (outcome === 'info' && random(3) > 0);
    const at = start + (random(100) / 100) * length * (outcome === 'info' ? 3 : 1);
    const planned = {
      process: client.process,
      start,
      end: start + length + 0.005,
      outcome,
      at,
      takesEffect,
    } as const;
    client.from = Math.ceil(planned.end);
    if (outcome === 'info') client.process += clients;
    return planned;
  });
  const inSequence = (all: readonly Call[] = [], process: number, from: number): Recorded[] =>
    all.map((call, n) =>
      complete(store, { process, call, outcome: 'ok', start: from + 2 * n, end: from + 2 * n + 1 }),
    );
  const first = inSequence(store.firstCalls, 100, -100);
  const concurrent = calls
    .sort((a, b) => a.at - b.at)
    .map(({ process, start, end, outcome, takesEffect }) => {
      const operation = { process, start, end, outcome, call: store.nextCall() };
      return takesEffect ? complete(store, operation) : { ...operation, result: undefined };
    });
  return [...first, ...concurrent, ...inSequence(store.finalCalls, 101, 1000)];
}

function complete(store: Store, operation: Omit<Recorded, 'result'>): Recorded {
  const result = store.apply(operation.call);
  if (operation.outcome !== 'ok') return { ...operation, result: undefined };
  return result === rejected
    ? { ...operation, outcome: 'fail', result: undefined }
    : { ...operation, result };
}

/** Changes, drops, swaps or moves one thing. */
export function mutate(all: readonly Recorded[], random: Random): Recorded[] {
  const at = random(all.length);
  const one = all[at] as Recorded;
  const peers = all.filter(
    (each) => each !== one && each.call.f === one.call.f && each.outcome === one.outcome,
  );
  const other = peers[random(peers.length)] ?? one;
  const replaced = (changes: Partial<Recorded>): Recorded[] => all.with(at, { ...one, ...changes });
  switch (random(8)) {
    case 0:
      return all.filter((each) => each !== one);
    case 1:
      // A new process, because none continues after an unknown outcome.
      return replaced({ outcome: random(2) === 0 ? 'fail' : 'info', result: undefined, process: 200 });
    case 2: {
      const start = [-50, 2000, random(60)][random(3)] as number;
      return replaced({ process: 200, start: start + 0.001, end: start + random(10) + 0.002 });
    }
    case 3:
      return replaced({ result: other.result });
    case 4:
      return replaced({ result: other.result }).map((each) =>
        each === other ? { ...each, result: one.result } : each,
      );
    case 5:
      return one.call.value === undefined
        ? replaced({ result: changed(one.result, random) })
        : replaced({ call: { ...one.call, value: changed(one.call.value, random) ?? null } });
    default:
      return replaced({ result: changed(one.result, random) });
  }
}

/** A value of the same form. */
function changed(value: Json | undefined, random: Random): Json | undefined {
  if (typeof value === 'number') return random(2) === 0 ? value + 1 : value - 1;
  if (typeof value !== 'object' || value === null) return value;
  if (!Array.isArray(value)) {
    const members = Object.entries(value);
    const [name = '', member] = members[random(members.length)] ?? [];
    return { ...Object.fromEntries(members), [name]: changed(member, random) };
  }
  const items = value as readonly Json[];
  const at = random(items.length);
  const item = items[at];
  if (item === undefined) return value;
  const changedItem = Array.isArray(item)
    ? (item as readonly Json[]).with(at % 2, Number(item[at % 2]) + 1)
    : (changed(item, random) ?? null);
  return [
    items.toSpliced(at, 1),
    items.toSpliced(at, 0, item),
    items.toReversed(),
    items.with(at, changedItem),
  ][random(4)];
}

export function historyOf(all: readonly Recorded[]): History {
  const events = all.flatMap(({ process, call, outcome, result, start, end }) => [
    { at: start, op: { type: 'invoke', process, ...call } },
    { at: end, op: { type: outcome, process, f: call.f, ...(result !== undefined && { value: result }) } },
  ]);
  return History.of(events.sort((a, b) => a.at - b.at).map(({ op }, time) => ({ ...op, time }) as NewOp));
}
