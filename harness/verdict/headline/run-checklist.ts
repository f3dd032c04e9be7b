// Fills in a run's checklist: the goals of its plan, with what the checks found and how the run ended.

import {
  type Checklist,
  type ChecklistItem,
  fillIn,
  type Goal,
  met,
  notShown,
} from '../../../checkers/checklist.ts';
import { coverageGoals } from '../../../checkers/coverage/coverage.ts';
import { oneRun } from '../../../checkers/item-evidence.ts';
import { isOnChecklist } from '../../../checkers/items.ts';
import type { HarnessProblem } from '../../api/run.ts';
import { completionGoal, harnessGoal } from '../names/goals.ts';
import { scenarioCheck } from '../names/signatures.ts';
import { asOneCheck } from '../outcomes/outcome.ts';
import type { Ending } from './ending.ts';

/** A run with a mutant is never valid: it must detect the injected bug. */
const mutantGoal: Goal = { kind: 'run', name: 'injected bug' };
const startGoal: Goal = { kind: 'run', name: 'start' };

/** For runs that try out a mutant without having to catch it. */
export function withoutMutantGoal(checklist: Checklist): Checklist {
  return checklist.filter(({ kind, name }) => kind !== mutantGoal.kind || name !== mutantGoal.name);
}

export function runChecklist(ending: Ending): Checklist {
  const { plan, result } = ending;
  const goals = plan === undefined ? [] : [...plan.goals, ...coverageGoals(plan)];
  const reported = [
    ...(result.checklist ?? asOneCheck('history', result, oneRun).items.filter(isOnChecklist)),
    ...endingItems(ending),
  ];
  return fillIn(goals, reported, ({ kind, name }) =>
    kind === 'node'
      ? 'the run ended before its nodes were checked'
      : `the run has no result for ${kind} "${name}"`,
  );
}

function problemText({ stage, node, message }: HarnessProblem): string {
  if (stage !== 'system up') return `${stage}${node === undefined ? '' : ` (${node})`}: ${message}`;
  if (node !== undefined && message.startsWith(`${node} `)) return message;
  return `${node ?? 'the system'} did not start: ${message}`;
}

function endingItems(ending: Ending): Checklist {
  const { result, problems, plan, violation } = ending;
  const isInvalid = result.validity === 'invalid';
  // A violation that was found once is never turned into another definite result.
  const unconfirmed = `the run found a violation that this check does not confirm: ${violation}`;
  if (violation !== undefined && !isInvalid) return [notShown(completionGoal, unconfirmed)];
  return [
    completionItem(ending),
    ...problems.slice(0, 1).map((problem) => {
      const more = problems.length > 1 ? ` and ${problems.length - 1} more` : '';
      return notShown(harnessGoal, `${problemText(problem)}${more}`, 'harness-failure');
    }),
    ...problems
      .slice(0, 1)
      .filter(({ isFailedStart }) => isFailedStart)
      .map((problem) => notShown(startGoal, problemText(problem), 'stall')),
    ...(plan?.mutant === undefined || isInvalid || hasScenarioStopped(result)
      ? []
      : [notShown(mutantGoal, 'the injected bug was not detected')]),
  ];
}

/** Its line says more than the mutant that it could not expose. */
function hasScenarioStopped({ checklist = [] }: Ending['result']): boolean {
  return checklist.some(({ name, status }) => name === scenarioCheck && status === 'not-shown');
}

function completionItem({ interrupted, endedEarly, cutOff, partial }: Ending): ChecklistItem {
  if (interrupted) return notShown(completionGoal, 'stopped early', 'interrupted');
  if (endedEarly !== undefined)
    return notShown(completionGoal, `--fail-fast stopped the run (${endedEarly})`);
  if (cutOff === true)
    return notShown(completionGoal, 'the run did not finish (it was killed, or is still running)');
  if (partial)
    return notShown(completionGoal, 'the history is partial, so only a part of the run was checked');
  return met(completionGoal, 'the history is complete', oneRun);
}
