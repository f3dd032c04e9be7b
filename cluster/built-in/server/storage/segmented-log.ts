// The log as a chain of segment files. Each batch is one record, one write and one sync. It is durable when `append`
// resolves.

import { join } from 'node:path';
import type { Index } from '../../raft/messages.ts';
import { encodeRecord } from './chained-record.ts';
import { encodeBatch, type LogBatch } from './log-batch.ts';
import { LogReplay, type LogState, stateAfter } from './log-replay.ts';
import {
  type ActiveSegment,
  beginSegment,
  clearTornWrite,
  type LogContext,
  makeSpare,
  readSegment,
  replayChain,
  type Segment,
  type Spare,
  segmentName,
} from './segment-file.ts';
import { storageError } from './storage-error.ts';

interface RecoveredLog {
  readonly log: SegmentedLog;
  readonly replay: LogReplay;
  /** Zeroed bytes of an interrupted write. */
  readonly tornBytes: number;
}

export class SegmentedLog {
  readonly #context: LogContext;
  #older: readonly Segment[];
  #current: ActiveSegment;
  #state: LogState;
  #spare: Promise<Spare> | undefined;
  #bytesWritten = 0;

  private constructor(
    context: LogContext,
    older: readonly Segment[],
    current: ActiveSegment,
    state: LogState,
  ) {
    this.#context = context;
    this.#older = older;
    this.#current = current;
    this.#state = state;
  }

  /** Creates an empty log. Rejects with the disk's error. */
  static async create(context: LogContext): Promise<void> {
    const opening = { opening: 1, hardState: { term: 0, votedFor: null }, append: [] };
    const { file } = await beginSegment(context, 1, 0, opening, await makeSpare(context));
    await file.close();
  }

  /**
   * Reads these segments, in ascending order. The last one is continued. The rest of an interrupted write is zeroed, and
   * everything that was read is synced, because a killed process may not have done it. Rejects with StorageError.
   */
  static async open(context: LogContext, numbers: readonly number[]): Promise<RecoveredLog> {
    const replay = new LogReplay();
    const segments: Segment[] = [];
    let link: number | undefined;
    for (const number of numbers) {
      const path = join(context.directory, segmentName(number));
      try {
        const file = await context.disk.open(path);
        const bytes = await file.read();
        const isLast = number === numbers.at(-1);
        const chain = readSegment(context, bytes, number, link, isLast);
        const segment = { number, lastIndex: replayChain(replay, chain) };
        if (isLast) {
          await clearTornWrite(context, path, file, chain);
          const current = { ...segment, file, path, capacity: bytes.length, end: chain.end };
          return {
            log: new SegmentedLog(context, segments, current, replay.state),
            replay,
            tornBytes: chain.tornBytes,
          };
        }
        await file.close();
        segments.push(segment);
        link = chain.end.link;
      } catch (error) {
        throw storageError(path, error);
      }
    }
    throw storageError(context.directory, new Error('the log is missing'));
  }

  /** Rejects with StorageError. After a disk failure the file's contents are unknown. */
  async append(batch: LogBatch): Promise<void> {
    try {
      for (const write of this.#context.rules.writesOf(batch, this.#state.hardState))
        await this.#append(write);
    } catch (error) {
      throw storageError(this.#current.path, error);
    }
  }

  async #append(batch: LogBatch): Promise<void> {
    const state = stateAfter(this.#state, batch);
    const current = this.#current;
    const { record, end } = encodeRecord(encodeBatch(batch), current.end);
    if (end.offset > current.capacity) {
      await this.#rotate(batch);
    } else {
      await current.file.write(record, current.end.offset);
      if (this.#context.rules.mustSync(batch)) {
        await this.#context.sync(current.path, () => current.file.sync());
      }
      this.#bytesWritten += record.length;
      current.end = end;
    }
    this.#state = state;
    this.#current.lastIndex = Math.max(this.#current.lastIndex, state.next - 1);
    if (this.#current.end.offset > this.#current.capacity / 2) this.#prepareSpare();
  }

  /** Deletes segments that only have entries before this index. A durable snapshot must cover them. */
  async compact(index: Index): Promise<void> {
    const { disk, directory, sync } = this.#context;
    const kept = this.#older.findIndex(({ lastIndex }) => lastIndex >= index);
    const deleted = kept === -1 ? this.#older : this.#older.slice(0, kept);
    if (deleted.length === 0) return;
    this.#older = this.#older.slice(deleted.length);
    for (const { number } of deleted) await disk.remove(join(directory, segmentName(number)));
    await sync(directory, () => disk.syncDirectory(directory));
  }

  get segments(): number {
    return this.#older.length + 1;
  }

  /** Records, headers, and the zeros of new segments. */
  get bytesWritten(): number {
    return this.#bytesWritten;
  }

  async close(): Promise<void> {
    const spare = await this.#spare?.catch(() => undefined);
    await spare?.file.close();
    await this.#current.file.close();
  }

  async #rotate(batch: LogBatch): Promise<void> {
    const { number, end, file, lastIndex } = this.#current;
    let spare: Spare;
    try {
      spare = await (this.#spare ?? this.#makeSpare());
    } catch (error) {
      // The disk was full when the spare was created. There may be space now.
      if (this.#spare === undefined || !isOutOfSpace(error)) throw error;
      spare = await this.#makeSpare();
    }
    this.#spare = undefined;
    const hardState = batch.hardState ?? this.#context.rules.stateOfSegment(this.#state.hardState);
    const opening = { opening: this.#state.next, ...batch, ...(hardState && { hardState }) };
    const created = await beginSegment(this.#context, number + 1, end.link, opening, spare);
    this.#bytesWritten += created.end.offset;
    this.#older = [...this.#older, { number, lastIndex }];
    this.#current = { ...created, lastIndex };
    await file.close();
  }

  /** A failure is reported by the batch that needs the spare. It tries again if there was no space. */
  #prepareSpare(): void {
    if (this.#spare !== undefined) return;
    this.#spare = this.#makeSpare();
    this.#spare.catch(() => {});
  }

  async #makeSpare(): Promise<Spare> {
    const spare = await makeSpare(this.#context);
    this.#bytesWritten += spare.capacity;
    return spare;
  }
}

function isOutOfSpace(error: unknown): boolean {
  return error instanceof Error && 'code' in error && error.code === 'ENOSPC';
}
