import { expect, it } from 'vitest';
import type { Op } from '../../../../checkers/history/operation.ts';
import { beginsAtExit } from './control-facts.ts';

const errors: Record<string, string> = { x: 'connection refused', q: 'the quota is used up' };

/** One character for each second: a success, an exit, or one of the errors. */
it.each([
  ['...qqq', false],
  ['.!x..qqq', false],
  ['..qq!xqq', false],
  ['..!xqqq', true],
  ['..q!qq', true],
  ['!qqq', true],
])('an outage in %s begins at an exit: %s', (events, expected) => {
  const timed = events.split('').map((event, second) => ({ event, time: second * 1e9 }));
  const calls = timed.flatMap(({ event, time }): Op[] => {
    const [message, call] = [errors[event], { index: time, time, process: 0, node: 'n1', f: 'write' }];
    if (message !== undefined) return [{ ...call, type: 'info', error: { code: 'store-error', message } }];
    return event === '!' ? [] : [{ ...call, type: 'ok' }];
  });
  const exits = timed.flatMap(({ event, time }) => (event === '!' ? { at: time } : []));
  expect(beginsAtExit('the quota is used up', calls, exits)).toBe(expected);
});
