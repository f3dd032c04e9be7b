// The data of the search: steps, each of which accesses some keys at one moment, and the state of each key.

import type { KnownRevision } from '../facts/facts.ts';

/** Values and opaque versions are numbered from 0. */
export const ABSENT = -1;
/** In an access: any value will do. In a state: the value of one of the key's indeterminate writes. */
export const SOME_VALUE = -2;
/** The access does not write. */
export const NO_WRITE = -3;

/** A version or revision that is not known, or does not apply. Every comparison with it is false, even that with itself. */
export const UNKNOWN = Number.NaN;

export function isKnown(versionOrRevision: number): boolean {
  return !Number.isNaN(versionOrRevision);
}

/** What an access needs. `other`: absent, or not at the version and revision. `present-or-absent`: a delete that may find nothing. */
export type Need = 'nothing' | 'absent' | 'present' | 'other' | 'present-or-absent';

const noAccesses: readonly Access[] = [];

// Members that can be UNKNOWN are set in the constructors: with NaN as its initializer, V8 boxes the member in every instance.
export class Step {
  /** The index of the call; -1 for a step that only requires a revision to have been reached. */
  readonly call: number;
  readonly invokedAt: number;
  /** Infinity for an indeterminate write of which nothing was seen, which need not take effect. */
  readonly deadline: number;
  /** The store's revision after the step; may be UNKNOWN. */
  readonly stamp: number;
  accesses: readonly Access[] = noAccesses;
  isWrite = false;
  /** Whether the step is one key of a list that is not atomic. */
  isPart = false;
  /** The interchangeable steps among which an optional step is. */
  pool: Pool | undefined = undefined;
  isDone = false;
  /** The revision that the write took; UNKNOWN if none. */
  revision: number;
  /** Links the pending steps without a stamp, by invocation. */
  previous: Step | undefined = undefined;
  next: Step | undefined = undefined;

  constructor(call: number, invokedAt: number, deadline: number, stamp: number) {
    this.call = call;
    this.invokedAt = invokedAt;
    this.deadline = deadline;
    this.stamp = stamp;
    this.revision = UNKNOWN;
  }
}

export class Access {
  readonly step: Step;
  readonly key: Key;
  need: Need = 'nothing';
  value = SOME_VALUE;
  version: number;
  modRevision: number;
  /** The only write that can have stored the value that this access needs. */
  source: Access | undefined = undefined;
  /** A value, ABSENT or NO_WRITE. */
  writes = NO_WRITE;
  newVersion: number;
  /** The number of pending accesses whose source this is, and the last invocation among all of them. */
  readers = 0;
  lastReader = -1;
  /** The key's state before the step was done, and with what the step learned from reading it. */
  before: KeyState | undefined = undefined;
  found: KeyState | undefined = undefined;
  /** Links the pending accesses of the key, by invocation. */
  previous: Access | undefined = undefined;
  next: Access | undefined = undefined;

  constructor(step: Step, key: Key) {
    this.step = step;
    this.key = key;
    this.version = this.modRevision = this.newVersion = UNKNOWN;
  }
}

/** Optional steps that nothing tells apart. They are used in the order of their invocation. */
export interface Pool {
  readonly steps: Step[];
  used: number;
}

/** A linked list of versions, each with the value that had it. */
export interface Versions {
  readonly version: number;
  readonly value: number;
  readonly rest: Versions | undefined;
  /** A hash of the whole list, independent of its order. */
  readonly hash: number;
  /** Whether the search chose one of the versions. */
  readonly hasGuess: boolean;
}

export interface KeyState {
  readonly value: number;
  readonly version: number;
  readonly modRevision: number;
  readonly source: Access | undefined;
  /** For a counter: the lowest version that the current write can have. */
  readonly minVersion: number;
  /** While the version is unknown: those that rejections have ruled out. */
  readonly excluded: Versions | undefined;
  /** For opaque versions: the versions of the writes since the key was last absent. */
  readonly past: Versions | undefined;
  /** Whether the search chose the version. */
  readonly isGuess: boolean;
}

export const absent: KeyState = {
  value: ABSENT,
  version: UNKNOWN,
  modRevision: UNKNOWN,
  source: undefined,
  minVersion: UNKNOWN,
  excluded: undefined,
  past: undefined,
  isGuess: false,
};

/** The indeterminate writes of a key of which nothing was seen. */
export interface OptionalWrites {
  readonly all: Pool[];
  /** The pools that need a particular version or revision, by that number, and the others. */
  readonly byCondition: Map<number, Pool[]>;
  readonly general: Pool[];
  /** By value, including ABSENT and SOME_VALUE: the first invocation of a write that stores it. */
  readonly firstInvoked: Map<number, number>;
  /** The first invocation among all of them. */
  earliest: number;
  /** Identifies the set of those that have been used. */
  usedHash: number;
}

export class Key {
  readonly id: number;
  readonly name: string;
  state = absent;
  /** The first pending access. */
  first: Access | undefined = undefined;
  /** The number of pending steps that depend on the key. Without any, its state no longer matters. */
  pending = 0;
  optional: OptionalWrites | undefined = undefined;
  /** The opaque versions that writes of different values returned. */
  reusedVersions: Set<number> | undefined = undefined;
  /** The revisions that conditions name, but at which no change is known. */
  namedRevisions: number[] | undefined = undefined;
  /** What the key contributes to the fingerprint, and whether it has changed since. */
  lowShare = 0;
  highShare = 0;
  isShareStale = false;

  constructor(id: number, name: string) {
    this.id = id;
    this.name = name;
  }
}

/** A known revision whose writer the search must choose. */
export interface OpenRevision {
  readonly known: KnownRevision;
  /** What was seen, as accesses that write. */
  readonly changes: ReadonlyMap<Key, Access>;
}

/** Steps that are independent of all others, in the orders that the search needs. */
export interface Component {
  readonly keys: readonly Key[];
  /** The steps that must be done, by invocation and by deadline. */
  readonly byInvocation: readonly Step[];
  readonly byDeadline: readonly Step[];
  /** The steps with a stamp, by stamp and then by invocation. */
  readonly byStamp: readonly Step[];
}
