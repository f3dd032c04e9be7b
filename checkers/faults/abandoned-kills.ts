// A corruption kills its node first. If the other nodes then fail to converge, it is undone and skipped, but the node has been down.

import type { History } from '../history/history.ts';
import type { Evidence } from './fault-record.ts';
import { type FaultBandLike, faultCalls } from './fault-spans.ts';
import { traceInjections } from './fault-timeline.ts';

export interface AbandonedKill {
  readonly node: string;
  /** From the start of the call until it gave up. */
  readonly downMs: number;
  /** The call did not restart the node. */
  readonly staysDown: boolean;
}

/** The nodes that a call killed before it skipped them. */
export function abandonedKills({ nodes = {} }: Evidence): readonly AbandonedKill[] {
  return Object.entries(nodes).flatMap(([node, { status, downMs, now }]) =>
    status === 'skipped' && downMs !== undefined ? { node, downMs, staysDown: now === 'dead' } : [],
  );
}

/** Times are nanoseconds since the start of the run. */
export interface AbandonedSpan {
  readonly node: string;
  readonly from: number;
  /** The restart; Infinity if there was none. */
  readonly to: number;
}

/** Those that overlap the period. They are not among the spans of faults, because a skipped call counts for no verdict. */
export function abandonedSpans(
  history: History,
  bands: readonly FaultBandLike[],
  period: Pick<AbandonedSpan, 'from' | 'to'>,
): readonly AbandonedSpan[] {
  return traceInjections(history, faultCalls(history), bands)
    .flatMap(({ call, from, endOn }) =>
      abandonedKills(call.outcome.evidence).map(({ node, downMs, staysDown }) => {
        if (!staysDown) return { node, from, to: from + downMs * 1e6 };
        const { recovery } = endOn(node);
        return { node, from, to: recovery === undefined ? Infinity : history.time(recovery.index) };
      }),
    )
    .filter(({ from, to }) => from <= period.to && to >= period.from);
}
