// The completed calls of a part of a run, as laps compare them.

import { addedMarkOf } from '../../../checkers/history/added-calls.ts';
import type { History } from '../../../checkers/history/history.ts';
import type { Op } from '../../../checkers/history/operation.ts';
import { isRead } from '../../../checkers/history/reads.ts';
import { homeNodes } from '../../core/roles.ts';
import type { JudgedPlan } from '../../facts/recorded-facts.ts';

/** A completion, with the node to which its client belongs. */
export type Ended = Op & {
  readonly node: string;
  /** Another node, if the client was redirected. */
  readonly triedLast: string;
  readonly isReadOnly: boolean;
  readonly isInLap: boolean;
  readonly nanos: number;
};

export function callsBetween(history: History, plan: JudgedPlan, from: number, to: number): readonly Ended[] {
  const homeOf = homeNodes(plan);
  const calls: Ended[] = [];
  for (let index = from; index < Math.min(to, history.length); index++) {
    if (history.isNemesis(index) || history.type(index) === 'invoke') continue;
    const op = history.op(index);
    const call = history.op(history.partner(index));
    const node = homeOf(op.process);
    const added = {
      node,
      triedLast: op.node ?? node,
      isReadOnly: isRead(call, []),
      isInLap: addedMarkOf(history, call.index) === 'lap',
      nanos: op.time - call.time,
    };
    // Each lap reads all earlier ones again, and a copy would take most of that time.
    calls.push(Object.assign(op, added));
  }
  return calls;
}

export function writesAmong(calls: readonly Ended[], { progressCalls = [] }: JudgedPlan): readonly Ended[] {
  return calls.filter(({ f, isReadOnly }) => progressCalls.includes(f) && !isReadOnly);
}

/** A standby may serve the transactions that only read, and refuse all others. */
export function kindOfCall({ f, isReadOnly }: Ended): string {
  return `${f} ${isReadOnly}`;
}

/** A kind of call on one node. */
export function serviceOf(op: Ended): string {
  return `${op.node} ${kindOfCall(op)}`;
}
