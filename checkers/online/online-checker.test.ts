import { afterEach, expect, it, vi } from 'vitest';
import { History } from '../history/history.ts';
import type { Op } from '../history/operation.ts';
import { counter } from '../objects/counter/counter-model.ts';
import { casRegister } from '../objects/register/cas-register-model.ts';
import { set } from '../objects/set/set-model.ts';
import { OnlineChecker } from './online-checker.ts';

afterEach(() => vi.restoreAllMocks());

/** One client makes a call each second, whose completion repeats its value. */
function feed(
  checker: Pick<OnlineChecker<unknown>, 'append'>,
  calls: readonly Pick<Op, 'f' | 'value'>[],
): void {
  let index = 0;
  for (const call of calls) {
    for (const type of ['invoke', 'ok'] as const)
      checker.append({ ...call, process: 0, type, index, time: 5e8 * index++ });
  }
}

it('does not take a repeated argument for a result after older ops were dropped', () => {
  const checker = new OnlineChecker(counter(), { kept: 20 });
  feed(
    checker,
    Array.from({ length: 40 }, () => ({ f: 'add', value: 1 })),
  );
  expect(checker.finish().validity).toBe('valid so far');
});

it('keeps all ops of a set, so it finds that an early element is lost', () => {
  const checker = new OnlineChecker(set(), { kept: 20 });
  const elements = Array.from({ length: 40 }, (_, element) => element);
  feed(checker, [...elements.map((value) => ({ f: 'add', value })), { f: 'read', value: elements.slice(1) }]);
  expect(checker.finish().validity).toBe('invalid');
});

it('does not check a long key again in each second', () => {
  let checkedOps = 0;
  const empty = History.of([]);
  vi.spyOn(History, 'of').mockImplementation((ops) => {
    checkedOps += (ops as Op[]).length;
    return empty;
  });
  const seconds = 10_000;
  feed(
    new OnlineChecker(casRegister()),
    Array.from({ length: seconds }, (_, value) => ({ f: 'write', value })),
  );
  // Checking all ops each time would come to 10,000 per second.
  expect(checkedOps / seconds).toBeLessThan(1100);
});
