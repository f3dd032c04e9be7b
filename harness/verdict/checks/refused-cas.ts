// A `cas` that returns `false` says that the value was another one. A store that builds it on versions may refuse for other reasons
// too, so a wrong refusal is a violation only if the adapter says so.

import type { Checker, CheckResult } from '../../../checkers/checker.ts';
import type { ExcusedEvent } from '../../../checkers/excused-event.ts';
import type { History } from '../../../checkers/history/history.ts';
import { areExplained, isExplained } from '../../../checkers/known-violations.ts';
import { check } from '../../../checkers/linearizability/check.ts';
import { strictCasRegister } from '../../../checkers/objects/register/cas-register-model.ts';
import { builtInChecker } from '../../../checkers/registry.ts';
import type { PlanSummary } from '../../facts/plan-summary.ts';
import { refusedCas } from '../excuses/listed-excuses.ts';
import { excusedEvent } from '../judgement.ts';

export const refusedCasCheck = 'refused-cas';

/** Undefined if the history of registers has no refusals, or if its violations without them already fail the test. */
export function refusalChecker(
  { checker, strictCas }: PlanSummary,
  history: History,
  without: CheckResult | undefined,
  known: readonly string[],
): Checker | undefined {
  const isOfRegisters = checker?.checker === 'linearizable' && checker.model === 'cas-register';
  if (!isOfRegisters || without === undefined || !hasBareMismatch(history)) return undefined;
  if (without.validity === 'valid')
    return builtInChecker({ checker: 'linearizable', model: 'strict-cas-register' });
  const areAllKnown = areExplained(without.counterexamples ?? [], known);
  const isRefusalKnown = isExplained({ shape: 'failed-cas' }, known);
  return strictCas && areAllKnown && !isRefusalKnown ? checkerBehind(known) : undefined;
}

/**
 * Checks the refusals behind known violations, such as stale reads. It ignores all reads, since a stale one would make a correct
 * refusal look wrong. A refused cas may be all that shows a lost write, once the key has been overwritten.
 */
function checkerBehind(known: readonly string[]): Checker {
  return {
    name: refusedCasCheck,
    async check(history, budget) {
      const reads = history.opsWhere(({ type, f }) => type === 'ok' && f === 'read');
      const withoutReads = history.withOutcomes(
        reads.map(({ index }) => index),
        'info',
      );
      return check(withoutReads, strictCasRegister(), budget, { known });
    },
  };
}

function hasBareMismatch(history: History): boolean {
  for (let index = 0; index < history.length; index++)
    if (history.type(index) === 'fail' && history.f(index) === 'cas' && isBareMismatch(history, index))
      return true;
  return false;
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
