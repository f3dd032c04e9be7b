// Tells what became of a write to a file: whether it was synced, and what a power loss dropped.

import { parseLosses } from '../../../simulator/power-losses.ts';
import { type FileWrite, type PowerLoss, type Sync, taskOf } from '../inspection/journal.ts';
import { covers } from './follow-operation.ts';
import type { Traffic } from './traffic.ts';

export interface WriteFate {
  /** The end of the first sync that began after the write. */
  readonly synced?: Sync;
  /** The node's next power loss, if it dropped some of these bytes, or the name of their file. `end` is exclusive. */
  readonly dropped?: {
    readonly power: PowerLoss;
    readonly start: number;
    readonly end: number;
    readonly isWholeFile: boolean;
  };
}

export function fateOf(write: FileWrite, traffic: Traffic, until: number): WriteFate {
  const syncing = new Set<string>();
  let synced: Sync | undefined;
  const later = traffic.between(write.time, until);
  for (const event of later.slice(later.indexOf(write) + 1)) {
    if (event.node !== write.node) continue;
    if (event.kind === 'sync' && covers(event, write)) syncing.add(taskOf(event));
    if (event.kind === 'synced' && syncing.has(taskOf(event))) synced ??= event;
    if (event.kind !== 'power') continue;
    const dropped = droppedBy(event, write, write.isSynchronous !== undefined || synced?.result === 0);
    return { ...(synced && { synced }), ...(dropped && { dropped }) };
  }
  return { ...(synced && { synced }) };
}

function droppedBy(
  power: PowerLoss,
  { path, offset, result }: FileWrite,
  isSynced: boolean,
): WriteFate['dropped'] {
  const losses = parseLosses(power.losses).filter((loss) => loss.path === path);
  const written = { start: offset, end: offset + result };
  if (result <= 0) return undefined;
  if (losses.some(({ kind }) => kind === 'creation' || kind === 'rename'))
    return { power, ...written, isWholeFile: true };
  // A later write to the same bytes may be what was lost.
  if (isSynced) return undefined;
  const overlaps = losses
    .flatMap((loss) =>
      loss.kind === 'content' ? [...loss.ranges, [loss.sizeAfter, loss.sizeBefore] as const] : [],
    )
    .map(([start, end]) => ({ start: Math.max(start, written.start), end: Math.min(end, written.end) }))
    .filter(({ start, end }) => start < end);
  return overlaps[0] && { power, ...overlaps[0], isWholeFile: false };
}
