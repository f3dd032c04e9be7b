// One line for each saved finding: "lost-write: last invalid on 12 March, now valid in 20 of 20 runs".

import { plural } from '../../../../checkers/plural.ts';
import { groupBy } from '../../../core/group-by.ts';
import type { TestCase } from '../gate.ts';
import { passChanceText } from './tries.ts';

interface TriedTest {
  readonly testCase: TestCase;
  readonly state: string;
}

export function findingLines(tests: readonly TriedTest[], today: string): readonly string[] {
  return [...groupBy(tests, ({ testCase }) => testCase.finding?.name)].flatMap(([name, tried]) => {
    const ran = tried.filter(({ state }) => state !== 'not-run');
    const passed = ran.filter(({ state }) => state === 'valid').length;
    const failed = ran.filter(({ state }) => state === 'violation' || state === 'expected').length;
    if (name === undefined || ran.length === 0) return [];
    if (failed > 0) return [`${name}: still invalid in ${failed} of ${plural(ran.length, 'run')}`];
    const since = dayText(tried[0]?.testCase.finding?.failedOn ?? today, today);
    const { reproduced } = tried[0]?.testCase.finding ?? {};
    const worth =
      reproduced === undefined || passed === 0
        ? ''
        : `; it failed ${reproduced.failures} of ${plural(reproduced.runs, 'run')} when it was saved, so ${passChanceText(reproduced, passed)}`;
    return [
      `${name}: last invalid on ${since}, now valid in ${passed} of ${plural(tried.length, 'run')}${worth}`,
    ];
  });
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
