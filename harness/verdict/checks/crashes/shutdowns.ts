// Warns of the shutdowns that needed SIGKILL.

import { excused } from '../../../../checkers/excused-event.ts';
import { faultsOnNodes } from '../../../../checkers/faults/fault-effects.ts';
import type { Outcome } from '../../outcomes/outcome.ts';
import { type JudgedRun, roleOf } from '../../record/judged-run.ts';

export function checkShutdowns(run: JudgedRun): Outcome {
  const { hungAtEnd = [], plan, timeline } = run;
  const hung = plan.faults
    .flatMap((band) => faultsOnNodes(timeline.calls, band))
    .flatMap(({ node, injection }) => (injection.neededSigkill === true ? node : []));
  const items = [...hung, ...hungAtEnd].map((node) =>
    excused({
      excuse: 'slow-shutdown',
      level: 'warning',
      signature: `${roleOf(node, run)} needed SIGKILL`,
      sentence: `${node} did not stop in time, and needed SIGKILL`,
      reason: 'a shutdown may wait for peers or clients',
    }),
  );
  return { items };
}
