// Assigns operations to client threads. A thread continues under a new process number after an unknown outcome.

import type { Operations } from './operations.ts';

interface Lifetime {
  readonly process: number;
  readonly from: number;
  to: number;
}

/**
 * The thread of each operation, numbered as its first process. A history file does not say how many threads it had. If it has
 * more than `maxRows` processes, each takes over the thread of one that has ended.
 */
export function threadsOf(operations: Operations, maxRows: number): Int32Array {
  const processes = Int32Array.from(operations.columns.process);
  const { threads } = operations.data;
  if (threads > 0) return processes.map((process) => process % threads);
  const lifetimes = lifetimesOf(processes, operations);
  if (lifetimes.length <= maxRows) return processes;
  const byEnd = [...lifetimes].sort((a, b) => a.to - b.to);
  const threadOf = new Map<number, number>();
  let reused = 0;
  for (const { process, from } of lifetimes) {
    const ended = byEnd[reused] as Lifetime;
    const isFree = ended.to < from;
    threadOf.set(process, isFree ? (threadOf.get(ended.process) as number) : process);
    if (isFree) reused++;
  }
  return processes.map((process) => threadOf.get(process) as number);
}

/** In order of their start. They are measured in history indexes, because times can be equal. */
function lifetimesOf(processes: Int32Array, { columns: { step, span } }: Operations): Lifetime[] {
  const lifetimes = new Map<number, Lifetime>();
  let index = 0;
  for (const [op, process] of processes.entries()) {
    index += step[op] as number;
    const to = index + (span[op] as number);
    const lifetime = lifetimes.get(process);
    if (lifetime === undefined) lifetimes.set(process, { process, from: index, to });
    else lifetime.to = Math.max(lifetime.to, to);
  }
  return [...lifetimes.values()];
}
