// The explanation of each known violation pattern, for all objects except registers.

import { describe, expect, it } from 'vitest';
import { budget } from '../checker.ts';
import { check } from '../linearizability/check.ts';
import { scripted } from '../linearizability/testing/history-script.fixture.ts';
import type { Model } from '../model.ts';
import { counter } from './counter/counter-model.ts';
import { list } from './list/list-model.ts';
import { fencedLock, mutex } from './lock/lock-model.ts';
import { queue } from './queue/queue-model.ts';
import { set } from './set/set-model.ts';
import { stack } from './stack/stack-model.ts';

/**
 * `1: enqueue 1` is a call that completes before the next one begins. Lines with `invoke` or `ok` are used unchanged.
 */
function script(lines: string): string {
  return lines
    .split('\n')
    .map((line) => line.trim())
    .filter((line) => line !== '')
    .flatMap((line) => {
      const match = /^(\d+): (\w+)(?: (\S+))?(?: -> (\S+))?$/u.exec(line);
      if (match === null) return [line];
      const [, process, f, value, told] = match;
      return [
        `${process} invoke ${f}${value === undefined ? '' : ` ${value}`}`,
        `${process} ok ${f}${told === undefined ? '' : ` ${told}`}`,
      ];
    })
    .join('\n');
}

async function explained(model: Model<unknown>, lines: string): Promise<readonly [string, string]> {
  const result = await check(scripted(script(lines)), model, budget({}));
  expect(result.validity).toBe('invalid');
  const [first] = result.counterexamples ?? [];
  if (first === undefined) throw new Error('no counterexample');
  expect(first.deadEnds.length).toBeGreaterThan(0);
  for (const line of [...first.observed, ...first.because])
    expect(line).not.toMatch(/undefined|NaN|Infinity/u);
  return [first.shape, first.sentence];
}

const cases: readonly (readonly [string, () => Model<unknown>, string, string, string])[] = [
  [
    'queue: a value never enqueued',
    queue,
    '1: enqueue 1\n2: dequeue -> 7\n3: enqueue 7',
    'never-written',
    'value never enqueued: process 2 dequeued 7, but 7 was enqueued only later',
  ],
  [
    'queue: a value twice',
    queue,
    '1: enqueue 1\n2: dequeue -> 1\n1: enqueue 2\n3: dequeue -> 1',
    'taken-twice',
    'value dequeued twice: process 3 dequeued 1, which process 2 had dequeued earlier, though it had been enqueued only once',
  ],
  [
    'queue: out of order',
    queue,
    '1: enqueue 1\n1: enqueue 2\n2: dequeue -> 2\n3: dequeue -> 1',
    'out-of-order',
    'out of order: process 2 dequeued 2 before 1, though 1 had been enqueued first',
  ],
  [
    'queue: empty while something was there',
    queue,
    '1: enqueue 1\n2: dequeue\n3: dequeue -> 1',
    'wrongly-empty',
    'missed value: process 2 found nothing to dequeue and missed the enqueue of 1 that process 1 had completed earlier',
  ],
  [
    'queue: lost',
    queue,
    '1: enqueue 1\n2: dequeue\n1: enqueue 2',
    'wrongly-empty',
    'lost value: process 2 found nothing to dequeue and missed the enqueue of 1 that process 1 had completed earlier',
  ],
  [
    'stack: a value never pushed',
    stack,
    '1: push 1\n2: pop -> 7',
    'never-written',
    'value never pushed: process 2 popped 7, but 7 was never pushed',
  ],
  [
    'stack: a value twice',
    stack,
    '1: push 1\n2: pop -> 1\n3: pop -> 1',
    'taken-twice',
    'value popped twice: process 3 popped 1, which process 2 had popped earlier, though it had been pushed only once',
  ],
  [
    'stack: out of order',
    stack,
    '1: push 1\n1: push 2\n2: pop -> 1\n3: pop -> 2',
    'out-of-order',
    'out of order: process 2 popped 1 before 2, though 2 was on top of it',
  ],
  [
    'stack: empty while something was there',
    stack,
    '1: push 1\n2: pop',
    'wrongly-empty',
    'lost value: process 2 found nothing to pop and missed the push of 1 that process 1 had completed earlier',
  ],
  [
    'set: an element lost',
    set,
    '1: add 1\n1: add 2\n2: read -> [2]',
    'lost-element',
    'lost element: process 2 read [2] and missed the add of 1 that process 1 had completed earlier',
  ],
  [
    'set: an element lost, asked for it',
    set,
    '1: add 1\n2: contains 1 -> false',
    'lost-element',
    'lost element: process 2 did not find 1 and missed the add of 1 that process 1 had completed earlier',
  ],
  [
    'set: an element resurrected',
    set,
    '1: add 1\n1: remove 1\n2: contains 1 -> true',
    'resurrected-element',
    'removed element came back: process 2 found 1, though earlier process 1 had removed 1',
  ],
  [
    'set: reads in no one order',
    set,
    '1 invoke add 1\n2 invoke add 2\n3: read -> [1]\n4: read -> [2]\n1 ok add 1\n2 ok add 2',
    'reads-disagree',
    'reads contradict each other: process 3 read [1] and process 4 read [2], but one has 1 without 2, the other 2 without 1',
  ],
  [
    'set: an element that is late',
    set,
    '1: add 1\n1: add 2\n2: read -> [1]\n2: read -> [1,2]',
    'stale-read',
    'stale read: process 2 read [1] and missed the add of 2 that process 1 had completed earlier',
  ],
  [
    'set: an element that had been read',
    set,
    '1: add 1\n1 invoke add 2\n2: read -> [1,2]\n3: read -> [1]\n1 ok add 2',
    'lost-element',
    'lost element: process 3 read [1] and missed 2, which process 2 had read earlier',
  ],
  [
    'set: an element twice',
    set,
    '1: add 1\n2: read -> [1,1]',
    'appended-twice',
    'duplicated element: process 2 read [1,1], in which 1 appears more than once',
  ],
  [
    'set: a failed add',
    set,
    '1 invoke add 5\n1 fail add 5\n2: read -> [5]',
    'failed-took-effect',
    'failed operation took effect: process 2 read [5], though the add of 5 by process 1 had failed (refused)',
  ],
  [
    'queue: a value that never came, and not only a later one before it',
    queue,
    '1: enqueue 1\n1: enqueue 2\n2: dequeue -> 2\n2: dequeue',
    'lost-element',
    'lost value: process 2 found nothing to dequeue and missed the enqueue of 1 that process 1 had completed earlier',
  ],
  [
    'list: an append that is late',
    list,
    '1: append 1\n1: append 2\n2: read -> [1]\n2: read -> [1,2]',
    'stale-read',
    'stale read: process 2 read [1] and missed the append of 2 that process 1 had completed earlier',
  ],
  [
    'list: out of order',
    list,
    '1: append 1\n1: append 2\n2: read -> [2,1]',
    'out-of-order',
    'out of order: process 2 read [2,1] with 2 before 1, though 1 had been appended first',
  ],
  [
    'counter: a value that cannot be',
    counter,
    '1: add 1\n2 invoke add 2\n3: read -> 9\n2 ok add 2',
    'impossible-count',
    'impossible count: process 3 read 9, though the count before was between 1 and 3',
  ],
  [
    'mutex: two holders',
    mutex,
    '1: acquire\n2: acquire',
    'two-holders',
    'two holders of one lock: process 2 acquired the lock, though process 1 had acquired it earlier and no release had begun since',
  ],
  [
    'mutex: released by another',
    mutex,
    '1: acquire "a"\n2: release "b"',
    'released-by-another',
    'lock released by a non-holder: process 2 released the lock as "b", though process 1 had acquired it earlier',
  ],
  [
    'mutex: released though free',
    mutex,
    '1: acquire\n1: release\n2: release',
    'released-by-another',
    'free lock released: process 2 released the lock, though nothing had acquired it since its last release',
  ],
  [
    'fenced lock: the token went back',
    fencedLock,
    '1: acquire -> 4\n1: release\n2: acquire -> 3',
    'token-went-back',
    'fencing token went backward: process 2 acquired the lock and got 3, though earlier process 1 had received 4',
  ],
  [
    'list: reads that contradict each other',
    list,
    '1 invoke append 1\n2 invoke append 2\n3: read -> [1,2]\n4: read -> [2,1]\n1 ok append 1\n2 ok append 2',
    'reads-disagree',
    'reads contradict each other: process 3 read [1,2] and process 4 read [2,1], but neither list is a prefix of the other',
  ],
  [
    'list: a lost append',
    list,
    '1: append 1\n1: append 2\n3: read -> [2]',
    'lost-append',
    'lost append: process 3 read [2] and missed the append of 1 that process 1 had completed earlier',
  ],
  [
    'list: reads going backwards',
    list,
    '1 invoke append 1\n3: read -> [1]\n4: read -> []\n1 ok append 1',
    'lost-append',
    'lost append: process 4 read [] and missed 1, which process 3 had read earlier',
  ],
  [
    'list: an append that took effect twice',
    list,
    '1 invoke append 1\n2: append 2\n3: read -> [1,2,1]',
    'appended-twice',
    'append took effect twice: process 3 read [1,2,1] with 1 in it twice, though it had been appended only once',
  ],
  [
    'list: a value never appended',
    list,
    '1: append 1\n3: read -> [1,9]',
    'never-written',
    'value never appended: process 3 read [1,9], but 9 was never appended',
  ],
];

describe('the explanation of a violation', () => {
  it.each(cases)('%s', async (_, model, lines, shape, sentence) => {
    expect(await explained(model(), lines)).toEqual([shape, sentence]);
  });
});
