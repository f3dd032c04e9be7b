// What the row of a saved finding says about its runs: "last invalid on 12 March, now valid in 20 of 20 runs".

import { plural } from '../../../../checkers/plural.ts';
import type { TestCase } from '../gate.ts';
import { passChanceText } from './tries.ts';

interface TriedTest {
  readonly testCase: TestCase;
  readonly state: string;
}

/** Undefined if none of its tests has run. */
export function findingNote(tried: readonly TriedTest[], today: string): string | undefined {
  const ran = tried.filter(({ state }) => state !== 'not-run');
  const passed = ran.filter(({ state }) => state === 'valid').length;
  const failed = ran.filter(({ state }) => state === 'violation' || state === 'expected').length;
  if (ran.length === 0) return undefined;
  if (failed > 0) return `still invalid in ${failed} of ${plural(ran.length, 'run')}`;
  const { reproduced, failedOn = today } = tried[0]?.testCase.finding ?? {};
  const worth =
    reproduced === undefined || passed === 0
      ? ''
      : `; it failed ${reproduced.failures} of ${plural(reproduced.runs, 'run')} when it was saved, so ${passChanceText(reproduced, passed)}`;
  return `last invalid on ${dayText(failedOn, today)}, now valid in ${passed} of ${plural(tried.length, 'run')}${worth}`;
}

/** `12 March`, plus the year if it is not the current one. */
function dayText(day: string, today: string): string {
  const isThisYear = day.slice(0, 4) === today.slice(0, 4);
  return new Date(`${day}T00:00:00Z`).toLocaleDateString('en-GB', {
    timeZone: 'UTC',
    day: 'numeric',
    month: 'long',
    ...(!isThisYear && { year: 'numeric' }),
  });
}
