// Names an overloaded machine as a possible cause, where a run has failed or shown nothing.

import { availableParallelism, loadavg } from 'node:os';

/** Programs that want to run, for each processor. Checkers and the cluster of a usual run stay below. */
const max = 4;

/**
 * The load in words; undefined if the processors can serve it. `load`: the mean number of programs that wanted to run during the
 * last minute.
 */
export function overload(
  load: number = loadavg()[0] ?? 0,
  processors: number = availableParallelism(),
): string | undefined {
  if (load < max * processors) return undefined;
  const on = `${processors} CPU${processors === 1 ? '' : 's'}`;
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
