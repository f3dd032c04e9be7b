// The members of the cluster (§6), and the membership that is in effect at each index.

import type { Entry, Index, Membership, NodeId, SnapshotMark } from './messages.ts';

/** All nodes that receive the log. */
export function membersOf({ voters, outgoing = [], learners }: Membership): readonly NodeId[] {
  return [...new Set([...voters, ...outgoing, ...learners])];
}

/** Validates a requested membership, as far as is possible without knowing the cluster. */
export function isWellFormed(voters: readonly NodeId[], learners: readonly NodeId[]): boolean {
  return voters.length > 0 && new Set([...voters, ...learners]).size === voters.length + learners.length;
}

interface Change {
  readonly index: Index;
  readonly membership: Membership;
}

/**
 * A membership takes effect as soon as its entry is in the log, committed or not, and ends if that entry is truncated.
 */
export class Memberships {
  /** In ascending order. The first one was in effect before the entries that the log still has. */
  #changes: readonly [Change, ...Change[]];

  constructor(base: Change, entries: readonly Entry[]) {
    this.#changes = [base];
    this.append(entries);
  }

  get current(): Membership {
    return this.#last.membership;
  }

  /** The index of the entry with the current membership, or 0 for the initial one. */
  get changedAt(): Index {
    return this.#last.index;
  }

  /** The membership before the entries that the log still has. */
  get first(): Membership {
    return this.#changes[0].membership;
  }

  asOf(index: Index): Membership {
    return (this.#changes.findLast((change) => change.index <= index) ?? this.#changes[0]).membership;
  }

  /**
   * The latest membership that is certainly committed. Since each change waits for the one before, that includes all but
   * the last, even if a crash made this node forget its commit index.
   */
  committedBy(commit: Index): Membership {
    const before = this.#changes.at(-2);
    return before === undefined || this.changedAt <= commit ? this.current : before.membership;
  }

  append(entries: readonly Entry[]): void {
    for (const { index, membership } of entries) {
      if (membership !== undefined) this.#changes = [...this.#changes, { index, membership }];
    }
  }

  truncateFrom(index: Index): void {
    const [base, ...later] = this.#changes;
    this.#changes = [base, ...later.filter((change) => change.index < index)];
  }

  /** Drops memberships that ended before this index. */
  compactTo(index: Index): void {
    const [first, ...later] = this.#changes;
    const base = later.findLast((change) => change.index <= index) ?? first;
    this.#changes = [base, ...later.filter((change) => change.index > index)];
  }

  restart({ index, membership }: SnapshotMark): void {
    this.#changes = [{ index, membership }];
  }

  get #last(): Change {
    return this.#changes.at(-1) ?? this.#changes[0];
  }
}
