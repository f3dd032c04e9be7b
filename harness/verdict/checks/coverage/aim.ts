// Lists the faults that wait for a message, and never got the one that they need.

import { unchecked } from '../../../../checkers/unchecked-item.ts';
import type { Outcome } from '../../outcomes/outcome.ts';
import type { JudgedRun } from '../../record/judged-run.ts';

export function checkAim({ plan, timeline }: JudgedRun): Outcome {
  const items = plan.faults.flatMap(({ name, from }) => {
    const applied = timeline.calls.filter(
      ({ f, outcome }) => from.includes(f) && outcome.status === 'applied',
    );
    const [why, ...others] = applied.map(({ outcome }) => outcome.evidence.unaimed);
    if (typeof why !== 'string' || others.includes(undefined)) return [];
    return unchecked({ level: 'detail', name: `${name} between two vote requests`, why });
  });
  return { items };
}
