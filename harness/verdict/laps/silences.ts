// Finds the services that answer nothing. As many nodes as served a kind of call in the warm-up must serve it again, so a new leader or a
// standby may take over. Pure.

import { type CountedCall, isAnswered, type Service } from '../../facts/tally.ts';

/** For the calls to the nodes of one role. */
export function silentServices(
  now: readonly CountedCall[],
  warmUp: readonly CountedCall[],
): readonly Service[] {
  return [...Map.groupBy(now, ({ call }) => call)].flatMap(([call, own]) => {
    const served = servingNodes(warmUp.filter((each) => each.call === call));
    const called = nodesOf(own);
    const answering = nodesOf(own.filter(isAnswered));
    if (answering.size >= served.size) return [];
    return [...served.intersection(called).difference(answering)].map((node) => ({ node, call }));
  });
}

/** The nodes that served these calls of one kind side by side, which a leader and its successor did not. */
function servingNodes(calls: readonly CountedCall[]): ReadonlySet<string> {
  let takeover = 0;
  for (const node of nodesOf(calls)) {
    const firstAnswer = calls.findIndex((each) => each.node === node && isAnswered(each));
    if (firstAnswer > calls.findIndex((each) => each.node === node))
      takeover = Math.max(takeover, firstAnswer);
  }
  return nodesOf(calls.slice(takeover).filter(isAnswered));
}

function nodesOf(calls: readonly CountedCall[]): ReadonlySet<string> {
  return new Set(calls.map(({ node }) => node));
}
