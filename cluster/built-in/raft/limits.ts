// Limits on messages and queues, so that a slow or lost message delays little and no queue grows without bound. Lengths
// refer to `data`, in UTF-16 code units.

/** The size of one append. It always carries at least one entry, however long that is. */
export const appendLimits = { entries: 256, dataLength: 256 * 1024 };

export const defaultLimits = {
  /** Entries sent to a follower and not acknowledged yet. */
  entriesInFlight: 1024,
  /** Their total length. At least one entry is always sent. */
  lengthInFlight: 4 * 1024 * 1024,
  /**
   * Unacknowledged appends with entries, and unacknowledged read rounds, per follower. More would just queue up on a slow
   * link. Entries held back here are later batched into one append, and one round serves all waiting reads.
   */
  appendsInFlight: 128,
  roundsInFlight: 32,
  /** The size of a snapshot chunk. */
  chunkLength: 256 * 1024,
  /** The leader refuses proposals while this much data is uncommitted. One proposal is always accepted. */
  uncommittedLength: 16 * 1024 * 1024,
  /** Reads that wait for confirmation. */
  pendingReads: 10_000,
  /** Entries before the snapshot that are kept for followers that lag a little. */
  keepEntries: 1_000,
  /** A learner can be promoted if it lacks at most this many entries. */
  learnerLag: 1_000,
};

export type Limits = Readonly<typeof defaultLimits>;
