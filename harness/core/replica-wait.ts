// How long a run waits for a replica that is behind, whether its reads or its position show that. Pure.

/**
 * Only time tells a replica that has stopped from one that reconnects or repairs itself on a timer, so replicas that disagree get
 * this many final timeouts. Idle time costs little in the simulator.
 */
export const repairFactors = { real: 4, virtual: 20 };
/** In the simulator, the wait then goes on for as long as it is cheap. */
const maxIdleWait = { ms: 24 * 3_600_000, systemCalls: 500_000 };

/** `systemCalls`: how many the nodes have made during the wait, if the environment counts them. */
export function extendedWaitMs(waitMs: number, systemCalls: number | undefined): number {
  const isCheap = systemCalls !== undefined && systemCalls < maxIdleWait.systemCalls;
  return isCheap ? Math.max(waitMs, maxIdleWait.ms) : waitMs;
}
