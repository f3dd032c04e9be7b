// Says what the reruns have shown about the faults that remain: whether the violation needs any.

import { faultSpans } from '../../../checkers/faults/fault-spans.ts';
import { plural } from '../../../checkers/plural.ts';
import { singleLine } from '../../../reports/text/safe-text.ts';
import type { TestRun } from '../../run-directory/finished-run.ts';
import { reproduces, type ViolationName } from '../runner/attempt.ts';
import { occurredAt, type RunViolation, violationsIn } from '../runner/run-violation.ts';
import type { Rerun } from './execute-rerun.ts';

/** The reruns without any fault that did not have the violation. */
export interface FaultFreeReruns {
  readonly runs: number;
  /** The sentence of another wrong result that one of them had. One bug often causes several kinds. */
  readonly otherViolation?: string | undefined;
}

export function withRerun(before: FaultFreeReruns, rerun: Rerun, wanted: ViolationName): FaultFreeReruns {
  if (rerun.outcome === 'canceled' || rerun.outcome === 'error') return before;
  const others = rerun.outcome === 'violation' ? violationsIn(rerun.run) : [];
  const otherViolation = before.otherViolation ?? others.find((each) => reproduces(wanted, each))?.sentence;
  return { runs: before.runs + 1, otherViolation };
}

/** `run` is the smallest one that has the violation. */
export function faultNeedText(
  run: TestRun,
  violation: RunViolation,
  { runs, otherViolation }: FaultFreeReruns,
  hasTriedEachFault: boolean,
): string {
  if (!hasFaultCall(run, occurredAt(run, violation) ?? Infinity)) return 'No fault is needed.';
  if (run.plan.scenario !== undefined) return 'The scenario was not tried without its faults.';
  if (otherViolation !== undefined)
    return `The bug may need no fault, because a rerun without faults had another violation: ${singleLine(otherViolation)}.`;
  if (runs === 0)
    return 'The search ended before it had tried a rerun without faults, so these may be unnecessary.';
  const isOnlyFault = faultSpans(run.history, run.plan.faults).length <= 1;
  const rest =
    hasTriedEachFault || isOnlyFault ? '' : ' The search ended before it had tried to remove each fault.';
  return `Without faults, the violation did not occur in ${plural(runs, 'rerun')}.${rest}`;
}

/** A call counts whatever its outcome, because one that was skipped or never ended may have stopped a node meanwhile. */
function hasFaultCall({ history, plan }: TestRun, until: number): boolean {
  const injections = plan.faults.flatMap(({ from }) => from);
  for (let index = 0; index < history.length && history.time(index) <= until; index++)
    if (history.isNemesis(index) && injections.includes(history.f(index))) return true;
  return false;
}
