// Lists and sets that only grow: their reads show the order in which the values were put in. If each value is put in once, every
// legal order agrees with the one that is derived here, except among concurrent calls that no read separates. So if that order is
// illegal, all are. Other histories are left to the general search in that case.

import type { Operation } from '../../history/operation.ts';
import type { Json } from '../../json.ts';
import type { Algorithm } from '../../linearizability/algorithm.ts';
import { directAlgorithm, type FoundOrder, type Poll } from '../../linearizability/direct-algorithm.ts';
import type { Subhistory } from '../../linearizability/subhistory.ts';
import { findOrderError } from '../../linearizability/verify.ts';
import { ElementMap } from '../set/element-map.ts';
import { KeyedRows } from '../unique-values.ts';
import { isEmpty } from '../unsupported-input.ts';
import { agree, type Put, putsEachValueOnce, valuesRead } from './calls.ts';

export function growingOrder(name: string, put: Put): Algorithm {
  return directAlgorithm({
    name,
    applies: (subhistory) => subhistory.operations().every(({ call: { f } }) => f === 'read' || f === put),
    orderAt(subhistory, end, poll) {
      const operations = subhistory.operations();
      if (isEmpty(subhistory.model.type?.initial) && putsEachValueOnce(operations, put))
        return onlyOrder(operations, put, end, poll);
      return verifiedOrder(subhistory, put, end, poll);
    },
  });
}

function verifiedOrder<State>(subhistory: Subhistory<State>, put: Put, end: number, poll: Poll): FoundOrder {
  const operations = subhistory.operations();
  const places = placesIn(readsUntil(operations, end), put, poll);
  const order = orderOf(operations, places, end);
  return findOrderError(subhistory, order) === undefined ? order : 'unclear';
}

function onlyOrder(operations: readonly Operation[], put: Put, end: number, poll: Poll): FoundOrder {
  const reads = readsUntil(operations, end);
  for (const [i, read] of reads.entries()) {
    const smaller = reads[i - 1] ?? read;
    poll();
    if (!agree(smaller, read, put)) return Math.max(smaller.completedAt, read.completedAt);
  }
  const places = placesIn(reads, put, poll);
  const order = orderOf(operations, places, end);
  const unexplained = places.values.find((left) => left.length > 0);
  if (unexplained !== undefined)
    return firstEnd(reads.filter((read) => valuesRead(read).length >= unexplained[0]!));
  let latest = -1;
  for (const [position, row] of order.entries()) {
    const { invokedAt, completedAt } = operations[row]!;
    if (completedAt < latest) {
      const before = Array.from(order.subarray(0, position), (earlier) => operations[earlier]!);
      return firstEnd(before.filter((one) => one.call.f === 'read' && one.invokedAt > completedAt));
    }
    latest = Math.max(latest, invokedAt);
  }
  return order;
}

/** Undefined if there are no reads. */
function firstEnd(reads: readonly Operation[]): number | undefined {
  return reads.reduce<number | undefined>(
    (end, read) => Math.min(end ?? Infinity, read.completedAt),
    undefined,
  );
}

/** The smallest first. */
function readsUntil(operations: readonly Operation[], end: number): Operation[] {
  return operations
    .filter(({ call, completedAt }) => call.f === 'read' && completedAt <= end)
    .sort((a, b) => valuesRead(a).length - valuesRead(b).length);
}

/** By value, the size that the object had once the value was in it. A list may have a value several times. */
type Places = ElementMap<number[]>;

/** A list shows the order of its values. Those that a read of a set shows first share a place, and so stay in the order of their invocations. */
function placesIn(reads: readonly Operation[], put: Put, poll: Poll): Places {
  const places: Places = new ElementMap();
  const isList = put === 'append';
  // Equal results of a history are the same object. The longest read of a list has all of its values.
  const results = new Set<readonly Json[]>((isList ? reads.slice(-1) : reads).map(valuesRead));
  for (const values of results) {
    for (let i = 0; i < values.length; i++) {
      poll();
      const known = places.get(values[i]);
      if (known === undefined) places.add(values[i], [isList ? i + 1 : values.length]);
      else if (isList) known.push(i + 1);
    }
  }
  return places;
}

/** Takes the places that calls fill out of `places`. */
function orderOf(operations: readonly Operation[], places: Places, end: number): Int32Array {
  const rows = new KeyedRows();
  const unread: number[] = [];
  for (let row = 0; row < operations.length; row++) {
    const operation = operations[row]!;
    const { call, invokedAt, completedAt } = operation;
    if (invokedAt > end) break;
    const place = call.f === 'read' ? undefined : places.get(call.value)?.shift();
    if (place !== undefined) rows.add(row, 2 * place);
    else if (completedAt > end) continue;
    else if (call.f === 'read') rows.add(row, 2 * valuesRead(operation).length + 1);
    else unread.push(row);
  }
  // Values that no read has come after all reads.
  return Int32Array.from([...rows.sorted(), ...unread]);
}
