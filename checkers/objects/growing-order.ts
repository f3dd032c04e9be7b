// Lists and sets that only grow: their reads show the order in which the values were put in. The order is derived from
// the reads and verified. If it is not legal, because of crashed calls or a violation, the general search decides.

import type { Json } from '../json.ts';
import type { Algorithm } from '../linearizability/algorithm.ts';
import { findOrderError } from '../linearizability/verify.ts';
import { registerKey } from './register/register-model.ts';
import { elementsRead } from './set/elements-read.ts';
import { KeyedRows } from './unique-values.ts';

/** `put`: the name of the call that puts in a value. */
export function growingOrder(name: string, put: string): Algorithm {
  return {
    name,
    applies: (subhistory) => subhistory.operations().every(({ call: { f } }) => f === 'read' || f === put),
    decide(subhistory) {
      const operations = subhistory.operations();
      /** Equal values of a history are the same object, so equal reads are read once. */
      const reads = new Set<readonly Json[]>();
      for (const { call, result } of operations)
        if (call.f === 'read') reads.add(elementsRead(result?.value) ?? []);
      const { places, count } = placesIn([...reads], put === 'append');
      const rows = new KeyedRows();
      for (const [row, { call, result }] of operations.entries()) {
        const place = call.f === put ? places.get(registerKey(call.value))?.shift() : undefined;
        if (place !== undefined) rows.add(row, 2 * place);
        // Values that no read has come after all reads.
        else if (result !== undefined)
          rows.add(row, 2 * (call.f === put ? count + 1 : (elementsRead(result.value) ?? []).length) + 1);
      }
      const order = rows.sorted();
      return findOrderError(subhistory, order) === undefined
        ? { validity: 'valid', order, configurations: 0 }
        : { validity: 'unknown', cause: 'limit', bytes: 0, configurations: 0 };
    },
  };
}

/**
 * Numbers the values, beginning with the smallest read. A list shows their order. Those that a read of a set shows first share a
 * number, and so stay in the order of their invocations.
 */
function placesIn(reads: readonly (readonly Json[])[], isList: boolean) {
  const sorted = [...reads].sort((a, b) => a.length - b.length);
  const places = new Map<string | number, number[]>();
  let count = 0;
  // The longest read of a list has all of its values, also repeated ones.
  for (const read of isList ? sorted.slice(-1) : sorted) {
    for (const value of read) {
      const key = registerKey(value);
      const known = places.get(key);
      if (known === undefined) places.set(key, [(count = isList ? count + 1 : read.length)]);
      else if (isList) known.push(++count);
    }
  }
  return { places, count };
}
