// Finds a legal order for a queue with unique values, exactly when there is one.
//
// One value must come before another if its enqueue or its dequeue completed before the other's began. A legal order exists
// exactly if no two values must each come before the other, and each dequeue that found the queue empty contains an instant at
// which no value is certainly in it (Abdulla et al., "Efficient linearizability monitoring", 2025; Henzinger, Sezgin and
// Vafeiadis, "Aspect-oriented linearizability proofs", 2013).
//
// The values are placed one at a time. Of the remaining ones, let `first` be the value whose enqueue completed first, and `next`
// the one whose dequeue did. One of the two can follow: `first`, unless `next` was dequeued before that, and otherwise `next`,
// unless it was enqueued after `first`, which violates the rule. Each enqueue and dequeue takes effect as early as the values
// before it allow.
//
// Each crashed dequeue may have taken a value that no other one returned. If any assignment leads to an order, so does the one
// that gives the first of these values to the first crashed dequeue, and so on.

import type { Algorithm } from '../../linearizability/algorithm.ts';
import { NONE } from '../../linearizability/subhistory.ts';
import { KeyedRows, takenBy, uniqueValuesAlgorithm } from '../unique-values.ts';

export const uniqueQueue: Algorithm = uniqueValuesAlgorithm('unique-queue', 'enqueue', (contents, poll) => {
  const empty = contents.empty.toSorted((x, y) => x.end - y.end);
  const crashed = contents.crashed.values();
  const byEnqueue = contents.stays
    .toSorted((x, y) => x.l - y.l)
    .map((stay) => {
      const dequeue = stay.take === NONE ? crashed.next().value : undefined;
      return dequeue === undefined ? stay : takenBy(stay, dequeue);
    });
  const byDequeue = byEnqueue.toSorted((x, y) => x.b - y.b);
  const placed = new Set<number | undefined>();
  const order = new KeyedRows();
  let [enqueuedAt, dequeuedAt] = [0, 0];
  for (let [i, j, k] = [0, 0, 0]; ;) {
    poll();
    while (placed.has(byEnqueue[i]?.put)) i++;
    while (placed.has(byDequeue[j]?.put)) j++;
    const [first, next] = [byEnqueue[i], byDequeue[j]];
    // The queue can be empty once the values so far are out, and before another one is certainly in.
    for (let one = empty[k]; one !== undefined; one = empty[++k]) {
      const at = Math.max(dequeuedAt, one.start);
      if (at >= Math.min(one.end, first?.l ?? Infinity)) break;
      order.add(one.row, at);
      [enqueuedAt, dequeuedAt] = [at, at];
    }
    if (first === undefined || next === undefined) return k === empty.length ? order.sorted() : empty[k]?.end;
    const stay = first.r <= next.b ? first : next;
    if (stay.a > first.l) return stay.b;
    placed.add(stay.put);
    enqueuedAt = Math.max(enqueuedAt, stay.a);
    dequeuedAt = Math.max(dequeuedAt, stay.r);
    order.add(stay.put, enqueuedAt);
    if (stay.take !== NONE) order.add(stay.take, dequeuedAt);
  }
});
