// The system under test, as the harness drives it on the nodes of any environment. A member that is declared here is not public.

import type { Json } from '../../checkers/json.ts';
import type * as api from '../api/system.ts';
import type { Node, NodeName } from './environment.ts';

export type * from '../api/system.ts';

/** The members that users may leave out, and that `systemDefaults` then provides. */
type Defaulted =
  | 'adopt'
  | 'checkHealth'
  | 'commandWords'
  | 'definitionWarnings'
  | 'dependenciesOf'
  | 'faults'
  | 'hasCompleted'
  | 'markCompleted'
  | 'maxRestarts'
  | 'mayComplete'
  | 'restartsAfter'
  | 'versions'
  | 'warnings';

export interface SystemDefaults extends Required<Pick<api.RunnableNodes, Defaulted>> {
  /** Whether the system counts this error as an outage, besides the built-in ones. */
  readonly listsOutage: (text: string) => boolean;
}

/** Gets an error that a starting node retries. An error of a call has a rank, which is higher the more it says about why the start fails. */
export type OnStartError = (text: string, rank?: number) => void;

export interface RunnableNodes extends Omit<api.RunnableNodes, Defaulted>, SystemDefaults {
  /** A reply to a function for which `isOwnCall` holds is its result, even if it is `false`. */
  openClient(
    node: Node,
    signal: AbortSignal,
    object?: string,
    isOwnCall?: (f: string) => boolean,
  ): Promise<api.Client>;
  readonly openKeptClient?: RunnableNodes['openClient'];
  /** Closes the connections that `leaders` and `status` have kept. */
  closeConnections?(): void;
  /** Tells its clients that a list or an object is not a register's value. Otherwise they learn that only from the first write. */
  expectSingleValues?(): void;
  /** A `cas` may be refused although the value matches. */
  readonly hasWeakCas?: true;
  /** It asks for deletes in the register workload. A call `delete` in `objects` does not, since a custom workload may be its only user. */
  readonly deletesRegisters?: true;
  /** Its registers also hold ASCII strings of up to this size. */
  readonly maxValueBytes?: number;
  /** No node ever takes over from its primary. */
  readonly hasFixedPrimary?: true;
  /** The names that its adapter has looked up in `node.settings` in this run. */
  readSettings?(): readonly string[];
  /** The files that its adapter has put into the nodes' data directories, relative to those. */
  configurationFiles?(): readonly string[];
  /** Says what happened if the store lost the write with which its start was checked. */
  lostFirstWrite?(): string | undefined;
  /** Whether the node has begun to serve, although it may not be ready yet. */
  hasServed?(node: NodeName): boolean;
  /** The ports on which the node with this number listens, and at which the others expect it on their own localhost. */
  readonly localhostPorts?: (number: number) => Readonly<Record<string, number>>;
}

/** A whole system. It has no `RoleTraits`, so that what holds for one of its roles cannot be taken to hold for all. */
export interface System extends RunnableNodes, api.Composition {
  /** Read a node's properties through system-roles.ts. */
  readonly roles?: readonly SystemRole[];
}

/** Identical nodes: one role of a system, or all of a system that declares no roles. */
export interface RoleSystem extends RunnableNodes, RoleTraits {}

export interface RunningVersion {
  readonly version: string;
  /** The version that the node ran before, if that is a newer one. */
  readonly downgradedFrom?: string;
}

export interface RoleTraits extends api.RoleTraits {
  /** The version of the node's latest process. `releases` may already have chosen another for its next start. */
  startedVersion?(node: Node): RunningVersion | undefined;
  /** The nodes declare that they implement Raft. */
  readonly raft?: true;
  /** They declare that they do not, whatever their messages look like. */
  readonly isNotRaft?: true;
  /** They are built in or bundled, and are held to Raft's rules as far as their messages can be read. Their test stays the same. */
  readonly isKnownRaft?: true;
  /** Their shutdown is known to wait for no peer or client, so one that hangs is a violation. */
  readonly stopsUnaided?: true;
  /** The absolute paths of the `.proto` files for their gRPC calls. */
  readonly protoFiles?: readonly string[];
  /** Whether a majority of these nodes serves without the others. Absent: the system does not say. */
  readonly availableWithMajority?: boolean;
  /** Maps a message between nodes to the Raft paper's names. Undefined: it is read as it is. `channel` numbers its connection. */
  readonly raftMessage?: (message: Json, label: string, channel?: number) => Json | undefined;
}

/** What a user or an adapter provides. It is read as one of the two. */
export interface SystemDefinition extends System, RoleSystem {}

export interface SystemRole extends Omit<api.SystemRole, 'system'> {
  /** The role alone, as a system of identical nodes. */
  readonly system: RoleSystem;
}
