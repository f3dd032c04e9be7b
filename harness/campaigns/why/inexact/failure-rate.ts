// Says how often the smallest run fails when it is repeated. It has failed at least once, even if no rerun does.

import { plural } from '../../../../checkers/plural.ts';

/** Of the `runs` that were not canceled, `times` had the violation. */
export interface FailureCount {
  readonly runs: number;
  readonly times: number;
}

export function failureRateClause({ runs, times }: FailureCount): string {
  return times === 0
    ? `seen once, and not again in ${plural(runs, 'rerun')}`
    : `in ${times} of ${plural(runs, 'run')}`;
}

export function failureRateText({ runs, times }: FailureCount): string {
  return times === 0
    ? `These steps failed once, as the report shows, but not again in ${plural(runs, 'rerun')}, so the violation also depends on timing. A larger --repeat measures how rare it is.`
    : `These steps had the violation in ${times} of ${plural(runs, 'run')}.`;
}
