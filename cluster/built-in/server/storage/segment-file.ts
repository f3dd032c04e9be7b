// One segment of the log: creating, reading and repairing it. A segment is created in advance and filled with zeros, so
// that a sync only writes data and no metadata. It gets its name when its header and first record are on disk, and then
// the directory is synced: a named segment without a first record is damaged.

import { join } from 'node:path';
import type { Index } from '../../raft/messages.ts';
import type { Disk, DiskFile } from '../host.ts';
import {
  type Chain,
  type ChainEnd,
  chainStart,
  decodeFileHeader,
  encodeFileHeader,
  encodeRecord,
  fileHeaderBytes,
  readChain,
  recordHeaderBytes,
} from './chained-record.ts';
import { decodeBatch, encodeBatch, type LogBatch } from './log-batch.ts';
import type { LogReplay } from './log-replay.ts';
import { Damage } from './storage-error.ts';
import type { StorageRules } from './storage-rules.ts';
import type { MeteredSync } from './sync-meter.ts';

export interface LogContext {
  readonly disk: Disk;
  readonly directory: string;
  readonly owner: number;
  readonly segmentBytes: number;
  readonly sync: MeteredSync;
  readonly rules: StorageRules;
}

export interface Segment {
  readonly number: number;
  /** The highest index that was ever in this segment or an older one. */
  lastIndex: Index;
}

export interface ActiveSegment extends Segment {
  readonly file: DiskFile;
  readonly path: string;
  readonly capacity: number;
  end: ChainEnd;
}

export interface Spare {
  readonly file: DiskFile;
  readonly capacity: number;
}

/**
 * One page. Linux caches a large write as one unit, and a later sync of a few bytes writes all of it again (measured on
 * ext4: 256 KiB in 8 ms instead of 4 KiB in 2 ms).
 */
const zeroPage = Buffer.alloc(4 * 1024);

export function segmentName(number: number): string {
  return `log-${String(number).padStart(8, '0')}.seg`;
}

/** `undefined` if this is not the name of a segment. */
export function segmentNumber(name: string): number | undefined {
  const digits = /^log-(\d{8})\.seg$/.exec(name)?.[1];
  return digits === undefined ? undefined : Number(digits);
}

/** Throws Damage. `link`: the end of the segment before, unless this is the oldest one. */
export function readSegment(
  { owner, rules }: Pick<LogContext, 'owner' | 'rules'>,
  bytes: Buffer,
  number: number,
  link: number | undefined,
  mayBeTorn: boolean,
): Chain {
  const header = decodeFileHeader(bytes, 'log');
  if (header.owner !== owner) throw new Damage(0, 'it belongs to another cluster or node');
  if (header.number !== number) throw new Damage(0, `it is segment ${header.number}, not ${number}`);
  if (link !== undefined && header.link !== link) {
    throw new Damage(0, `it does not continue where segment ${number - 1} ends: records are missing there`);
  }
  const chain = readChain(bytes, { mayBeTorn, rules });
  if (chain.records.length === 0) throw new Damage(fileHeaderBytes, 'the first record is missing');
  return chain;
}

/** Returns the highest index so far. Throws Damage. */
export function replayChain(replay: LogReplay, { records }: Chain): Index {
  let lastIndex = replay.state.next - 1;
  for (const { offset, body } of records) {
    try {
      replay.add(decodeBatch(body));
    } catch (error) {
      throw new Damage(offset, `a record passes its checksum but is malformed: ${(error as Error).message}`, {
        cause: error,
      });
    }
    lastIndex = Math.max(lastIndex, replay.state.next - 1);
  }
  return lastIndex;
}

/**
 * Zeroes an interrupted write. The record's header goes last: without it, the remaining bytes would look like damage if
 * this is interrupted, too.
 */
export async function clearTornWrite(
  context: LogContext,
  path: string,
  file: DiskFile,
  { end, tornBytes }: Chain,
): Promise<void> {
  const clear = async (from: number, to: number): Promise<void> => {
    if (to > from) await file.write(Buffer.alloc(to - from), end.offset + from);
    await context.sync(path, () => file.sync());
  };
  if (tornBytes > recordHeaderBytes) await clear(recordHeaderBytes, tornBytes);
  await clear(0, Math.min(recordHeaderBytes, tornBytes));
}

function sparePath({ directory }: LogContext): string {
  return join(directory, 'next-segment.tmp');
}

export async function makeSpare(context: LogContext): Promise<Spare> {
  const path = sparePath(context);
  const file = await context.disk.open(path);
  try {
    await file.truncate(0);
    for (let size = 0; size < context.segmentBytes; size += zeroPage.length) {
      await file.write(zeroPage.subarray(0, Math.min(zeroPage.length, context.segmentBytes - size)), size);
    }
    await context.sync(path, () => file.sync());
  } catch (error) {
    await file.close().catch(() => {});
    throw error;
  }
  return { file, capacity: context.segmentBytes };
}

/** The segment grows if its first record is larger than the spare file. */
export async function beginSegment(
  context: LogContext,
  number: number,
  link: number,
  batch: LogBatch,
  { file, capacity }: Spare,
): Promise<ActiveSegment> {
  const { disk, directory, owner, sync, rules } = context;
  const header = encodeFileHeader({ kind: 'log', number, owner, link });
  const { record, end } = encodeRecord(encodeBatch(batch), chainStart(header));
  const path = join(directory, segmentName(number));
  await file.write(Buffer.concat([header, record]), 0);
  await sync(path, () => file.sync());
  await disk.rename(sparePath(context), path);
  if (rules.mustSyncNames()) await sync(directory, () => disk.syncDirectory(directory));
  return { number, file, path, capacity: Math.max(capacity, end.offset), end, lastIndex: 0 };
}
