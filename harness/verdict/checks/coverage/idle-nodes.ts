// Names the nodes that never served a client. No history shows whether such a node works.

import { list } from '../../../../checkers/linearizability/explain/describe-operation.ts';
import { unchecked } from '../../../../checkers/unchecked-item.ts';
import { clientNodes } from '../../../core/roles.ts';
import { hasFailedOrStalled, nothingToSay, type Outcome } from '../../outcomes/outcome.ts';
import { idleNodes } from '../../record/idle-nodes.ts';
import type { JudgedRun } from '../../record/judged-run.ts';

/** In many correct stores, followers never serve, so it is only a detail. If no node has served, the verdict says so. */
export function checkIdleNodes({ plan, timeline }: JudgedRun, earlier: Outcome): Outcome {
  const idle = hasFailedOrStalled(earlier) ? [] : idleNodes(plan, timeline.history);
  if (idle.length === 0 || idle.length === clientNodes(plan).length) return nothingToSay;
  const [verb, pronoun] = idle.length === 1 ? ['holds', 'it'] : ['hold', 'they'];
  const [name, why] = [`what ${list(idle)} ${verb}`, `${pronoun} never served a client`];
  return { items: [unchecked({ level: 'detail', name, why, isOfOneRun: true })] };
}
