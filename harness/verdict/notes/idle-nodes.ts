// Names the nodes that never served a client. No history shows whether such a node works.

import type { History } from '../../../checkers/history/history.ts';
import { list } from '../../../checkers/linearizability/explain/describe-operation.ts';
import { clientNodes } from '../../core/roles.ts';
import type { PlanSummary } from '../../facts/plan-summary.ts';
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

export const idleNodesWords = 'never served a client, so no result shows';

/** Undefined if all nodes have served, or none has, which the verdict says. */
export function idleNodesNote(plan: Plan, history: History): string | undefined {
  const idle = idleNodes(plan, history);
  if (idle.length === 0 || idle.length === clientNodes(plan).length) return undefined;
  return `${list(idle)} ${idleNodesWords} what ${idle.length === 1 ? 'it holds' : 'they hold'}`;
}
