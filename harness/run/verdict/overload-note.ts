// Suggests machine overload as a possible cause when a run fails or is inconclusive.

import { availableParallelism, loadavg } from 'node:os';

/** Runnable processes per CPU. The checkers and the cluster of a typical run stay below this. */
const max = 4;

/** The load in words; undefined if the CPUs can keep up. `load` is the one-minute load average. */
export function overload(
  load: number = loadavg()[0] ?? 0,
  cpuCount: number = availableParallelism(),
): string | undefined {
  if (load < max * cpuCount) return undefined;
  const on = `${cpuCount} CPU${cpuCount === 1 ? '' : 's'}`;
  return `this machine is overloaded (load ${Math.round(load)} on ${on})`;
}

/** `needsHigherRate`: the verdict already advises a higher rate, which this note must not contradict. */
export function overloadNote(
  found: string | undefined,
  { needsHigherRate = false } = {},
): string | undefined {
  const reduce = needsHigherRate ? 'fewer --nodes' : 'fewer --nodes, a lower --rate';
  return found && `${found}, which may be the cause; stop other processes, or use ${reduce}, or --env sim`;
}
