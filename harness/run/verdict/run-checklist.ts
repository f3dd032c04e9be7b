// Fills in a run's checklist: the goals of its plan, with what the checks found and how the run ended.

import { actions } from '../../../checkers/actions/steps.ts';
import { type CheckResult, worst } from '../../../checkers/checker.ts';
import {
  type Checklist,
  type ChecklistItem,
  conclusionOf,
  fillIn,
  type Goal,
  itemFor,
  met,
  notShown,
  violated,
} from '../../../checkers/checklist.ts';
import { coverageGoals } from '../../../checkers/coverage/coverage.ts';
import { liveness } from '../../../checkers/faults/liveness.ts';
import type { Ending } from '../finished-run.ts';
import { nodesCheck } from './node-returns.ts';

export const completionGoal: Goal = { kind: 'run', name: 'completion' };
/** A run with a mutant is never valid: it must detect the injected bug. */
export const mutantGoal: Goal = { kind: 'run', name: 'injected bug' };
export const harnessGoal: Goal = { kind: 'run', name: 'harness' };

export function runChecklist(ending: Ending): Checklist {
  const { plan, result } = ending;
  const goals = plan === undefined ? [] : [...(plan.goals ?? []), ...coverageGoals(plan)];
  const reported = [...checkItems(result), ...endingItems(ending)];
  return fillIn(goals, reported, ({ kind, name }) =>
    kind === 'node'
      ? 'the run ended before its nodes were checked'
      : `the run has no result for ${kind} "${name}"`,
  );
}

export function checkItems(result: CheckResult): Checklist {
  if (result.parts === undefined) return itemsOf('history', result);
  const items = Object.entries(result.parts).flatMap(([name, part]) =>
    isItemized(name, part) ? (part.checklist ?? []) : itemsOf(name, part),
  );
  // Coverage accepts any success as recovery. If the run waited in vain for a write, liveness has reported that before.
  const recovery = items.find(({ kind }) => kind === 'recovery');
  const listed = items
    .filter((item) => item.kind !== 'recovery' || item === recovery)
    .map((item) =>
      recovery?.status === 'violated' && onlyLacksRecovery(item, result) ? violated(item, item.detail) : item,
    );
  // A custom checker's result need not follow from its parts.
  const isSumOfParts = worst(Object.values(result.parts).map(({ validity }) => validity)) === result.validity;
  return isSumOfParts ? listed : itemsOf('history', result);
}

/** A call that never succeeded again is part of the stall, so accepting the stall covers it. */
function onlyLacksRecovery({ kind, name }: ChecklistItem, { parts }: CheckResult): boolean {
  const periods = (parts?.['coverage']?.lacks ?? []).flatMap((lack) =>
    lack.of === 'function' && lack.f === name ? lack.when : [],
  );
  return kind === 'call' && periods.join() === 'after';
}

/** These checks are nothing but their items. */
function isItemized(name: string, { validity, checklist = [] }: CheckResult): boolean {
  if (name === nodesCheck) return checklist.length > 0;
  return (
    ['coverage', actions, liveness].includes(name) &&
    conclusionOf(checklist) === conclusions[validity] &&
    checklist.length > 0
  );
}

const conclusions = { valid: 'valid', invalid: 'violation', unknown: 'unknown' } as const;

function itemsOf(name: string, { validity, summary, checklist = [], parts = {} }: CheckResult): Checklist {
  // A violation outranks these parts, but they remain when it is accepted.
  const undecided =
    validity === 'invalid'
      ? Object.entries(parts).flatMap(([part, its]) => itemsOf(`${name}: ${part}`, its))
      : [];
  return [
    itemFor({ kind: 'check', name }, conclusions[validity], summary),
    ...checklist,
    ...undecided.filter(({ status }) => status === 'not-shown'),
  ];
}

function endingItems(ending: Ending): Checklist {
  const { result, problems, plan, violation } = ending;
  const isInvalid = result.validity === 'invalid';
  // A violation that was found once is never turned into another definite result.
  if (violation !== undefined && !isInvalid)
    return [
      notShown(completionGoal, `the run found a violation that this check does not confirm: ${violation}`),
    ];
  return [
    completionItem(ending),
    ...problems.slice(0, 1).map(({ stage, node, message }) => {
      const where = node === undefined ? '' : ` (${node})`;
      const more = problems.length > 1 ? ` and ${problems.length - 1} more` : '';
      return notShown(harnessGoal, `${stage}${where}: ${message}${more}`, 'harness-failure');
    }),
    ...(plan?.mutant === undefined || isInvalid
      ? []
      : [notShown(mutantGoal, 'the injected bug was not detected')]),
  ];
}

function completionItem({ interrupted, endedEarly, cutOff, partial }: Ending): ChecklistItem {
  if (interrupted) return notShown(completionGoal, 'stopped early', 'interrupted');
  if (endedEarly !== undefined)
    return notShown(completionGoal, `--fail-fast stopped the run (${endedEarly})`);
  if (cutOff === true)
    return notShown(completionGoal, 'the run did not finish (it was killed, or is still running)');
  if (partial)
    return notShown(completionGoal, 'the history is partial, so only a part of the run was checked');
  return met(completionGoal, 'the history is complete');
}
