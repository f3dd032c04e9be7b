// The adapter fields since version 0.8. They are not part of `Store` or `Adapter`, because a class that implements one of those may
// have a private member of the same name, which the compiler would then reject.

import type { StoreFault, StoreNode } from './adapter.ts';
import type { Adapter } from './adapter-actions.ts';
import type { StoreRole } from './adapter-roles.ts';

export interface PinnedFault extends StoreFault {
  /** The fault's own state and helpers. Faultline never reads it. */
  readonly own?: unknown;
}

/** The fields that a role can replace. */
export interface PinnedNodeFields {
  /** The adapter's own state and helpers. Faultline never reads it. */
  readonly own?: unknown;
  /**
   * The `.proto` files for the nodes' gRPC calls, relative to the adapter. Default: those under the adapter's directory and the working
   * directory.
   */
  readonly protoFiles?: readonly string[];
  readonly faults?: Readonly<Record<string, PinnedFault>>;
}

export interface PinnedFields<Connection = StoreNode> extends PinnedNodeFields {
  /** The version of Faultline that the adapter was written for, such as `'0.10'`. With it, an unknown or malformed field is an error. */
  readonly faultline: string;
  /** Set if no node ever takes over from the primary, so that tests do not wait for a failover. `raft: true` overrides it. */
  readonly fixedPrimary?: boolean;
  /**
   * Removes a register's key, which may be absent, and returns once the store has acknowledged that. With it, the register workload also deletes keys.
   * `true` says that the client process, or `objects.register`, has the call `delete`.
   */
  readonly delete?:
    | { method(connection: Connection, key: string, signal: AbortSignal): unknown }['method']
    | boolean;
  /**
   * The size of the largest value that the store accepts. In one trial of a campaign, `write` then gets ASCII strings of up to
   * this many bytes in place of integers, and `read` must return them unchanged.
   */
  readonly maxValueBytes?: number;
}

export interface PinnedRoles {
  readonly roles?: Readonly<Record<string, StoreRole & PinnedNodeFields>>;
}

/** An adapter that names the version of Faultline that it was written for. */
export interface PinnedAdapter<Connection = StoreNode, State = unknown>
  extends Omit<Adapter<Connection, State>, 'faults' | 'roles'>,
    PinnedFields<Connection>,
    PinnedRoles {}
