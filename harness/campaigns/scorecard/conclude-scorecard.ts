// Summarizes a scorecard as a sentence and an exit code.

import { conclusionOf, itemFor } from '../../../checkers/checklist.ts';
import { plural } from '../../../checkers/plural.ts';
import { exitCodeOf } from '../../core/exit-codes.ts';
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

const conclusions = { held: 'valid', broken: 'violation', 'not-shown': 'unknown' } as const;

/** Each guarantee is an item of a checklist, unless the system or the environment supports none of its experiments. */
export function scorecardCode({ rows }: Scorecard): number {
  const tested = rows.filter(
    ({ standing, results }) =>
      standing !== 'not-shown' || results.some(({ conclusion }) => conclusion !== 'refused'),
  );
  return exitCodeOf(
    conclusionOf(
      tested.map(({ name, standing, sentence, results }) =>
        itemFor({ kind: 'check', name }, conclusions[standing], sentence, {
          count: results.length,
          unit: 'runs',
        }),
      ),
    ),
  );
}

/** What `--short` left out. */
export function leftOutOf({ isShort, setting }: Scorecard): readonly string[] {
  return isShort ? guarantees.flatMap(({ leftOut }) => leftOut?.(setting) ?? []) : [];
}
