// How long a run waits for a node that is behind, whether its reads or its index show that. Only time tells a node that has stopped
// from one that reconnects, installs a snapshot or repairs itself on a timer, so the wait is as long as a run can afford. Pure.

/** The wait in real time, and the least that an ordinary cluster gets in the simulator, in final timeouts. */
const timeouts = { real: 4, simulated: 20 };
const maxSimulatedMs = 24 * 3_600_000;
/** Simulated time costs only what the nodes do in it. At the default timeout, this gives an idle etcd a quarter of an hour. */
const budgetPerTimeoutMs = 20;
/** Simulating the transfer of this much data costs about as much as a system call. */
export const bytesPerSystemCall = 4096;
/** With pauses of this share of the time so far, a day takes about a hundred looks at the nodes. */
export const pauseShare = 1 / 10;

/** The wait so far, counted from the last progress. */
export interface Spent {
  readonly waitedMs: number;
  readonly systemCalls: number;
}

/** Returns the length of the whole wait. Only the Linux simulator knows what has been `spent`. */
export function catchUpWaitMs(finalTimeoutMs: number, spent?: Spent): number {
  const realTimeMs = timeouts.real * finalTimeoutMs;
  if (spent === undefined) return realTimeMs;
  const simulatedMs = timeouts.simulated * finalTimeoutMs;
  const budget = budgetPerTimeoutMs * finalTimeoutMs;
  if (spent.systemCalls < budget) return Math.max(simulatedMs, maxSimulatedMs);
  // A leader that retries in a loop waits for no timer, and simulating the whole wait would take many CPU minutes.
  const isLooping = spent.systemCalls / spent.waitedMs > budget / realTimeMs;
  return isLooping ? finalTimeoutMs : simulatedMs;
}
