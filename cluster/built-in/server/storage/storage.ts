// The persistent state of a node: hard state, log and snapshot. The caller batches its writes. STORAGE.md describes the
// files.

import { join } from 'node:path';
import type { Effects, Entry, HardState, Index, Snapshot } from '../../raft/messages.ts';
import type { DirectoryLock, Host } from '../host.ts';
import { type Identity, ownerOf, readDirectory } from './data-directory.ts';
import type { LogContext } from './segment-file.ts';
import { SegmentedLog } from './segmented-log.ts';
import { snapshotName, writeSnapshot } from './snapshot-file.ts';
import { StorageError, storageError } from './storage-error.ts';
import { newestSnapshot, prepareDirectory, reconcileLog, throwOnGap } from './storage-recovery.ts';
import { correctStorageRules, type StorageRules } from './storage-rules.ts';
import { type MeteredSync, SyncMeter } from './sync-meter.ts';

export type Persist = NonNullable<Effects['persist']>;
type StorageHost = Pick<Host, 'disk' | 'clock' | 'log' | 'random'>;

export interface StorageOptions {
  /** Size of a log segment. */
  readonly segmentBytes?: number;
  /**
   * If false, rejects a directory without this node's data, because the data may have been lost.
   */
  readonly mayCreate?: boolean;
  readonly rules?: StorageRules;
}

export interface RecoveredStorage {
  readonly storage: Storage;
  /** See data-directory.ts. */
  readonly incarnation: string;
  readonly hardState: HardState;
  readonly snapshot?: Snapshot;
  /** Without gaps. The first entry is at the latest the one after the snapshot. */
  readonly entries: readonly Entry[];
  /** Bytes of an interrupted write that were removed from the end of the log. */
  readonly tornBytes: number;
}

export const defaultSegmentBytes = 4 * 1024 * 1024;

export class Storage {
  readonly #context: LogContext;
  readonly #lock: DirectoryLock;
  readonly #log: SegmentedLog;
  readonly meter: SyncMeter;
  #snapshotIndex: Index;
  #failure: StorageError | undefined;
  #isWriting = false;
  /** Snapshots and deletions run one after the other. */
  #background: Promise<void> = Promise.resolve();
  #snapshotBytes = 0;

  private constructor(
    context: LogContext,
    lock: DirectoryLock,
    log: SegmentedLog,
    meter: SyncMeter,
    snapshotIndex: Index,
  ) {
    this.#context = context;
    this.#lock = lock;
    this.#log = log;
    this.meter = meter;
    this.#snapshotIndex = snapshotIndex;
  }

  /**
   * Opens or creates the data of this node. Everything that it returns is durable. Rejects with StorageError if the
   * directory is in use or belongs to another node, or if a file is damaged (named, with the offset).
   */
  static async open(
    host: StorageHost,
    directory: string,
    identity: Identity,
    {
      segmentBytes = defaultSegmentBytes,
      mayCreate = true,
      rules = correctStorageRules,
    }: StorageOptions = {},
  ): Promise<RecoveredStorage> {
    const { disk } = host;
    try {
      await disk.makeDirectory(directory);
      const lock = await disk.lock(directory);
      const meter = new SyncMeter(host);
      const sync: MeteredSync = (path, work) =>
        meter.measure(path, work).catch((error: unknown) => rules.failedSync(error));
      const context = { disk, directory, owner: ownerOf(identity), segmentBytes, sync, rules };
      try {
        // Names from a killed process may be unsynced. They must be durable before other files are deleted because of
        // them.
        if ((await disk.list(directory)).length > 0) {
          await meter.measure(directory, () => disk.syncDirectory(directory));
        }
        const incarnation = await prepareDirectory(context, identity, mayCreate, () => host.random());
        return { incarnation, ...(await Storage.#recover(context, lock, meter)) };
      } catch (error) {
        lock.release();
        throw error;
      }
    } catch (error) {
      throw storageError(directory, error);
    }
  }

  static async #recover(
    context: LogContext,
    lock: DirectoryLock,
    meter: SyncMeter,
  ): Promise<Omit<RecoveredStorage, 'incarnation'>> {
    const { disk, directory } = context;
    const contents = await readDirectory(disk, directory);
    const snapshot = await newestSnapshot(context, contents);
    const { log, replay, tornBytes } = await SegmentedLog.open(context, contents.segments);
    try {
      throwOnGap(directory, replay, snapshot);
      // Before the first write, which may create a segment with the name of a leftover.
      for (const name of contents.leftovers) await disk.remove(join(directory, name));
      await reconcileLog(log, replay, snapshot);
    } catch (error) {
      await log.close();
      throw error;
    }
    return {
      storage: new Storage(context, lock, log, meter, snapshot?.index ?? 0),
      hardState: replay.state.hardState,
      ...(snapshot && { snapshot }),
      entries: replay.entries,
      tornBytes,
    };
  }

  /**
   * Resolves when everything is on stable storage. A disk error is final: after a failed sync the disk's contents are
   * unknown, and a later successful sync would not reveal it. So all further calls are refused.
   */
  async persist(changes: Persist): Promise<void> {
    if (this.#isWriting) throw new StorageError(`${this.#context.directory}: written to twice at once`);
    if (this.#failure !== undefined) throw this.#failure;
    this.#isWriting = true;
    try {
      await this.#write(changes);
    } catch (error) {
      throw this.#failed(error);
    } finally {
      this.#isWriting = false;
    }
    if (changes.compactTo !== undefined) this.#compact(changes.compactTo);
  }

  /**
   * Can run during `persist`. Durable when it resolves; entries up to its index can be compacted then. Ignores a snapshot
   * that is not newer than the current one.
   */
  saveSnapshot(snapshot: Snapshot): Promise<void> {
    return this.#inBackground(async () => {
      const { disk, directory, owner, sync, rules } = this.#context;
      if (snapshot.index <= this.#snapshotIndex) return;
      const path = join(directory, snapshotName(snapshot.index));
      this.#snapshotBytes += await writeSnapshot(disk, path, owner, snapshot, sync, rules);
      const former = this.#snapshotIndex;
      this.#snapshotIndex = snapshot.index;
      if (former > 0) await disk.remove(join(directory, snapshotName(former)));
    });
  }

  /** All written bytes, including the zeros of segments created in advance. */
  get bytesWritten(): number {
    return this.#log.bytesWritten + this.#snapshotBytes;
  }

  get segments(): number {
    return this.#log.segments;
  }

  /** Waits for the current batch. No writes are allowed afterwards. */
  async close(): Promise<void> {
    await this.#background.catch(() => {});
    this.#failure ??= new StorageError(`${this.#context.directory}: closed`);
    await this.#log.close();
    this.#lock.release();
  }

  #write({ hardState, snapshot, truncateFrom, append }: Persist): Promise<void> | undefined {
    const rest = { ...(truncateFrom !== undefined && { truncateFrom }), append };
    if (snapshot !== undefined) return this.#replaceLog(hardState, snapshot, rest);
    if (hardState !== undefined) return this.#log.append({ hardState, ...rest });
    return truncateFrom === undefined && append.length === 0 ? undefined : this.#log.append(rest);
  }

  /**
   * §7: replaces the log by a snapshot from the leader. The hard state is written first, because it must not be older
   * than the snapshot's term, then the snapshot, then the reset of the log. If a crash prevents the last step, `open`
   * finds a log that does not reach the snapshot, and repeats it.
   */
  async #replaceLog(
    hardState: HardState | undefined,
    snapshot: Snapshot,
    { truncateFrom = 0, append }: Pick<Persist, 'truncateFrom' | 'append'>,
  ): Promise<void> {
    const { index, term } = snapshot;
    if (hardState !== undefined) await this.#log.append({ hardState, append: [] });
    await this.saveSnapshot(snapshot);
    await this.#log.append({
      reset: { index, term },
      ...(truncateFrom > index && { truncateFrom }),
      append,
    });
  }

  #compact(index: Index): void {
    if (!this.#context.rules.mayDelete(index, this.#snapshotIndex)) {
      const durable = `the newest durable snapshot is ${this.#snapshotIndex}`;
      throw new StorageError(
        `${this.#context.directory}: entries before ${index} are still needed: ${durable}`,
      );
    }
    // The next batch reports a failure.
    this.#inBackground(() => this.#log.compact(index)).catch(() => {});
  }

  #inBackground(work: () => Promise<void>): Promise<void> {
    const done = this.#background.then(() => this.#guard(work));
    this.#background = done.catch(() => {});
    return done;
  }

  /** Any failure is final. */
  async #guard(work: () => Promise<void>): Promise<void> {
    if (this.#failure !== undefined) throw this.#failure;
    try {
      await work();
    } catch (error) {
      throw this.#failed(error);
    }
  }

  #failed(error: unknown): StorageError {
    this.#failure ??= storageError(this.#context.directory, error);
    return this.#failure;
  }
}
