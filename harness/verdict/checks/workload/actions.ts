// Checks the actions and properties of a run, with the excuses for what went wrong only at its end.

import { actionsChecker } from '../../../../checkers/actions/actions-checker.ts';
import { type Doubt, doubtsOf } from '../../../../checkers/actions/doubts.ts';
import { type ActionsChecker, goalOf } from '../../../../checkers/actions/steps.ts';
import type { Checker } from '../../../../checkers/checker.ts';
import { notShown } from '../../../../checkers/checklist.ts';
import { excuseEndFailure } from '../../excuses/excuses.ts';
import {
  excusedEvent,
  itemOfFailure,
  type Outcome,
  withItems,
  withOpenItems,
} from '../../outcomes/outcome.ts';
import type { JudgedRun } from '../../record/judged-run.ts';
import { withOpenCalls } from './step-errors.ts';
import { unconnectedPrograms } from './unconnected-programs.ts';

/** `hasDeadlineExcuse`: something else already excuses all missed deadlines. */
export async function judgeActions(
  spec: ActionsChecker,
  run: JudgedRun,
  hasDeadlineExcuse: boolean,
  judge: (checker: Checker) => Promise<Outcome>,
): Promise<Outcome> {
  const { timeline } = run;
  const recorded = run.recordedChecks?.actions;
  if (recorded) return judge({ name: spec.checker, check: async () => recorded });
  const mayExcuse = ({ kind }: Doubt): boolean => kind !== 'deadline' || !hasDeadlineExcuse;
  const doubts = doubtsOf(timeline.history, spec)
    .filter(mayExcuse)
    .map((doubt) => ({
      ...doubt,
      ruling: excuseEndFailure({ kind: 'errors', doubt }, run),
    }));
  const undone = doubts.flatMap(({ step, kind, ruling }) => (ruling && kind === 'relapse' ? step : []));
  const late = doubts.flatMap(({ step, wait, ruling }) =>
    wait && ruling ? [[step.name, { ...ruling, isStall: true }] as const] : [],
  );
  const outcome = await judge(actionsChecker(spec, undone, new Map(late)));
  const events = doubts.flatMap(({ signature, sentence, ruling }) =>
    excusedEvent(signature, sentence, ruling),
  );
  const open = doubts
    .filter(({ ruling }) => ruling?.effect !== 'valid')
    .map(({ step, sentence, ruling }) =>
      ruling ? itemOfFailure(goalOf(step), sentence, ruling) : notShown(goalOf(step), sentence, 'stall'),
    );
  const unconnected = unconnectedPrograms(timeline.history, spec.steps);
  return withOpenCalls(withOpenItems(withItems(outcome, events), [...open, ...unconnected]), spec.steps, run);
}
