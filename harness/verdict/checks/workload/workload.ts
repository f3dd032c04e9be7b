// Checks the history with the workload's own checker.

import { actions } from '../../../../checkers/actions/steps.ts';
import { type Checker, checkSafely } from '../../../../checkers/checker.ts';
import { withMissingData } from '../../../../checkers/consistency/missing-data.ts';
import { successfulOperations } from '../../../../checkers/coverage/call-coverage.ts';
import { checkDespiteIgnoredStatuses } from '../../../../checkers/ignored-statuses.ts';
import { stableLine } from '../../../core/crash-logs/crash-site.ts';
import { internalChecks } from '../../names/signatures.ts';
import type { CheckedRun } from '../../outcomes/check.ts';
import {
  asItems,
  asOneCheck,
  combine,
  excusedEvent,
  type Outcome,
  withItems,
} from '../../outcomes/outcome.ts';
import type { Recovery } from '../recovery/judge-failures.ts';
import { recoveryOf } from '../recovery/recovery.ts';
import { judgeActions } from './actions.ts';
import { withKillsFirst } from './kills-without-files.ts';
import { withoutOutsideWrites } from './outside-writes.ts';

/** The checks that every run gets. They must not overwrite a user's checker with the same name. */
const standardParts = [...internalChecks.filter((name) => name !== actions), 'stats', 'coverage', 'costs'];

const partName = ({ name }: Checker): string => (standardParts.includes(name) ? `custom ${name}` : name);

export async function checkWorkload(run: CheckedRun): Promise<Outcome> {
  const { plan, checker, besides = [] } = run;
  // Only a property waits for background work. Any other checker sees a node answer with data missing, which nothing excuses.
  const deadline = checker.name === actions ? recoveryOf(run).deadline : undefined;
  const checkWith = (each: Checker): Promise<Outcome> => checkHistory(each, run, deadline);
  const outcomes: Outcome[] = [];
  for (const each of [checker, ...besides]) {
    const outcome =
      each.name === actions && plan.checker?.checker === actions
        ? judgeActions(plan.checker, run, deadline !== undefined, checkWith)
        : checkWith(each);
    outcomes.push(await outcome);
  }
  return combine(...outcomes);
}

async function checkHistory(
  checker: Checker,
  run: CheckedRun,
  deadline: Recovery['deadline'],
): Promise<Outcome> {
  const { isPartial, knownViolations, budget } = run;
  const { history, gaps } = withoutOutsideWrites(run);
  const recording = { isPartial, deadlineExcuse: deadline, known: knownViolations };
  const found = await checkDespiteIgnoredStatuses(history, async (ops) =>
    withMissingData(checker.name, await checkSafely(checker, ops, budget, recording), ops),
  );
  const result = withKillsFirst(found, run);
  const name = partName(checker);
  const missedDeadlines = (result.lacks ?? []).flatMap((lack) => {
    if (lack.of !== 'deadline') return [];
    const signature = `${stableLine(lack.subject ?? name)} missed its deadline`;
    return excusedEvent(signature, lack.sentence ?? result.summary, deadline);
  });
  const { checked } = successfulOperations(history);
  const outcome = (name === actions ? asItems : asOneCheck)(name, result, checked);
  return withItems(outcome, [...missedDeadlines, ...gaps]);
}
