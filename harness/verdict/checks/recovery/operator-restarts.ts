// Lists the nodes that were restarted between the closing laps, because the store had stayed read-only.

import type { ExcusedEvent } from '../../../../checkers/excused-event.ts';
import { awaitRecoveryCall } from '../../../../checkers/faults/liveness.ts';
import { excusedEvent } from '../../outcomes/outcome.ts';
import { type JudgedRun, roleOf } from '../../record/judged-run.ts';

export function operatorRestarts(run: JudgedRun): readonly ExcusedEvent[] {
  const ruling = {
    id: 'read-only',
    level: 'detail',
    effect: 'valid',
    reason: 'a store may refuse writes after an I/O error',
  } as const;
  return run.timeline.calls
    .filter(({ f }) => f === awaitRecoveryCall)
    .flatMap(({ outcome }) => Object.keys(outcome.evidence.started ?? {}))
    .flatMap((node) =>
      excusedEvent(
        `${roleOf(node, run)} stayed read-only`,
        `the store stayed read-only after disk-full on ${node}, so that node was restarted`,
        ruling,
      ),
    );
}
