// A `cas` that returns `false` says that the value was another one. A store that builds it on versions may refuse for other reasons
// too, so a wrong refusal is a violation only if the adapter says so.

import type { Checker, CheckResult } from '../../../checkers/checker.ts';
import type { ExcusedEvent } from '../../../checkers/excused-event.ts';
import type { History } from '../../../checkers/history/history.ts';
import { builtInChecker } from '../../../checkers/registry.ts';
import type { PlanSummary } from '../../facts/plan-summary.ts';
import { refusedCas } from '../excuses/listed-excuses.ts';
import { excusedEvent } from '../judgement.ts';

export const refusedCasCheck = 'refused-cas';

/** Undefined unless the history of registers is valid without its refusals, and has some. */
export function refusalChecker(
  { checker }: PlanSummary,
  history: History,
  without: CheckResult | undefined,
): Checker | undefined {
  const isOfRegisters = checker?.checker === 'linearizable' && checker.model === 'cas-register';
  if (!isOfRegisters || without?.validity !== 'valid') return undefined;
  for (let index = 0; index < history.length; index++)
    if (history.type(index) === 'fail' && history.f(index) === 'cas' && isBareMismatch(history, index))
      return builtInChecker({ checker: 'linearizable', model: 'strict-cas-register' });
  return undefined;
}

/** A refusal that reports the value it found is checked as a read anyway. */
function isBareMismatch(history: History, index: number): boolean {
  const { error, found } = history.op(index);
  return error?.code === 'cas-mismatch' && found === undefined;
}

export function listedRefusals({ counterexamples = [] }: CheckResult): readonly ExcusedEvent[] {
  const reason =
    'a cas that is built on versions may refuse; `strictCas: true` in the adapter makes this a violation';
  return counterexamples.flatMap(({ sentence }) =>
    excusedEvent('a cas was refused although the value matched', sentence, { ...refusedCas, reason }),
  );
}
