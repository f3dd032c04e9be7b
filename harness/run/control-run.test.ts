import { expect, it } from 'vitest';
import { beginsAtExit } from './control-run.ts';

const errors = { x: 'connection refused', q: 'the quota is used up' };

/** One character for each second: a success, an exit, or one of the errors. */
it.each([
  ['...qqq', false],
  ['.!x..qqq', false],
  ['..qq!xqq', false],
  ['..!xqqq', true],
  ['!qqq', true],
])('an outage in %s begins at an exit: %s', (events, expected) => {
  const timed = events.split('').map((event, time) => ({ event, time }));
  const calls = timed.flatMap(({ event, time }) => {
    const error = errors[event] && { code: 'store-error', message: errors[event] };
    return event === '!' ? [] : { time, node: 'n1', f: 'write', type: error ? 'info' : 'ok', error };
  });
  const exits = timed.flatMap(({ event, time }) => (event === '!' ? { at: time } : []));
  expect(beginsAtExit(`all calls fail: ${errors.q}`, calls, exits)).toBe(expected);
});
