// Checks that a user's scenario ran to its end: each step happened, and each assertion held.

import { met, notShown } from '../../../checkers/checklist.ts';
import { noEvidence } from '../../../checkers/item-evidence.ts';
import { plural } from '../../../checkers/plural.ts';
import { scenarioCheck } from '../names/signatures.ts';
import type { CheckedRun } from '../outcomes/check.ts';
import { asOneCheck, nothingToSay, type Outcome } from '../outcomes/outcome.ts';

const goal = { kind: 'check', name: scenarioCheck } as const;

export function checkScenario({ plan, scenario: end, isPartial }: CheckedRun): Outcome {
  if (plan.scenario === undefined) return nothingToSay;
  // A run that was stopped says why itself.
  if (end === undefined)
    return isPartial ? nothingToSay : { items: [notShown(goal, 'the scenario did not finish')] };
  if (end.kind === 'finished') {
    const detail = `the scenario ran to its end in ${plural(end.steps, 'step')}`;
    return { items: [met(goal, detail, { count: end.steps, unit: 'steps' })] };
  }
  const { kind, place, reason } = end;
  if (kind === 'impossible') return { items: [notShown(goal, `${place}: ${reason}`)] };
  if (kind === 'error')
    return { items: [notShown(goal, `${place}: the scenario threw ${reason}`, 'harness-failure')] };
  const summary = `${place}: an assertion failed: ${reason}`;
  const violations = [{ name: place, sentence: summary }];
  return asOneCheck(scenarioCheck, { validity: 'invalid', summary, violations }, noEvidence);
}
