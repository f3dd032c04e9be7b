// Finds the nodes that answer none of a kind of call. As many nodes as served it in the warm-up must serve it again, so a new leader or a
// standby may take over.

import { kindOfCall } from '../record/ended-calls.ts';
import type { Loss } from './losses.ts';
import { type CountedCall, isAnswered } from './read-laps.ts';

/** For the calls to the nodes of one role. */
export function silentServices(now: readonly CountedCall[], warmUp: readonly CountedCall[]): readonly Loss[] {
  return [...Map.groupBy(now, kindOfCall)].flatMap(([kind, own]) => {
    const served = servingNodes(warmUp.filter((call) => kindOfCall(call) === kind));
    const answering = nodesOf(own.filter(isAnswered));
    if (answering.size >= served.size) return [];
    return [...served.difference(answering)].flatMap((node) => {
      const failed = own.filter((call) => call.node === node);
      const [example, calls] = [failed.at(-1), failed.length];
      return example === undefined ? [] : ({ of: 'service', example, failures: calls, calls } as const);
    });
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
