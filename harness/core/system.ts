// The system under test, as the harness drives it on the nodes of any environment.

import type { Call, Outcome } from '../../checkers/history/operation.ts';
import type { Json } from '../../checkers/json.ts';
import type { Node, NodeName, NodeSoftware, PortName } from './environment.ts';

export interface System {
  /** A label only: it selects no behavior. */
  readonly name: string;
  /** Its nodes run Faultline's own server, which has a simulator of its own. */
  readonly isBuiltIn?: true;
  readonly ports: readonly PortName[];
  /** Their usual numbers, by which a cluster is found that other tooling has started. */
  readonly usualPorts?: Readonly<Record<PortName, number>>;
  /** For the report: versions, settings, the mutant if there is one. */
  readonly description: { readonly [field: string]: Json };
  /** Software to install on its nodes; absent: what Faultline's own programs need. */
  readonly software?: string | NodeSoftware;
  /** The folder on this machine that holds its programs and their files; containers see it under the same path. */
  readonly folder?: string;
  /**
   * The objects that its clients serve, each with its calls, such as `{ register: ['read', 'write'], set: ['add', 'read'] }`.
   * Absent: only a register, with `calls`.
   */
  readonly objects?: { readonly [object: string]: readonly string[] };
  /** The calls of its register; absent: all that a workload makes. */
  readonly calls?: readonly string[];
  /** Empties the node and prepares it. */
  setUp(node: Node, nodes: readonly Node[]): Promise<void>;
  /** In place of that, where other tooling has started them: these are the nodes of the cluster. */
  adopt?(nodes: readonly Node[]): void;
  /** Starts the program on data that are there; does not wait until it serves. The signal ends the preparation of a first start. */
  start(node: Node, nodes: readonly Node[], signal?: AbortSignal): Promise<void>;
  /** Resolves when the node serves clients of that object; throws when the signal aborts first. */
  awaitReady(node: Node, signal: AbortSignal, object?: string): Promise<void>;
  /** What looks wrong before the first operation, once all nodes serve: a line each. */
  readonly warnings?: (nodes: readonly Node[], signal: AbortSignal) => Promise<readonly string[]>;
  /** Its versions, for the record of the run; asked once it serves. */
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
  /** One process's connection to one node, for calls on that object (absent: a register). Throws when it cannot connect: nothing was sent then. */
  openClient(node: Node, signal: AbortSignal, object?: string): Promise<Client>;
  /** Which nodes claim to lead, with the term of the claim; several or none is an answer, not an error. */
  leaders?(nodes: readonly Node[], signal: AbortSignal): Promise<readonly LeaderClaim[]>;
  /** The node's internal state, for the check of invariants. Throws UsageError if the adapter returns something else. */
  readonly status?: (node: Node, signal: AbortSignal) => Promise<NodeStatus>;
  /** The assertions that the node's programs have written so far, as JSON lines in the format of the Antithesis SDKs. */
  readonly assertionOutput?: (node: Node) => Promise<string>;
  /** The programs and absolute paths in the commands that have started its nodes. */
  readonly commandWords?: () => readonly string[];
  /** Its nodes may be a part of a cluster, whose leader is another node. */
  readonly mayLeadElsewhere?: true;
  /** The wall-clock time that the node's program sees, in milliseconds since 1970. */
  wallClockMs?(node: Node, signal: AbortSignal): Promise<number>;
  /** Stops the program gracefully. */
  stop(node: Node): Promise<void>;
  readonly logs?: {
    /** Lines that must never be logged, such as a panic, a failed assertion or a data race: one is a violation. */
    readonly never?: readonly RegExp[];
    /** Log files that its programs write on a node, to be kept in the run directory. */
    readonly files?: (node: Node) => readonly string[];
  };
  /**
   * The files in a node's data directory that hold what clients wrote, for faults that damage them: patterns such as `wal/*.log`,
   * in which `**` stands for any folders. Absent: not known.
   */
  readonly dataFiles?: readonly string[];
  /**
   * How far each log on the node's disk goes: a node whose number is at least as high has everything that the other one has.
   * Absent: not known.
   */
  logEnds?(node: Node, signal: AbortSignal): Promise<readonly number[]>;
  /** Nodes acknowledge writes before they sync them. A write survives because the others have it. */
  readonly syncsLater?: boolean;
  /** The faults of a test that names none, in the syntax of `--nemesis`. */
  readonly usualFaults?: readonly string[];
  /** Faults besides those that every system can have, by name. */
  readonly faults?: Readonly<Record<string, SystemFault>>;
  /** Configuration values that tests may vary. Absent: none. */
  readonly settings?: Settings;
  /** Absent: its program has one version. */
  readonly releases?: Releases;
  /** Absent: each node has one program. */
  readonly programs?: Programs;
  /** Operations of an administrator on the running cluster; absent: none. */
  readonly administration?: Administration;
  /** Absent: all data are in one Raft group. */
  readonly shards?: Shards;
}

export type SettingValue = string | number | boolean;
export type SettingValues = Readonly<Record<string, SettingValue>>;

export interface Settings {
  /** The values worth testing, by setting; the first is the default. */
  readonly choices: Readonly<Record<string, readonly SettingValue[]>>;
  /** For the next run. */
  choose(values: SettingValues): void;
}

/** The versions with which a node can be started. */
export interface Releases {
  /** The oldest first. */
  readonly versions: readonly string[];
  /** Whether a node can go back to an older version on the data of a newer one. */
  readonly canDowngrade: boolean;
  of(node: Node): string;
  /** For the next start of the node. */
  choose(node: Node, version: string): void;
}

export type ProgramAction = 'kill' | 'start' | 'pause' | 'resume';

/** Several programs on a node, of which each can be hit alone. */
export interface Programs {
  /** Known once the nodes have started; empty if each has only one. */
  names(): readonly string[];
  /** Resolves when the effect is seen; to false if the program was dead, and only `start` changes that. */
  act(node: Node, program: string, action: ProgramAction): Promise<boolean>;
}

/** What only this system can suffer, such as a failover that its own tool starts. */
export interface SystemFault {
  /** One line for people. */
  readonly about: string;
  start(node: Node, signal: AbortSignal): Promise<unknown>;
  stop(node: Node, signal: AbortSignal): Promise<unknown>;
  /** Whether the fault is in force on this node. Absent: it is once `start` has returned. */
  readonly tookEffect?: (node: Node, signal: AbortSignal) => Promise<boolean>;
}

/** Parts of the data that move between the groups of a cluster. Both are numbered from 0; at the start, shard s is in group s modulo `groups`. */
export interface Shards {
  readonly count: number;
  readonly groups: number;
  /** Resolves when the group serves the shard. */
  move(shard: number, group: number, nodes: readonly Node[], signal: AbortSignal): Promise<void>;
  /** Groups that are stopped on all nodes: no shard can leave or reach them. */
  readonly stopped: Set<number>;
  /** Stops the node's replica of the group; the other groups of the node go on. */
  stop(group: number, node: Node, signal: AbortSignal): Promise<void>;
  /** Has no effect on a replica that runs. */
  start(group: number, node: Node, signal: AbortSignal): Promise<void>;
}

/** Each resolves when the cluster has said that it is done, and throws when it has not or the signal aborts. */
export interface Administration extends Partial<Membership> {
  /** Absent: the lead cannot be handed over. */
  handOver?(to: Node, nodes: readonly Node[], signal: AbortSignal): Promise<void>;
  /** Absent: snapshots cannot be requested. */
  readonly snapshots?: Snapshots;
}

/** All of it, or nothing: a system that cannot replace its members. */
export interface Membership {
  /** The voting members. */
  voters(nodes: readonly Node[], signal: AbortSignal): Promise<readonly NodeName[]>;
  /**
   * Removes the node from the cluster; its program goes on. When this throws, the node may still be removed later, but only
   * as the present member, never as the one that a later `join` adds. `declined`: the system cannot remove this node now, and has
   * changed nothing.
   */
  remove(node: Node, nodes: readonly Node[], signal: AbortSignal): Promise<void | 'declined'>;
  /** Starts the program on an empty node as a new member and makes it a voter. */
  join(node: Node, nodes: readonly Node[], signal: AbortSignal): Promise<void>;
  /**
   * How long a join may keep other faults from being healed. It starts over after that, with twice the time. Absent: until its
   * timeout.
   */
  readonly joinTimeoutMs?: number;
}

/** Each call concerns one node. */
export interface Snapshots {
  /** The log index of the latest snapshot; 0: none. Absent: not known, and `take` has taken one when it resolves. */
  index?(node: Node, signal: AbortSignal): Promise<number>;
  /** Snapshots received from another node and installed since the program started. Absent: not known. */
  installed?(node: Node, signal: AbortSignal): Promise<number>;
  /**
   * Resolves when the snapshot is durable. `keepEntries`: at most so many log entries before it are kept, for nodes that are a
   * little behind; absent: the system's default.
   */
  take(node: Node, signal: AbortSignal, options?: { readonly keepEntries: number }): Promise<void>;
}

export interface NodeStatus {
  /** Increases when the node's durable state may be gone, as after a wipe. */
  readonly generation: number;
  /** Increases with each start of its program. */
  readonly incarnation: number;
  readonly term?: number;
  readonly role?: string;
  readonly commitIndex?: number;
  readonly appliedIndex?: number;
  /** Of the state machine. Two hashes must be equal if `hashAt` is. */
  readonly hash?: string;
  readonly hashAt?: string;
}

export interface LeaderClaim {
  readonly node: NodeName;
  readonly term: number;
}

/**
 * One invocation is at most one attempt: no retry anywhere below. What `invoke` throws becomes `info`. When the signal
 * aborts, the outcome is unknown and a late reply must be dropped.
 */
export interface Client {
  invoke(call: Call, signal: AbortSignal): Promise<Outcome>;
  /** True once its connection may be broken, whatever the outcome was: it is closed, and the next call opens another client. */
  readonly isSpent?: boolean;
  /** The total time that this client has waited for its processes to start. It does not count against a call's timeout. */
  readonly startupMs?: (() => number) | undefined;
  close(): Promise<void>;
}
