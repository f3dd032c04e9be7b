import { expect, it } from 'vitest';
import { History } from '../../../checkers/history/history.ts';
import { closingWaitFrom } from './closing-wait.ts';

it('finds a wait only if it is longer than the rest of the run', () => {
  const history = History.of([
    { type: 'invoke', process: 'nemesis', f: 'phase', value: 'recovery', time: 8e9 },
  ]);
  expect(closingWaitFrom(history, 130e9)).toBe(10e9);
  expect(closingWaitFrom(history, 19e9)).toBeUndefined();
  expect(closingWaitFrom(History.of([]), 130e9)).toBeUndefined();
});
