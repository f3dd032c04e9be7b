// Finds the nodes that never served a client.

import type { History } from '../../../checkers/history/history.ts';
import { clientNodes } from '../../core/roles.ts';
import type { PlanSummary } from '../../facts/plan-summary.ts';
import { isAnswer } from './call-errors.ts';

type Plan = Pick<PlanSummary, 'nodes' | 'roles'>;

export function idleNodes(plan: Plan, history: History): readonly string[] {
  const idle = new Set(clientNodes(plan));
  for (let index = 0; index < history.length && idle.size > 0; index++) {
    const node = history.node(index) ?? '';
    if (idle.has(node) && history.type(index) !== 'invoke' && isAnswer(history.op(index))) idle.delete(node);
  }
  return [...idle];
}
