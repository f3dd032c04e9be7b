// Turns the violations that the running test has reported itself, such as a hung shutdown, into items.

import { noEvidence } from '../../../checkers/item-evidence.ts';
import type { BrokenCheck } from '../../facts/recorded-facts.ts';
import type { CheckedRun } from '../outcomes/check.ts';
import { asOneCheck, combine, type Outcome } from '../outcomes/outcome.ts';

export function checkReported({ brokenChecks = [] }: CheckedRun): Outcome {
  return combine(...[...Map.groupBy(brokenChecks, ({ check }) => check)].map(outcomeOf));
}

function outcomeOf([check, broken]: readonly [string, readonly BrokenCheck[]]): Outcome {
  const violations = broken.flatMap(({ rule, sentence }) =>
    rule === undefined ? [] : { name: rule, sentence },
  );
  const summary = broken[0]?.sentence ?? '';
  return asOneCheck(
    check,
    { validity: 'invalid', summary, ...(violations.length > 0 && { violations }) },
    noEvidence,
  );
}
