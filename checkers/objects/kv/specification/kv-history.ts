// A key-value history in the one form that the specification reads, and the witness that makes it valid.

import type { Json } from '../../../json.ts';

export type Version = string | number;

/** The conventions in which stores differ. */
export interface Dialect {
  /** A counter increases until the key is deleted. An opaque version is not reused for another value until then. */
  readonly versions: 'none' | 'counter' | 'opaque';
  /** The lowest value of a counter. */
  readonly minVersion: number;
  /** Whether every write gets a higher revision than the store had. */
  readonly hasRevisions: boolean;
  /** False if deletes leave the revision as it is. */
  readonly deletesTakeRevisions: boolean;
  /** Whether a delete of an absent key may take a revision and appear in the log, as in NATS. */
  readonly hasTombstones: boolean;
  /** The revision of the empty store. */
  readonly initialRevision: number;
}

/** A key that exists. The members that the store did not return are undefined. */
export interface Entry {
  readonly key: string;
  readonly value?: Json | undefined;
  readonly version?: Version | undefined;
  /** The revision of the key's last write. */
  readonly modRevision?: number | undefined;
}

export interface Change {
  readonly key: string;
  /** Undefined for a delete. */
  readonly value: Json | undefined;
}

/** The key must be absent, or exist with the version and revision that are given. */
export type Condition = 'absent' | Pick<Entry, 'version' | 'modRevision'>;

/** The keys that a page of a list covers. */
export interface Page {
  readonly after?: string | undefined;
  readonly first?: string | undefined;
  readonly last?: string | undefined;
  /** The page says nothing about the keys that it leaves out. */
  readonly hasUnknownRange?: boolean | undefined;
}

/** A get, a list or a write. */
export interface KvCall {
  /** The index of the invocation in the recorded history. */
  readonly id: number;
  readonly f: string;
  /** The prefix of a list or a batch. */
  readonly key: string;
  /** Positions in the recorded history. `completedAt` is Infinity if the outcome is unknown. */
  readonly invokedAt: number;
  readonly completedAt: number;
  readonly outcome: 'ok' | 'rejected' | 'unknown';
  /** Empty for a read. */
  readonly changes: readonly Change[];
  readonly condition?: Condition | undefined;
  /** What a read returned; undefined for a write. */
  readonly entries?: readonly Entry[] | undefined;
  readonly version?: Version | undefined;
  /** The store's revision after the call. */
  readonly revision?: number | undefined;
  /** Whether a delete found the key. */
  readonly deleted?: boolean | undefined;
  /** Whether a list shows one moment. Otherwise each key has its own. */
  readonly isAtomic?: boolean | undefined;
  readonly page?: Page | undefined;
  /** Whether a read may return any earlier state of each key. */
  readonly mayBeStale?: boolean | undefined;
}

export interface WatchEvent {
  readonly key: string;
  readonly revision: number;
  readonly isDelete: boolean;
  readonly value?: Json | undefined;
  readonly version?: Version | undefined;
}

/** One message of a watch: events, then possibly a progress notification. */
export interface WatchMessage {
  /** The invocation and the completion of the `watch` or `poll` that returned it. */
  readonly id: number;
  readonly completedAt: number;
  readonly events: readonly WatchEvent[];
  readonly progress?: number | undefined;
}

/** Consecutive messages. A failed poll may have consumed some, so another stretch begins after it. */
export interface Stretch {
  /** The first revision that must be delivered; Infinity if nothing shows where the stretch began. */
  readonly start: number;
  /** The position at which a watch without a start revision was open. Writes that were invoked later must be delivered too. */
  readonly openedAt?: number | undefined;
  readonly messages: readonly WatchMessage[];
}

export interface KvWatch {
  /** The invocation that opened it. */
  readonly id: number;
  readonly prefix: string;
  /** The first revision that it may deliver; undefined if that is unknown. */
  readonly from: number | undefined;
  /** The response in which the store said that the watch begins after its current revision, `from - 1`. */
  readonly startedBy?: Pick<WatchMessage, 'id' | 'completedAt'>;
  readonly stretches: readonly Stretch[];
  /** The invocation of the last poll, if the watch was still open at the end of the history. */
  readonly lastPoll?: number | undefined;
}

export interface KvHistory {
  readonly dialect: Dialect;
  readonly calls: readonly KvCall[];
  readonly watches: readonly KvWatch[];
}

/** The moment at which a call takes effect. */
export interface Point {
  /** An index into {@link KvHistory.calls}. */
  readonly call: number;
  /** The one key that a list which is not atomic reads here. The list's last point has no key, and reads all others. */
  readonly key?: string | undefined;
  /** The revision that a write gets; undefined if it gets none. */
  readonly revision?: number | undefined;
  /** The version that a write gives each of its keys. */
  readonly versions?: readonly (Version | undefined)[] | undefined;
}

/** Every call with a known outcome, and the indeterminate writes that took effect, in the order in which they did. */
export type Witness = readonly Point[];
