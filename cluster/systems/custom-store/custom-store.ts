// What a user's file exports to have a system tested: how to start a node, and what clients call.

import type { SettingValue } from '../../../harness/core/system.ts';

/** Addresses are `host:port`. */
export interface StorePorts {
  readonly client: string;
  readonly peer: string;
  readonly [port: string]: string;
}

/** Where clients reach one node. Faults do not cut these connections, unless `--cut-clients` is given. */
export interface StoreEndpoint {
  readonly node: string;
  /** Host and port of `client`. */
  readonly host: string;
  readonly port: number;
  /** `http://host:port` */
  readonly url: string;
  /** Every port of the node. */
  readonly ports: StorePorts;
}

/** A node, for its program and for its clients. */
export interface StoreNode extends StoreEndpoint {
  readonly name: string;
  /** 1 for the first node, 2 for the second, and so on. */
  readonly number: number;
  /** The addresses to listen on: `client` for clients, `peer` for the other nodes, and those named in `ports`. */
  readonly listen: StorePorts;
  /** The node's own addresses as the other nodes reach it, to be announced to them. In Docker, `listen` is 0.0.0.0. */
  readonly advertise: StorePorts;
  /** The addresses of the other nodes, through links that faults cut. */
  readonly peers: readonly (StorePorts & { readonly name: string })[];
  /** All nodes including this one, in the same order on every node. */
  readonly nodes: readonly (StorePorts & { readonly name: string })[];
  /** The folder for the node's data: empty at the start, and kept when the node is killed. */
  readonly data: string;
  /** The one of `versions` that runs on the node, or starts now; empty if the file names none. */
  readonly version: string;
  /** This test's value for each of the adapter's `settings`. */
  readonly settings: Readonly<Record<string, SettingValue>>;
  /** Whether this is the first start, on an empty folder. */
  readonly isNew: boolean;
  /** Whether the node has left the cluster, which has gone on without it, and is not back yet. */
  readonly rejoins: boolean;
  /** Where clients reach an address that nodes know, for stores that redirect clients to their leader. Throws for other addresses. */
  readonly reach: (address: string) => { readonly host: string; readonly port: number; readonly url: string };
  /** Runs a command on the node's machine and returns what it prints. Throws if it fails. */
  readonly run: (argv: readonly string[], timeoutMs?: number) => Promise<string>;
}

/** A call as it is recorded. What the value is depends on the workload. */
export interface StoreCall {
  readonly f: string;
  readonly key: string;
  // oxlint-disable-next-line typescript/no-explicit-any -- the workload knows the type, the compiler does not
  readonly value: any;
}

/**
 * If a call throws, its outcome is unknown, unless the error has `definite: true` or is in the table `definite`: then the store
 * refused the call and it will never have an effect. After any error the client's connection is closed, and the next call gets a
 * new one. A call must be a single attempt: a client library that retries makes two operations of one.
 */
export interface Store<Connection = StoreNode> {
  readonly name: string;
  /** Names of the ports that a node listens on besides `client` and `peer`. */
  readonly ports?: readonly string[];
  /** The usual numbers of its ports, such as `{ client: 6379 }`, by which clients find a cluster that runs already. */
  readonly usualPorts?: Readonly<Record<string, number>>;
  /** Debian packages that containers need. */
  readonly packages?: readonly string[];
  /** A Dockerfile for the containers, relative to the file of the store. */
  readonly dockerfile?: string;
  /** Versions of the program, the oldest first, for the fault `upgrade`. `start` gets one of them, by default the newest. */
  readonly versions?: readonly string[];
  /** False if a node cannot go back to an older version on the data of a newer one. */
  readonly canDowngrade?: boolean;
  /** Values worth testing, such as `{ snapshotEntries: [1000, 10] }`. `fuzz` draws from them; the first is the default. */
  readonly settings?: Readonly<Record<string, readonly SettingValue[]>>;
  /** A command that prints the version. */
  readonly version?: readonly string[];

  /** The files in the folder `data` that the fault `corrupt` may damage, such as `wal/*.log`; `**` stands for any folders. */
  readonly dataFiles?: readonly string[];
  /** Nodes acknowledge writes before they sync them, and rely on their copies. */
  readonly syncsLater?: boolean;
  /** The faults of a test that names none, as after `--nemesis`: `['partition', 'kill:all', 'kill:leader']`. */
  readonly usualFaults?: readonly string[];
  /** Lines that must never be in a node's log, such as `/panic|assertion failed|DATA RACE/`: one is a violation. */
  readonly neverLogged?: readonly (string | RegExp)[];

  /** Log files that the program writes besides its output, to be kept in the run directory. */
  logFiles?(node: StoreNode): readonly string[];
  /** Files to write into the folder `data` before the first start, by their names. */
  files?(node: StoreNode): Readonly<Record<string, string>>;
  /** Prepares a node before its first start. */
  setUp?(node: StoreNode, signal: AbortSignal): unknown;
  /** Replaces `setUp` on every node but the first. These nodes are prepared and started once the first one serves. */
  join?(node: StoreNode, signal: AbortSignal): unknown;
  /**
   * The command line of one node, or several by the names of their programs, such as `{ db: […], agent: […] }`. Words such as `NAME=value`
   * in front of a single program set variables. The working directory is a folder of the run.
   */
  start(node: StoreNode): readonly string[] | Readonly<Record<string, readonly string[]>>;
  /** Called with the first node once it listens, again after an error that has no `definite: true`. */
  prepare?(node: StoreNode, signal: AbortSignal): unknown;
  /** Called once after `prepare`, with the first node for which `leads` returns true. */
  prepareLeader?(node: StoreNode, signal: AbortSignal): unknown;
  /** Whether this node is a part of the complete cluster. */
  isComplete?(node: StoreNode, signal: AbortSignal): boolean | Promise<boolean>;
  /** Faults that only this store can have, such as `{ failover: { about, start(node), stop(node) } }`, for `--nemesis failover`. */
  readonly faults?: Readonly<Record<string, StoreFault>>;
  /** Whether this node is the leader by its own view. Faults that aim at leaders use it. */
  leads?(node: StoreNode, signal: AbortSignal): boolean | Promise<boolean>;
  /** Whatever the node can tell of its internal state. Faultline samples it and checks invariants. */
  status?(node: StoreNode, signal: AbortSignal): StoreStatus | Promise<StoreStatus>;
  /**
   * Takes the node out of the cluster, by a request to the others. The fault `membership` needs it. Returns `'declined'`, without
   * sending a request, for a node that the store cannot remove now, such as its leader.
   */
  leave?(node: StoreNode, signal: AbortSignal): unknown;
  /** Lets the node join again, before its program starts on an empty folder. Without this function `join` is called, or `setUp`. */
  rejoin?(node: StoreNode, signal: AbortSignal): unknown;
  /** Completes a rejoin once the node's new program listens, for stores whose nodes are told to join after they start. */
  finishRejoin?(node: StoreNode, signal: AbortSignal): unknown;
  /** The names of the nodes in the cluster, as this node sees them. With it, `membership` counts only once they have changed. */
  members?(node: StoreNode, signal: AbortSignal): readonly string[] | Promise<readonly string[]>;
  /** Has the leader hand over to another node. The fault `transfer` needs it, and `leads`. */
  transferLeadership?(leader: StoreNode, to: StoreNode, signal: AbortSignal): unknown;
  /** Has the node take a snapshot, or compact its log. The fault `snapshot` needs it. */
  takeSnapshot?(node: StoreNode, signal: AbortSignal): unknown;
  /**
   * How far the log on this node's disk goes, such as its last offset; a list if there are several logs. A node with the same
   * number as another one, or a higher one, has all its data.
   */
  logEnd?(
    node: StoreNode,
    signal: AbortSignal,
  ): number | readonly number[] | Promise<number | readonly number[]>;

  /**
   * Opens a client's connection; without this function calls get the node. If it throws, the call has certainly not
   * happened.
   */
  connect?(node: StoreNode, signal: AbortSignal): Connection | Promise<Connection>;
  disconnect?(connection: Connection): unknown;
  /**
   * The node that answered the last call on this connection, by name or `host:port`, for clients that are redirected to another
   * node. Called after each call that returns. `undefined` means the node that the client was opened for.
   */
  answeredBy?(connection: Connection): string | undefined;
  /** The command line of a client that takes calls on its standard input, in place of functions. */
  client?(node: StoreNode): readonly string[];
  /**
   * A call that a node refused goes on to the leader: to the one that the error names as `leader`, else to the other nodes in turn.
   * An error of a write has to be definite for that.
   */
  readonly clientsFollowLeader?: boolean;
  /** Errors after which a call has certainly not happened: HTTP statuses, codes, or parts of messages. */
  readonly definite?: readonly (string | number | RegExp)[];

  /** The value, or `undefined` or `null` if the key is absent. */
  read?(connection: Connection, key: string, signal: AbortSignal): unknown;
  /** Returns when the store has acknowledged the write. */
  write?(connection: Connection, key: string, value: number, signal: AbortSignal): unknown;
  /** True if the value was `from` and is now `to`. Without this function clients only read and write. */
  cas?(
    connection: Connection,
    key: string,
    from: number,
    to: number,
    signal: AbortSignal,
  ): boolean | Promise<boolean>;
  /** The calls on other objects, such as `{ set: { add, read } }`; with `client` their names. */
  readonly objects?: {
    readonly [object: string]: Readonly<Record<string, StoreFunction<Connection>>> | readonly string[];
  };
}

/** `term` and `role` must be of one moment, and so must `hash` and its index. */
export interface StoreStatus {
  readonly term?: number | string | undefined;
  /** `leader`, or any other word. */
  readonly role?: string | undefined;
  readonly commitIndex?: number | string | undefined;
  readonly appliedIndex?: number | string | undefined;
  /** A hash of the state machine. */
  readonly hash?: number | string | undefined;
  /** What the hash covers, if that is not `appliedIndex`: a revision, for example. */
  readonly hashAt?: number | string | undefined;
}

export interface StoreFault {
  /** One line for people. */
  readonly about: string;
  start(node: StoreNode, signal: AbortSignal): unknown;
  stop(node: StoreNode, signal: AbortSignal): unknown;
  /** Whether the fault is in force on this node. Without this function it is once `start` has returned. */
  tookEffect?(node: StoreNode, signal: AbortSignal): boolean | Promise<boolean>;
}

export type StoreFunction<Connection> = (
  connection: Connection,
  call: StoreCall,
  signal: AbortSignal,
) => unknown;
