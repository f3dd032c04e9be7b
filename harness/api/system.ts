// The system under test: how to start, call and observe its nodes in any environment. `storeSystem` makes one from an adapter.

import type { Step } from '../../checkers/actions/steps.ts';
import type { Call, Outcome } from '../../checkers/history/operation.ts';
import type { Json } from '../../checkers/json.ts';
import type { FixedPorts, NodeSoftware, UnexpectedExit } from './environment.ts';
import type { Node, NodeName, PortName } from './node.ts';

/**
 * A system under test. It needs `name`, `ports`, `description`, `setUp`, `start`, `awaitReady`, `openClient` and `stop`. Each other
 * member enables a fault or a check. It may be an instance of a class, and members with other names are its own.
 */
export interface System extends RunnableNodes, Composition, RoleTraits {}

/** What only a whole system has, and none of its roles. */
export interface Composition {
  /** Set if its nodes are the services of a Compose project. `record` is saved with the run, and `project` is what the simulator needs. */
  readonly compose?: {
    readonly files: readonly string[];
    readonly project: object;
    readonly record?: { readonly variables: Readonly<Record<string, string>> };
    /** Hides the project's values in a text. */
    readonly mask?: (text: string) => string;
    /** Checksums of the variables on which the shards of a campaign must agree. */
    readonly shardVariables?: Readonly<Record<string, string>>;
  };
  /** Set if the system names its nodes itself, and they need not be alike. Its {@link RoleTraits} are then read from its roles. */
  readonly roles?: readonly SystemRole[];
}

/** What makes sense only among identical nodes. */
export interface RoleTraits {
  /**
   * Patterns for the files in a node's data directory that hold client data, such as `wal/*.log`, for faults that damage them.
   * `**` matches any directories. Absent if unknown.
   */
  readonly dataFiles?: readonly string[];
  /**
   * The end position of each log on the node's disk. A node whose position is at least as high as another's has all of that
   * node's data. Absent if unknown.
   */
  logEnds?(node: Node, signal: AbortSignal): Promise<readonly number[]>;
  /** Nodes acknowledge writes before syncing them, and rely on replication for durability. */
  readonly syncsLater?: boolean;
  /** Absent if the system has only one version. */
  readonly releases?: Releases;
  /** Administrative commands for the running cluster, if it has any. */
  readonly administration?: Administration;
  /** Absent if all data is in one Raft group. */
  readonly shards?: Shards;
}

/** How nodes exit, restart and depend on each other. */
export interface Supervision {
  /** Whether the node has done its work and exited. */
  hasCompleted?(node: NodeName): boolean;
  /** Called when a node that may be a job has exited with code 0. It is not started again. */
  markCompleted?(node: NodeName): void;
  /** Whether the node's restart policy starts it again after this crash. */
  restartsAfter?(exit: UnexpectedExit): boolean;
  /** The limit in a policy such as `on-failure:5`. */
  maxRestarts?(node: NodeName): number | undefined;
  /** Whether the node may be a job that has yet to complete. */
  mayComplete?(node: NodeName): boolean;
  /** The nodes that this one is known to use. */
  dependenciesOf?(node: NodeName): readonly Dependency[];
  /** Called before the first fault, to learn what `checkHealth` can expect later. */
  observeHealthy?(): Promise<void>;
  /** Looks once at whether a running node works as it did before the faults. By default, running is enough. */
  checkHealth?(node: Node, signal: AbortSignal): Promise<Health>;
}

/** How to start, call and observe some nodes. */
export interface RunnableNodes extends Supervision {
  /** A label only: it selects no behavior. */
  readonly name: string;
  /** The system's nodes run the built-in server, which has its own simulator. */
  readonly isBuiltIn?: true;
  readonly ports: readonly PortName[];
  /** Default port numbers, used to connect to a cluster that other tooling started. */
  readonly usualPorts?: Readonly<Record<PortName, number>>;
  readonly fixedPorts?: FixedPorts;
  /** As in an adapter: `true` gives nodes in Docker a route out, and `false` refuses environments that cannot confine them. */
  readonly egress?: boolean;
  /** For the report: versions, settings, the mutant if there is one. */
  readonly description: { readonly [field: string]: Json };
  /** Software to install on its nodes. Default: what the built-in servers need. */
  readonly software?: NodeSoftware;
  /** Likely errors in its definition, one line each. */
  readonly definitionWarnings?: readonly string[];
  /** The local directory that holds its binaries and their files; containers see it at the same path. */
  readonly folder?: string;
  /**
   * The objects that its clients serve, each with its calls, such as `{ register: ['read', 'write'], set: ['add', 'read'] }`.
   * Absent: only a register, with `calls`.
   */
  readonly objects?: { readonly [object: string]: readonly string[] };
  /** The actions and properties of its adapter. */
  readonly adapterSteps?: readonly Step[];
  /** The calls that its register supports. Default: every call that a workload makes. */
  readonly calls?: readonly string[];
  /** Wipes the node and prepares it. */
  setUp(node: Node, nodes: readonly Node[]): Promise<void>;
  /** Called instead of `setUp` when other tooling started the cluster, to tell the system which nodes it has. */
  adopt?(nodes: readonly Node[]): void;
  /**
   * Starts the process on its existing data, without waiting for it to be ready. The signal aborts first-start preparation.
   * While other nodes wait for this one, `onError` gets the reason, and then undefined.
   */
  start(
    node: Node,
    nodes: readonly Node[],
    signal?: AbortSignal,
    onError?: (text: string | undefined) => void,
  ): Promise<void>;
  /** Resolves when the node is ready to serve that object; throws if the signal aborts first. `onError` gets the errors that it retries. */
  awaitReady(
    node: Node,
    signal: AbortSignal,
    object?: string,
    onError?: (text: string) => void,
  ): Promise<void>;
  /** Problems noticed once all nodes are ready, before the first operation; one line per entry. */
  readonly warnings?: (nodes: readonly Node[], signal: AbortSignal) => Promise<readonly string[]>;
  /** The system's versions, saved with the run. Called once the system is ready. */
  versions?(nodes: readonly Node[]): Promise<Readonly<Record<string, string>>>;
  /**
   * Starts client processes ahead of the first operation, one for each entry of `nodes`, so that `openClient` finds them running.
   * Disposing of the result stops those that were never used.
   */
  readonly startClients?: (
    nodes: readonly Node[],
    signal: AbortSignal,
    object?: string,
  ) => Promise<Disposable>;
  /**
   * Opens one process's connection to one node, for calls on that object (default: a register). Throws if it cannot connect, in
   * which case nothing was sent.
   */
  openClient(node: Node, signal: AbortSignal, object?: string): Promise<Client>;
  /** Like `openClient`, but the connection survives a few definite errors in a row. Absent if the system cannot do that. */
  readonly openKeptClient?: RunnableNodes['openClient'];
  /** Its clients leave no transaction open after an error. */
  readonly rollsBack?: boolean;
  /** The nodes that claim to be the leader, with their terms. Several or none is a valid result, not an error. */
  leaders?(nodes: readonly Node[], signal: AbortSignal): Promise<readonly LeaderClaim[]>;
  /**
   * The node's internal state, for checking invariants. Throws UsageError if the adapter returns
   * something else.
   */
  readonly status?: (node: Node, signal: AbortSignal) => Promise<NodeStatus>;
  /** The assertions that the node's processes have written so far, as JSON lines in the format of the Antithesis SDKs. */
  readonly assertionOutput?: (node: Node) => Promise<string>;
  /** The executables and absolute paths in the commands that started its nodes. */
  readonly commandWords?: () => readonly string[];
  /** The nodes may be part of a larger cluster, so the leader may not be among them. */
  readonly mayLeadElsewhere?: true;
  /** The system has no leader, so none is inferred from its traffic. */
  readonly leaderless?: true;
  /** The wall-clock time that the node's process sees, in milliseconds since 1970. */
  wallClockMs?(node: Node, signal: AbortSignal): Promise<number>;
  /** Stops the process gracefully. */
  stop(node: Node): Promise<void>;
  readonly logs?: {
    /** Patterns that must never be logged, such as a panic, a failed assertion or a data race. A match is a violation. */
    readonly never?: readonly RegExp[];
    /** Log files that its processes write on a node, to be saved in the run directory. */
    readonly files?: (node: Node) => readonly string[];
  };
  /** The default faults, in `--nemesis` syntax. */
  readonly usualFaults?: readonly string[];
  /** System-specific faults, by name. */
  readonly faults?: Readonly<Record<string, SystemFault>>;
  /** Configuration values that tests may vary. Absent: none. */
  readonly settings?: Settings;
  /** Absent if each node runs one process. */
  readonly programs?: NodeProcesses;
}

export interface Dependency {
  readonly node: NodeName;
  /** What its user waits for before it starts. Absent if it does not wait. */
  readonly condition?: 'started' | 'healthy';
}

export interface Health {
  readonly isHealthy: boolean;
  /** What was seen, as a clause about the node: `it listens on port 5432`. */
  readonly detail: string;
}

export interface SystemRole extends Role {
  /** Its nodes may turn out to be jobs that exit when they are done. */
  readonly mayComplete?: true;
  /** The role alone, as a system of identical nodes. */
  readonly system: System;
}

export type SettingValue = string | number | boolean;
export type SettingValues = Readonly<Record<string, SettingValue>>;

export interface Settings {
  /** The values worth testing, by setting; the first is the default. */
  readonly choices: Readonly<Record<string, readonly SettingValue[]>>;
  /** Applies to the next run. */
  choose(values: SettingValues): void;
}

/** The versions with which a node can be started. */
export interface Releases {
  /** Oldest first. */
  readonly versions: readonly string[];
  /** Whether an older version can run on data written by a newer one. */
  readonly canDowngrade: boolean;
  of(node: Node): string;
  /** Applies to the node's next start. */
  choose(node: Node, version: string): void;
}

export type ProcessAction = 'kill' | 'start' | 'pause' | 'resume';

/** Several processes on one node, each of which a fault can target. */
export interface NodeProcesses {
  /** Known once the nodes have started; empty if each has only one. */
  names(): readonly string[];
  /** Resolves once the effect is observed, or to false if the process was not running, which only `start` changes. */
  act(node: Node, program: string, action: ProcessAction): Promise<boolean>;
}

/** A system-specific fault, such as a failover triggered by the system's own tool. */
export interface SystemFault {
  /** A one-line description. */
  readonly about: string;
  start(node: Node, signal: AbortSignal): Promise<unknown>;
  stop(node: Node, signal: AbortSignal): Promise<unknown>;
  /** Whether the fault is active on this node. By default, it counts as active once `start` returns. */
  readonly tookEffect?: (node: Node, signal: AbortSignal) => Promise<boolean>;
}

/** Shards that move between a cluster's groups. Both are numbered from 0; initially, shard s is in group s modulo `groups`. */
export interface Shards {
  readonly count: number;
  readonly groups: number;
  /** Resolves when the group serves the shard. */
  move(shard: number, group: number, nodes: readonly Node[], signal: AbortSignal): Promise<void>;
  /** Groups that are stopped on all nodes: no shard can leave or reach them. */
  readonly stopped: Set<number>;
  /** Stops the node's replica of the group; its other groups keep running. */
  stop(group: number, node: Node, signal: AbortSignal): Promise<void>;
  /** Has no effect on a running replica. */
  start(group: number, node: Node, signal: AbortSignal): Promise<void>;
}

/** Each method resolves once the cluster reports completion, and throws if it does not or if the signal aborts. */
export interface Administration extends Partial<Membership> {
  /** Absent if leadership cannot be transferred. */
  handOver?(to: Node, nodes: readonly Node[], signal: AbortSignal): Promise<void>;
  /** Absent: snapshots cannot be requested. */
  readonly snapshots?: Snapshots;
}

/**
 * A removal that is not confirmed. `declined`: the system cannot remove this node now, and changed nothing. `unlisted`: every request
 * failed, but the node is not listed as a member, so its abandoned join may never have added it.
 */
export type Removal = 'declined' | 'unlisted';

/** A system implements either all of these methods or, if it cannot replace members, none. */
export interface Membership {
  /** The voting members. */
  voters(nodes: readonly Node[], signal: AbortSignal): Promise<readonly NodeName[]>;
  /** The members as this node sees them. */
  membersSeenBy?(node: Node, signal: AbortSignal): Promise<readonly NodeName[]>;
  /**
   * Removes the node from the cluster; its process keeps running. If this throws, the removal may still take effect later, but
   * only for the current member, never for one that a later `join` adds.
   */
  remove(node: Node, nodes: readonly Node[], signal: AbortSignal): Promise<Removal | void>;
  /** Sends one request to remove the node, to `leader` if possible. Unless it is declined, the removal may or may not take effect. */
  requestRemoval?(node: Node, leader: Node, signal: AbortSignal): Promise<'declined' | void>;
  /** Starts the process on an empty node as a new member, and makes it a voter. */
  join(node: Node, nodes: readonly Node[], signal: AbortSignal): Promise<void>;
  /** How long a join may delay the healing of other faults. It is then retried with twice the timeout. Default: until it times out. */
  readonly joinTimeoutMs?: number;
}

/** Each call concerns one node. */
export interface Snapshots {
  /** The log index of the latest snapshot, or 0 if there is none. If absent, a snapshot is assumed to exist once `take` resolves. */
  index?(node: Node, signal: AbortSignal): Promise<number>;
  /** The number of snapshots installed from other nodes since the process started. Absent if unknown. */
  installed?(node: Node, signal: AbortSignal): Promise<number>;
  /**
   * Resolves when the snapshot is durable. `keepEntries` is the maximum number of earlier log entries to keep for slightly
   * lagging nodes; it defaults to the system's setting.
   */
  take(node: Node, signal: AbortSignal, options?: { readonly keepEntries: number }): Promise<void>;
}

export interface NodeStatus {
  /** Increases when the node's durable state may be gone, as after a wipe. */
  readonly generation: number;
  /** Increases each time its process starts. */
  readonly incarnation: number;
  /** In a system with roles, the node's. Terms and indexes are compared only within a group. */
  readonly group?: string;
  readonly term?: number;
  readonly role?: string;
  readonly commitIndex?: number;
  readonly appliedIndex?: number;
  /** On a leader, by follower. */
  readonly matchIndex?: Readonly<Record<string, number>>;
  /** A hash of the state machine. Two hashes must be equal if their `hashAt` is. */
  readonly hash?: string;
  readonly hashAt?: string;
}

export interface LeaderClaim {
  readonly node: NodeName;
  readonly term: number;
}

/**
 * One invocation is at most one attempt: no layer below may retry. If `invoke` throws, the outcome is `info`. When the signal
 * aborts, the outcome is unknown and a late reply must be dropped.
 */
export interface Client {
  invoke(call: Call, signal: AbortSignal): Promise<Outcome>;
  /** True once the connection may be broken, whatever the outcome was. The client is then closed, and the next call opens a new one. */
  readonly isSpent?: boolean;
  /** The total time that this client has waited for its processes to start, or for test programs. It does not count against a call's timeout. */
  readonly startupMs?: (() => number) | undefined;
  /**
   * The nodes to which it has sent its latest call, in order, if it may try several.
   * @internal
   */
  readonly triedNodes?: (() => readonly string[] | undefined) | undefined;
  /**
   * Calls only the client's own node, if `invoke` may try several.
   * @internal
   */
  readonly invokeDirectly?: Client['invoke'] | undefined;
  /**
   * Tells a client that may try several nodes how to know which of them to leave out.
   * @internal
   */
  readonly avoid?: ((isAvoided: (node: NodeName) => boolean) => void) | undefined;
  close(): Promise<void>;
}

/** A group of identical nodes. */
export interface Role {
  readonly name: string;
  readonly nodes: readonly NodeName[];
  /** The role's nodes that clients connect to. */
  readonly clientNodes: readonly NodeName[];
  /** Its nodes do their work and exit before clients start, so faults leave them alone. */
  readonly isOneShot?: true;
  /** It stands in for an outside service, so faults hit only its links. */
  readonly isStandIn?: true;
}
