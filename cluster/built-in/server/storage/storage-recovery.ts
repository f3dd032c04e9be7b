// Prepares the storage at the start: creates missing files in a new directory, and reconciles log and snapshot after a
// crash.

import { join } from 'node:path';
import type { Snapshot } from '../../raft/messages.ts';
import {
  type DirectoryContents,
  drawIncarnation,
  type Identity,
  readDirectory,
  readIdentity,
  writeIdentity,
} from './data-directory.ts';
import type { LogReplay } from './log-replay.ts';
import type { LogContext } from './segment-file.ts';
import { SegmentedLog } from './segmented-log.ts';
import { readSnapshot, snapshotName } from './snapshot-file.ts';
import { StorageError } from './storage-error.ts';

/**
 * Creates what a new directory lacks, and upgrades one of an earlier format. Returns the incarnation, which is durable and
 * constant for the life of the directory.
 */
export async function prepareDirectory(
  context: LogContext,
  identity: Identity,
  mayCreate: boolean,
  random: () => number,
): Promise<string> {
  const { disk, directory } = context;
  const { hasIdentity, segments, snapshot } = await readDirectory(disk, directory);
  const found = hasIdentity ? await readIdentity(disk, directory, identity) : { isCurrent: false };
  const { incarnation = drawIncarnation(random) } = found;
  if (found.isCurrent) return incarnation;
  if (!hasIdentity) await makeLog(context, identity, mayCreate, segments, snapshot !== undefined);
  await writeIdentity(disk, directory, identity, incarnation);
  return incarnation;
}

async function makeLog(
  context: LogContext,
  identity: Identity,
  mayCreate: boolean,
  segments: readonly number[],
  hasSnapshot: boolean,
): Promise<void> {
  const { directory } = context;
  if (!mayCreate) {
    throw new StorageError(
      `${directory}: has no data for node ${identity.id}; if it is lost, remove the node and add it again`,
    );
  }
  if (segments.length > 0) await throwUnlessEmpty(context, segments);
  else if (hasSnapshot) throw new StorageError(`${directory}: identity and log are missing`);
  else await SegmentedLog.create(context);
}

/** The identity is created last, so without it there may be an empty log, but no entries. */
async function throwUnlessEmpty(context: LogContext, segments: readonly number[]): Promise<void> {
  const { log, replay } = await SegmentedLog.open(context, segments);
  await log.close();
  if (replay.state.next === 1 && replay.state.hardState.term === 0) return;
  throw new StorageError(`${context.directory}: identity.json is missing, and the log is not empty`);
}

export async function newestSnapshot(
  { disk, directory, owner }: LogContext,
  { snapshot }: DirectoryContents,
): Promise<Snapshot | undefined> {
  if (snapshot === undefined) return undefined;
  return readSnapshot(disk, join(directory, snapshotName(snapshot)), owner);
}

/** Throws StorageError if entries are missing between snapshot and log. */
export function throwOnGap(directory: string, replay: LogReplay, snapshot: Snapshot | undefined): void {
  const { index } = snapshot ?? { index: 0 };
  const { first } = replay;
  if (first <= index + 1) return;
  const found = snapshot === undefined ? 'there is no snapshot' : `the snapshot ends with entry ${index}`;
  throw new StorageError(`${directory}: the log begins with entry ${first}, and ${found}`);
}

/**
 * §7: a log that reaches the snapshot continues after it. A log that ends earlier, or has a different entry at its index,
 * is replaced by it.
 */
export async function reconcileLog(
  log: SegmentedLog,
  replay: LogReplay,
  snapshot: Snapshot | undefined,
): Promise<void> {
  const { index, term } = snapshot ?? { index: 0, term: 0 };
  if (replay.state.next <= index || (replay.termAt(index) ?? term) !== term) {
    await log.append({ reset: { index, term }, append: [] });
    replay.restart(index + 1);
  }
}
