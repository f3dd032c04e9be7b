// The storage safety rules. Each is a small function, so that a mutant can replace it. STORAGE.md explains them.

import type { HardState, Index } from '../../raft/messages.ts';
import type { LogBatch } from './log-batch.ts';

/** The body of a record with a valid header. */
interface RecordBody {
  /** The end mark and the zeros after it are present. */
  readonly isEnded: boolean;
  readonly passesChecksum: boolean;
}

export const correctStorageRules = {
  /** §5, figure 2: a batch is synced before anything depends on it. */
  mustSync: (_batch: LogBatch): boolean => true,
  /** The name of a new segment is synced. */
  mustSyncNames: (): boolean => true,
  /** §7: a snapshot is synced before it gets its name. */
  mustSyncSnapshot: (): boolean => true,
  /** Figure 2: a new segment repeats term and vote, because the segment that has them may be deleted. */
  stateOfSegment: (state: HardState): HardState | undefined => state,
  /** Term, vote and entries of a batch are written together, completely or not at all. */
  writesOf: (batch: LogBatch, _former: HardState): readonly LogBatch[] => [batch],
  /**
   * After a failed sync the disk's contents are unknown, and later syncs may succeed without them. So the error is passed
   * on.
   */
  failedSync(error: unknown): void {
    throw error;
  },
  /** Whether the record is complete. */
  isWhole: ({ isEnded, passesChecksum }: RecordBody): boolean => isEnded && passesChecksum,
  /** Only an interrupted write may be cut off the end of a log. */
  mustBeInterrupted: (): boolean => true,
  /** §7: entries are deleted only if a durable snapshot covers them. */
  mayDelete: (before: Index, durableSnapshot: Index): boolean => before <= durableSnapshot + 1,
};

export type StorageRules = Readonly<typeof correctStorageRules>;
