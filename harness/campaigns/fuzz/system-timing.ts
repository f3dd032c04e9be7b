// How fast a system is, as a campaign measured it. Its trials are scaled to these figures.

import * as v from 'valibot';

export const systemTimingShape = v.object({
  /** From the first start of the nodes to the first write. */
  startMs: v.number(),
  /** The median of operations without faults. */
  latencyMs: v.number(),
  /** From the loss of the leader to the next write; at least the start, up to 5 s, if the leader was not known. Absent if nothing took over. */
  failoverMs: v.exactOptional(v.number()),
  /** The median of up to three failovers, each until another node led. Absent if no known leader was replaced. */
  electionMs: v.exactOptional(v.number()),
  /** From the heal until the node is ready and a write has succeeded. Absent if that did not happen. */
  recoveryMs: v.exactOptional(v.number()),
});

export type SystemTiming = Readonly<v.InferOutput<typeof systemTimingShape>>;
