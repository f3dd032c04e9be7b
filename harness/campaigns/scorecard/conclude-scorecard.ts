// Summarizes a scorecard as a sentence and an exit code.

import { plural } from '../../../checkers/plural.ts';
import { exitCodes } from '../../run/exit-codes.ts';
import { guarantees } from './guarantees/registry.ts';
import type { Scorecard, Standing } from './scorecard.ts';

export const standingLabels: Readonly<Record<Standing, string>> = {
  held: 'met',
  broken: 'not met',
  'not-shown': 'unknown',
};

/** `register: 4 guarantees met, 1 guarantee unknown`. */
export function summaryOf({ rows, setting }: Scorecard): string {
  const counts = (Object.keys(standingLabels) as Standing[]).flatMap((standing) => {
    const count = rows.filter((row) => row.standing === standing).length;
    return count === 0 ? [] : [`${plural(count, 'guarantee')} ${standingLabels[standing]}`];
  });
  const mutant = setting.mutant === undefined ? '' : ` [mutant ${setting.mutant}]`;
  return `${setting.system}${mutant}: ${counts.join(', ')}`;
}

export function scorecardCode({ rows }: Scorecard): number {
  if (rows.some(({ standing }) => standing === 'broken')) return exitCodes.violation;
  return rows.some(({ standing }) => standing === 'held') ? exitCodes.valid : exitCodes.unknown;
}

/** What `--short` left out. */
export function leftOutOf({ isShort, setting }: Scorecard): readonly string[] {
  return isShort ? guarantees.flatMap(({ leftOut }) => leftOut?.(setting) ?? []) : [];
}
