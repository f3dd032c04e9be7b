// Names the nodes that never served again after all faults were healed, although the rest of the cluster did.

import type { CheckResult } from '../checker.ts';
import type { History } from '../history/history.ts';
import { plural } from '../plural.ts';
import { durationText, momentText } from '../time-text.ts';
import { awaitLeaderCall } from './liveness.ts';

interface NodeCalls {
  /** When it last answered a call; absent if it never did. */
  answeredAt?: number;
  /** The calls since then that were invoked after the heal. */
  unanswered: number;
}

/** A single failed call may be bad luck. */
const minUnanswered = 2;

/** Undefined if there is no such node. The result is valid, because in some stores a deposed leader rightly refuses all calls. One that refuses as followers do is left out. */
export function unrecoveredNodesResult(history: History): CheckResult | undefined {
  const nodes = new Map<string, NodeCalls>();
  let healedAt = Infinity;
  let isWarmUp = false;
  /** The refusals that followers gave before any fault. */
  const usual = new Set<string>();
  for (let index = 0; index < history.length; index++) {
    if (history.type(index) !== 'invoke') continue;
    if (history.isNemesis(index) && history.f(index) === awaitLeaderCall) healedAt = history.time(index);
    if (history.isNemesis(index) && history.f(index) === 'phase')
      isWarmUp = history.value(index) === 'warm-up';
    const completion = history.partner(index);
    const node = history.node(index);
    if (history.isNemesis(index) || node === undefined || completion === -1) continue;
    const calls = nodes.get(node) ?? { unanswered: 0 };
    nodes.set(node, calls);
    if (history.type(completion) === 'ok' || history.operation(index)?.result !== undefined) {
      calls.answeredAt = history.time(completion);
      calls.unanswered = 0;
      continue;
    }
    const { code, message = '' } = history.error(completion) ?? {};
    const refusal = `${code} ${message.replaceAll(/\S*\d\S*/g, '')}`;
    if (isWarmUp && message !== '') usual.add(refusal);
    // The adapter lists a follower's refusal as definite.
    const isOfFollower = code === 'refused' || usual.has(refusal);
    if (history.time(index) >= healedAt && !isOfFollower) calls.unanswered++;
  }
  const end = history.length === 0 ? 0 : history.time(history.length - 1);
  const stuck = [...nodes].flatMap(([node, { answeredAt = Infinity, unanswered }]) =>
    answeredAt < healedAt && unanswered >= minUnanswered ? [{ node, answeredAt, unanswered }] : [],
  );
  if (stuck.length === 0) return undefined;
  const caveat = stuck
    .map(
      ({ node, answeredAt, unanswered }) =>
        `${node} never served again after ${momentText(answeredAt, 1)}: none of its ${plural(unanswered, 'call')} succeeded in the ${durationText(end - healedAt)} after all faults were healed`,
    )
    .join('; ');
  return {
    validity: 'valid',
    summary: caveat,
    caveat,
    details: { unrecovered: stuck.map(({ node }) => node) },
  };
}
