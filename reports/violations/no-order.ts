// Shows operations that have no legal order.

import type { Counterexample, DeadEnd } from '../../checkers/counterexample.ts';
import { operationRef, operationRefs } from '../../checkers/operation-reference.ts';
import { plural } from '../../checkers/plural.ts';
import { counterexamplePicture } from '../html/pictures/counterexample-picture.ts';
import { callText } from '../text/operation-text.ts';
import type { ShownViolation } from './violation-kinds.ts';

export function noOrder(found: Counterexample): ShownViolation {
  return {
    reasonsTitle: 'Why no order is possible',
    details: (isWhole) => ({
      title: 'Longest valid order',
      lines: isWhole ? deadEndLines(found, 3, 20) : deadEndLines(found, 1, 6),
    }),
    picture: (input) => counterexamplePicture(found, input),
    hint: `Bars run from invocation to completion (not to scale), and the arrow is real-time order. The operation with the cross cannot be linearized${found.longestOrder.length > 1 ? ' after the numbered ones' : ''}.`,
  };
}

/** More ids than this are only counted. */
const shownIds = 30;

/** The longest orders, the state after each, and why none of the remaining operations can come next. */
function deadEndLines(
  { deadEnds, operations, among }: Counterexample,
  orders: number,
  limit: number,
): string[] {
  const byId = new Map(operations.map((operation) => [operation.id, operation]));
  const shown = among === undefined ? deadEnds.slice(0, orders) : deadEnds;
  const lines = shown.flatMap((end) => [
    ...(among === undefined ? [orderText(end)] : []),
    ...end.remaining.slice(0, limit).map(({ id, why }) => {
      const operation = byId.get(id);
      const call = operation === undefined ? '' : ` (${callText(operation.call, 100)})`;
      const isOpen = operation !== undefined && !Number.isFinite(operation.completedAt);
      const cannot = isOpen
        ? 'is not part of it'
        : among === undefined
          ? 'cannot come next'
          : 'fits into no order of the others';
      return `${operationRef(id)}${call} ${cannot}, because ${why}`;
    }),
    ...moreText(end.remaining.length + end.remainingNotListed - limit, 'operation'),
  ]);
  return [
    ...lines,
    ...moreText(deadEnds.length - shown.length, 'order of the same length', 'orders of the same length'),
  ];
}

function orderText({ order, stateBefore }: DeadEnd): string {
  if (order.length === 0)
    return `no operation can come first${stateBefore === undefined ? '' : `: the initial state is ${stateBefore}`}`;
  const state = stateBefore === undefined ? '' : `; then the state is ${stateBefore}`;
  const before = order.length - shownIds;
  const start = before > 0 ? `${plural(before, 'operation')}, then ` : '';
  return `${start}${operationRefs(order.slice(-shownIds))}${state}`;
}

function moreText(more: number, noun: string, nouns?: string): string[] {
  return more > 0 ? [plural(more, `more ${noun}`, nouns && `more ${nouns}`)] : [];
}
