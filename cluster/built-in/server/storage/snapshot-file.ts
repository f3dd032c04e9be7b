// A snapshot file. It gets its name when all of it is on disk, so a named file that cannot be read is damaged. STORAGE.md
// describes the format.

import { dirname } from 'node:path';
import type { Index, Snapshot, SnapshotMark } from '../../raft/messages.ts';
import type { Disk, DiskFile } from '../host.ts';
import { chainStart, decodeFileHeader, encodeFileHeader, encodeRecord, readChain } from './chained-record.ts';
import { Damage, storageError } from './storage-error.ts';
import { correctStorageRules, type StorageRules } from './storage-rules.ts';
import type { MeteredSync } from './sync-meter.ts';

export function snapshotName(index: Index): string {
  return `snapshot-${String(index).padStart(16, '0')}.snap`;
}

/** `undefined` if this is not the name of a snapshot. */
export function snapshotIndex(name: string): Index | undefined {
  const digits = /^snapshot-(\d{16})\.snap$/.exec(name)?.[1];
  return digits === undefined ? undefined : Number(digits);
}

/**
 * Writes a temporary file, syncs and renames it, and syncs the directory. Durable when it resolves, with the number of
 * bytes. Rejects with the disk's error.
 */
export async function writeSnapshot(
  disk: Disk,
  path: string,
  owner: number,
  snapshot: Snapshot,
  sync: MeteredSync,
  rules: Pick<StorageRules, 'mustSyncSnapshot'> = correctStorageRules,
): Promise<number> {
  const unfinished = `${path}.tmp`;
  const file = await disk.open(unfinished);
  let bytes: number;
  try {
    await file.truncate(0);
    bytes = await writeRecords(file, owner, snapshot);
    if (rules.mustSyncSnapshot()) await sync(unfinished, () => file.sync());
  } finally {
    await file.close();
  }
  await disk.rename(unfinished, path);
  await sync(dirname(path), () => disk.syncDirectory(dirname(path)));
  return bytes;
}

async function writeRecords(file: DiskFile, owner: number, { data, ...mark }: Snapshot): Promise<number> {
  const header = encodeFileHeader({ kind: 'snapshot', number: mark.index, owner, link: 0 });
  await file.write(header, 0);
  let at = chainStart(header);
  const pieces = data === '' ? [] : [data];
  for (const text of [JSON.stringify({ ...mark, pieces: pieces.length } satisfies Contents), ...pieces]) {
    const { record, end } = encodeRecord(Buffer.from(text, 'utf8'), at);
    await file.write(record, at.offset);
    at = end;
  }
  return at.offset;
}

interface Contents extends SnapshotMark {
  /** The number of data records. Later versions write one; earlier ones split a large state. */
  readonly pieces: number;
}

/** Rejects with StorageError. */
export async function readSnapshot(disk: Disk, path: string, owner: number): Promise<Snapshot> {
  try {
    const file = await disk.open(path);
    try {
      return decodeSnapshot(await file.read(), owner);
    } finally {
      await file.close();
    }
  } catch (error) {
    throw storageError(path, error);
  }
}

function decodeSnapshot(bytes: Buffer, owner: number): Snapshot {
  const header = decodeFileHeader(bytes, 'snapshot');
  if (header.owner !== owner) throw new Damage(0, 'it belongs to another cluster or node');
  const { records, end } = readChain(bytes, { mayBeTorn: false });
  const [first, ...rest] = records.map(({ body }) => body.toString('utf8'));
  if (first === undefined) throw new Damage(end.offset, 'the snapshot ends here');
  const { pieces, ...mark } = JSON.parse(first) as Contents;
  if (mark.index !== header.number)
    throw new Damage(0, `the header has index ${header.number}, not ${mark.index}`);
  if (rest.length !== pieces || end.offset !== bytes.length) {
    throw new Damage(end.offset, 'the snapshot ends here, or should have ended');
  }
  return { ...mark, data: rest.join('') };
}
