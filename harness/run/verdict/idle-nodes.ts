// Names the nodes that never served a client. No history shows whether such a node works.

import type { History } from '../../../checkers/history/history.ts';
import { list } from '../../../checkers/linearizability/explain/describe-operation.ts';
import { clientNodes } from '../../core/roles.ts';
import type { PlanSummary } from '../finished-run.ts';
import { isAnswer } from '../liveness/call-errors.ts';

/** Undefined if all nodes have served, or none has, which the verdict says. */
export function idleNodesNote(
  plan: Pick<PlanSummary, 'nodes' | 'roles'>,
  history: History,
): string | undefined {
  const nodes = clientNodes(plan);
  const idle = new Set(nodes);
  for (let index = 0; index < history.length && idle.size > 0; index++) {
    const node = history.node(index) ?? '';
    if (idle.has(node) && history.type(index) !== 'invoke' && isAnswer(history.op(index))) idle.delete(node);
  }
  if (idle.size === 0 || idle.size === nodes.length) return undefined;
  return `${list([...idle])} never served a client, so no result shows what ${idle.size === 1 ? 'it holds' : 'they hold'}`;
}
