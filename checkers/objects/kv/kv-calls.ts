// The calls of a key-value store, and the forms of their arguments and results.
//
// A `version` identifies the current value of one key: a string is opaque, like an ETag, and a number must increase while the key exists.
// A `revision` is a position in the order of all writes to the store.

import type { Json } from '../../json.ts';
import type { Version } from './specification/kv-history.ts';

/** An integer, or its digits if a double cannot hold it. */
export type Revision = number | string;

export interface ListedKey {
  readonly key: string;
  readonly value: Json | undefined;
  readonly version: Version | undefined;
  readonly modRevision: Revision | undefined;
}

export interface ReceivedEvent {
  readonly key: string;
  readonly revision: Revision;
  readonly isDelete: boolean;
  readonly value: Json | undefined;
  readonly version: Version | undefined;
}

/** One message of a watch. */
export interface WatchResponse {
  /** A watch that names no revision begins after this one. */
  readonly started?: Revision | undefined;
  readonly events?: readonly ReceivedEvent[] | undefined;
  /** All events up to this revision have been delivered. */
  readonly progress?: Revision | undefined;
  /** The watch has ended, because the revisions before this one are gone. */
  readonly compacted?: Revision | undefined;
}

/** The result of any call. Each call uses some of the members. */
export interface Reply {
  readonly value?: Json | undefined;
  readonly version?: Version | undefined;
  readonly modRevision?: Revision | undefined;
  readonly revision?: Revision | undefined;
  /** Whether a delete found the key. */
  readonly deleted?: boolean | undefined;
  /** The condition of a write did not hold. */
  readonly isRejected?: boolean | undefined;
  readonly entries?: readonly ListedKey[] | undefined;
  /** The list is the state at one moment. A list with a revision always is. */
  readonly atomic?: boolean | undefined;
  /** Whether the list has another page. */
  readonly more?: boolean | undefined;
  /** Requests the next page. */
  readonly token?: Json | undefined;
  readonly responses?: readonly WatchResponse[] | undefined;
}

/** The argument of any call. */
export interface Request {
  readonly value?: Json | undefined;
  readonly ifVersion?: Version | undefined;
  readonly ifRevision?: Revision | undefined;
  readonly limit?: number | undefined;
  readonly after?: string | undefined;
  /** From the earlier page that the list continues. */
  readonly token?: Json | undefined;
  /** The revision at which a list reads, or at which a watch starts. */
  readonly revision?: Revision | undefined;
  /** Names a watch. */
  readonly id?: Json | undefined;
}

export const kvFunctions: readonly string[] = [
  'get',
  'put',
  'create',
  'update',
  'delete',
  'batch',
  'list',
  'watch',
  'poll',
  'compact',
];

/** The error code of a write whose condition did not hold. */
export const conditionFailed = 'cas-mismatch';

/** Whether the call changes one key. */
export function isKeyWrite(f: string): boolean {
  return f === 'put' || f === 'create' || f === 'update' || f === 'delete';
}
