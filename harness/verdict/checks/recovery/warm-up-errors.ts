// Checks that the system served its calls in the warm-up. A fault may cure what is wrong there, as a restart does.

import { type CountedItem, notShown } from '../../../../checkers/checklist.ts';
import { nanosPerMs } from '../../../core/time/clock.ts';
import { describeLoss } from '../../laps/describe-loss.ts';
import { maxExtraWarmUpMs, warmUpErrors } from '../../laps/warm-up.ts';
import { nodeGoal } from '../../names/goals.ts';
import type { JudgedRun } from '../../record/judged-run.ts';

/** The system may still have been starting, so this is no violation. */
export function checkWarmUp(run: JudgedRun): readonly CountedItem[] {
  const lengthMs = run.timeline.timeOf('main') / nanosPerMs;
  if (lengthMs < maxExtraWarmUpMs || lengthMs === Infinity) return [];
  return warmUpErrors(run).map((loss) => {
    const { node } = loss.example;
    const detail = `${node} kept failing calls: ${describeLoss(loss, 'at the end of the warm-up')}; if it needs longer to start, raise --warm-up`;
    return notShown(nodeGoal(node), detail, 'stall');
  });
}
