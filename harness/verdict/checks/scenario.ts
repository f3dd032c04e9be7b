// Checks that a user's scenario ran to its end: each step happened, and each assertion held.

import { met, notShown } from '../../../checkers/checklist.ts';
import type { History } from '../../../checkers/history/history.ts';
import { noEvidence } from '../../../checkers/item-evidence.ts';
import { plural } from '../../../checkers/plural.ts';
import { type UncheckedItem, unchecked } from '../../../checkers/unchecked-item.ts';
import { stepField } from '../../facts/scenario-end.ts';
import { scenarioCheck } from '../names/signatures.ts';
import type { CheckedRun } from '../outcomes/check.ts';
import { asOneCheck, nothingToSay, type Outcome } from '../outcomes/outcome.ts';

const goal = { kind: 'check', name: scenarioCheck } as const;

export function checkScenario({ plan, scenario: end, isPartial, timeline }: CheckedRun): Outcome {
  if (plan.scenario === undefined) return nothingToSay;
  // A run that was stopped says why itself.
  if (end === undefined)
    return isPartial ? nothingToSay : { items: [notShown(goal, 'the scenario did not finish')] };
  if (end.kind === 'finished') {
    const detail = `the scenario ran to its end in ${plural(end.steps, 'step')}`;
    return {
      items: [
        met(goal, detail, { count: end.steps, unit: 'steps' }),
        ...unansweredCalls(timeline.history),
        ...(end.missedTriggers ?? []).map(missedTrigger),
      ],
    };
  }
  const { kind, place, reason } = end;
  if (kind === 'impossible') return { items: [notShown(goal, `${place}: ${reason}`)] };
  if (kind === 'error')
    return { items: [notShown(goal, `${place}: the scenario threw ${reason}`, 'harness-failure')] };
  const summary = `${place}: an assertion failed: ${reason}`;
  const violations = [{ name: place, sentence: summary }];
  return asOneCheck(scenarioCheck, { validity: 'invalid', summary, violations }, noEvidence);
}

function missedTrigger(place: string): UncheckedItem {
  return unchecked({
    level: 'warning',
    name: `the trigger at ${place}`,
    why: 'its event did not come within its timeout',
  });
}

/** A correct store may refuse them all, but then the verdict rests on the workload alone. */
function unansweredCalls(history: History): readonly UncheckedItem[] {
  const calls = history.operations().filter(({ id }) => history.op(id).ext?.[stepField] !== undefined);
  const answers = calls.map(({ id }) => history.op(Math.max(id, history.partner(id))));
  if (calls.length === 0 || answers.some(({ type }) => type === 'ok')) return [];
  const { code = '', message = code } = answers[0]?.error ?? {};
  const why = `none of them succeeded; the first got: ${message}`;
  return [unchecked({ level: 'warning', name: "the scenario's calls", why, isInHeadline: true })];
}
