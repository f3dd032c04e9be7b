// How harsh a run is. Every rate is a probability.

import type { Random } from '../../../../core/random.ts';

export interface Conditions {
  readonly lossRate: number;
  readonly duplicationRate: number;
  /** For each message: the network holds it for up to several election timeouts. */
  readonly delayRate: number;
  /** For each message: it waits inside a node, before it is sent or after it is received. */
  readonly stallRate: number;
  /** For each tick. */
  readonly proposalRate: number;
  readonly partitionRate: number;
  readonly crashRate: number;
  /** For each vote reply: its sender restarts at once. Random crashes rarely hit an election. */
  readonly voterCrashRate: number;
}

export function drawConditions(random: Random): Conditions {
  return {
    lossRate: random.pick([0, 0.02, 0.1]),
    duplicationRate: random.pick([0, 0.02, 0.1]),
    delayRate: random.pick([0, 0.05, 0.2]),
    stallRate: random.pick([0, 0.02, 0.1]),
    proposalRate: random.pick([0.08, 0.15, 0.3]),
    partitionRate: random.pick([0.01, 0.03, 0.05]),
    crashRate: random.pick([0.005, 0.02, 0.04]),
    voterCrashRate: random.pick([0, 0.1, 0.4]),
  };
}
