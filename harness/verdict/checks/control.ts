// A control run tests the same store, so its wrong results and crashes are violations of the run that it is for.

import { doubtsOf } from '../../../checkers/actions/doubts.ts';
import { actions, stepSignature } from '../../../checkers/actions/steps.ts';
import { type CheckResult, join } from '../../../checkers/checker.ts';
import { oneRun } from '../../../checkers/item-evidence.ts';
import type { BrokenCheck } from '../../facts/recorded-facts.ts';
import { controlDirectory, majorityCheck } from '../names/signatures.ts';
import { findViolations } from '../names/violations.ts';
import { asOneCheck, nothingToSay, type Outcome } from '../outcomes/outcome.ts';
import type { JudgedRun } from '../record/judged-run.ts';

const controlCheck = 'control-run';

/** A control run may have more load than the user asked for, so it is not held to the checks of availability and speed. */
const healthChecks: readonly string[] = ['liveness', 'nodes', majorityCheck, 'stats', 'coverage', 'costs'];

/** One for each kind and name, by which a gate can accept it as it would in the run itself. */
export function wrongResultsOf(
  { parts = {} }: CheckResult,
  { plan, timeline }: JudgedRun,
): readonly BrokenCheck[] {
  const doubts = plan.checker?.checker === actions ? doubtsOf(timeline.history, plan.checker) : [];
  // A deadline that is missed without faults too is what a control run is there to show.
  const late = doubts.map(({ step }) => stepSignature(step));
  const found = Object.entries(parts)
    .flatMap(([check, part]) => (healthChecks.includes(check) ? [] : findViolations(part, check)))
    .map(({ counterexample: _proof, ...violation }) => violation)
    .filter(({ rule = '' }) => !late.includes(rule));
  return [...Map.groupBy(found, nameOf).values()].flatMap((same) => same.slice(0, 1));
}

const nameOf = ({ check, rule = '' }: BrokenCheck): string => `${check} ${rule}`;

/** Leaves out the wrong results that the run has itself. */
export function checkControl({ control }: JudgedRun, own: Required<Outcome>): Outcome {
  if (control?.wrongResults === undefined) return nothingToSay;
  const known = findViolations(join(own.parts)).map(nameOf);
  const fresh = control.wrongResults.filter((each) => !known.includes(nameOf(each)));
  const parts = [...Map.groupBy(fresh, ({ check }) => check)].map(([check, found]): [string, CheckResult] => {
    const violations = found.map(({ rule = check, sentence }) => ({
      name: rule,
      sentence: `in the control run without faults (see ${controlDirectory}/report.html in this run's directory): ${sentence}`,
    }));
    return [
      check,
      { validity: 'invalid', summary: violations.map(({ sentence }) => sentence).join('; '), violations },
    ];
  });
  return parts.length === 0
    ? nothingToSay
    : asOneCheck(controlCheck, join(Object.fromEntries(parts)), oneRun);
}
