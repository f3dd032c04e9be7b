// What the row of a saved finding says about its runs: "last invalid on 12 March, now valid in 20 of 20 runs".

import { plural } from '../../../../checkers/plural.ts';
import type { TestRow } from '../../../../reports/document/document.ts';
import type { TestCase } from '../gate.ts';
import { maxPassChance, passChance, passChanceText } from './tries.ts';

interface TriedTest {
  readonly testCase: TestCase;
  readonly state: string;
}

/** Empty if none of its tests has run. The chance of a false pass is a detail, unless it is higher than planned. */
export function findingNote(tried: readonly TriedTest[], today: string): Pick<TestRow, 'note' | 'detail'> {
  const ran = tried.filter(({ state }) => state !== 'not-run');
  const passed = ran.filter(({ state }) => state === 'valid').length;
  const failed = ran.filter(({ state }) => state === 'violation' || state === 'expected').length;
  if (ran.length === 0) return {};
  if (failed > 0) return { note: `still invalid in ${failed} of ${plural(ran.length, 'run')}` };
  const { reproduced, failedOn = today } = tried[0]?.testCase.finding ?? {};
  const note = `last invalid on ${dayText(failedOn, today)}, now valid in ${passed} of ${plural(tried.length, 'run')}`;
  if (reproduced === undefined || passed === 0) return { note };
  const detail = `it failed ${reproduced.failures} of ${plural(reproduced.runs, 'run')} when it was saved, so ${passChanceText(reproduced, passed)}`;
  return passChance(reproduced, passed) > maxPassChance ? { note: `${note}; ${detail}` } : { note, detail };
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
