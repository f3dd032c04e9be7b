// Finds the nodes or clients whose final state a history does not show.

import type { History } from '../history/history.ts';
import type { Operation } from '../history/operation.ts';
import type { ObjectOperations } from '../objects/object-checker.ts';

/**
 * Nodes that clients called, but that answered none of the `finalReads`. Without nodes, a client stands for its node, and counts
 * only if it ended with a read that failed after the position `changedAt`.
 */
export function withoutFinalRead(
  { history, operations, failed }: ObjectOperations,
  finalReads: readonly Operation[],
  changedAt: number,
): readonly string[] {
  const all = [...operations, ...failed].sort((a, b) => a.id - b.id);
  const clients = clientsOf(history);
  const nameOf = ({ node, process }: Operation): string => node ?? `process ${clients.get(process)}`;
  const answered = new Set(finalReads.map(nameOf));
  const lastCalls = new Map(all.map((operation) => [nameOf(operation), operation]));
  const isMissing = ({ node, call, result, invokedAt }: Operation): boolean =>
    (node !== undefined && finalReads.length > 0) ||
    (call.f === 'read' && result === undefined && invokedAt > changedAt);
  return [...lastCalls]
    .filter(([name, last]) => !answered.has(name) && isMissing(last))
    .map(([, { node, process }]) => node ?? `process ${process}`)
    .sort();
}

const clientsByHistory = new WeakMap<History, ReadonlyMap<number, number>>();

/** By process: the first process of its client. After an unknown outcome, a client continues as a new process. */
function clientsOf(history: History): ReadonlyMap<number, number> {
  const known = clientsByHistory.get(history);
  if (known !== undefined) return known;
  const clients = new Map<number, number>();
  const waiting: number[] = [];
  for (let index = 0; index < history.length; index++) {
    const process = history.process(index);
    if (process === 'nemesis') continue;
    if (!clients.has(process)) clients.set(process, waiting.shift() ?? process);
    if (history.type(index) === 'info') waiting.push(clients.get(process) as number);
  }
  clientsByHistory.set(history, clients);
  return clients;
}
