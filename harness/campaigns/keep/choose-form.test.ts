import { expect, it } from 'vitest';
import { bestForm, nextForm, type Tally } from './choose-form.ts';

const tally = (failures: number, runs: number, more: Partial<Tally> = {}): Tally => ({
  failures,
  runs,
  undecided: 0,
  runsLeft: 100 - runs,
  hasStarted: runs > 0,
  isDerived: true,
  ...more,
});

it.each([
  ['the first form at the start', [tally(0, 0), tally(0, 0)], 0],
  ['the schedule once before any scenario', [tally(0, 0), tally(0, 0, { isDerived: false })], 1],
  ['a scenario after that', [tally(0, 0), tally(1, 1, { isDerived: false })], 0],
  [
    'the schedule after a stuck scenario',
    [tally(1, 1, { undecided: 1 }), tally(0, 0), tally(1, 1, { isDerived: false })],
    2,
  ],
  ['a form for as long as it always fails', [tally(9, 9), tally(0, 0)], 0],
  ['an untried form after a miss', [tally(8, 9), tally(0, 0)], 1],
  ['a form again if the others miss more often', [tally(0, 1), tally(2, 8)], 0],
  ['a rare form until it has failed five times', [tally(4, 30), tally(0, 30)], 0],
  ['nothing once a form has always failed in ten runs', [tally(10, 10), tally(0, 0)], -1],
  ['nothing once the most promising rate is clear', [tally(0, 2), tally(7, 10)], -1],
  ['no scenario that was undecided', [tally(3, 4, { undecided: 1 }), tally(0, 5)], 1],
  ['nothing once the most promising form has had its runs', [tally(4, 4, { runsLeft: 0 }), tally(0, 0)], -1],
  ['another form after one that never failed', [tally(0, 1, { runsLeft: 0 }), tally(0, 3)], 1],
])('runs %s', (_, forms, index) => {
  expect(nextForm(forms)).toBe(forms[index]);
});

it.each([
  ['the form that fails most often', [tally(5, 10), tally(9, 10)], 1],
  ['the earlier form on a tie', [tally(9, 10), tally(9, 10)], 0],
  ['a measured rate rather than one lucky run', [tally(1, 1), tally(9, 10)], 1],
  ['no scenario that was undecided', [tally(9, 10, { undecided: 1 }), tally(1, 10)], 1],
  ['a schedule even if it was undecided', [tally(1, 3, { undecided: 1, isDerived: false })], 0],
  ['nothing that never failed', [tally(0, 0), tally(0, 3)], -1],
])('keeps %s', (_, forms, index) => {
  expect(bestForm(forms)).toBe(forms[index]);
});
