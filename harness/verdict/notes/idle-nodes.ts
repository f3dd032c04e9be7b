// Names the nodes that never served a client. No history shows whether such a node works.

import type { History } from '../../../checkers/history/history.ts';
import { list } from '../../../checkers/linearizability/explain/describe-operation.ts';
import { unchecked } from '../../../checkers/unchecked-item.ts';
import { clientNodes } from '../../core/roles.ts';
import type { PlanSummary } from '../../facts/plan-summary.ts';
import { hasFailedOrStalled, nothingToSay, type Outcome } from '../checks/outcome.ts';
import type { JudgedRun } from '../excuses/excuse.ts';
import { isAnswer } from '../laps/call-errors.ts';

type Plan = Pick<PlanSummary, 'nodes' | 'roles'>;

export function idleNodes(plan: Plan, history: History): readonly string[] {
  const idle = new Set(clientNodes(plan));
  for (let index = 0; index < history.length && idle.size > 0; index++) {
    const node = history.node(index) ?? '';
    if (idle.has(node) && history.type(index) !== 'invoke' && isAnswer(history.op(index))) idle.delete(node);
  }
  return [...idle];
}

/** In many correct stores, followers never serve, so it is only a detail. If no node has served, the verdict says so. */
export function checkIdleNodes({ plan, timeline }: JudgedRun, earlier: Outcome): Outcome {
  const idle = hasFailedOrStalled(earlier) ? [] : idleNodes(plan, timeline.history);
  if (idle.length === 0 || idle.length === clientNodes(plan).length) return nothingToSay;
  const [verb, pronoun] = idle.length === 1 ? ['holds', 'it'] : ['hold', 'they'];
  const [name, why] = [`what ${list(idle)} ${verb}`, `${pronoun} never served a client`];
  return { items: [unchecked({ level: 'detail', name, why, isOfOneRun: true })] };
}
