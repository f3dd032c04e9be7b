// The periods in which a node was down for a corruption that was then skipped. No fault span covers them.

import { abandonedKills } from '../../checkers/faults/abandoned-kills.ts';
import { type FaultCall, faultCalls } from '../../checkers/faults/fault-spans.ts';
import type { History } from '../../checkers/history/history.ts';
import { nanosPerMs } from '../../harness/core/time/clock.ts';

/** Times are nanoseconds since the start of the run. */
export interface AbandonedOutage {
  readonly node: string;
  readonly from: number;
  /** The restart; Infinity if there was none. */
  readonly to: number;
}

/** The outages that overlap the period. */
export function abandonedOutages(history: History, since: number, until: number): readonly AbandonedOutage[] {
  const calls = faultCalls(history);
  return calls
    .flatMap(({ index, completion, outcome }) =>
      abandonedKills(outcome.evidence).map(({ node, downMs, staysDown }) => {
        const from = history.time(index);
        if (!staysDown) return { node, from, to: from + downMs * nanosPerMs };
        const restart = calls.find((call) => call.completion > completion && revives(call, node));
        return { node, from, to: restart === undefined ? Infinity : history.time(restart.index) };
      }),
    )
    .filter(({ from, to }) => from <= until && to >= since);
}

/** Whether the call restarted or resumed the node. */
export function revives({ outcome: { evidence } }: FaultCall, node: string): boolean {
  const seen = evidence.nodes?.[node];
  return (
    seen?.status === 'applied' && seen.now === 'running' && (seen.was === 'dead' || seen.was === 'paused')
  );
}
