// The adapter interface: how to start a node, and the functions that clients call.

import type { SettingValue } from './system.ts';

/** Addresses are `host:port`. */
export interface StorePorts {
  readonly client: string;
  readonly peer: string;
  readonly [port: string]: string;
}

/** The address at which clients reach one node. Faults do not cut these connections unless `--cut-clients` is set. */
export interface StoreEndpoint {
  readonly node: string;
  /** Host and port of `client`. */
  readonly host: string;
  readonly port: number;
  /** `http://host:port` */
  readonly url: string;
  /** All of the node's ports. */
  readonly ports: StorePorts;
}

/** A node, as seen by its server process and by its clients. */
export interface StoreNode extends StoreEndpoint {
  readonly name: string;
  /** 1 for the first node, 2 for the second, and so on. */
  readonly number: number;
  /** The addresses to listen on: `client` for clients, `peer` for the other nodes, and those named in `ports`. */
  readonly listen: StorePorts;
  /** The addresses at which other nodes reach this node. Announce these, not `listen`, which is 0.0.0.0 in Docker. */
  readonly advertise: StorePorts;
  /** The other nodes' addresses. Traffic to them goes through links that faults can cut. */
  readonly peers: readonly (StorePorts & { readonly name: string })[];
  /** `peers` and this node, in the same order on every node. */
  readonly nodes: readonly (StorePorts & { readonly name: string })[];
  /** Like `nodes`, but also with the nodes that `membership` has removed. */
  readonly allNodes: readonly (StorePorts & { readonly name: string })[];
  /** The node's role; empty if the adapter has none. `number`, `peers` and `nodes` count only the nodes of this role. */
  readonly role: string;
  /** The nodes of each role, such as `roles.db[0].client`. */
  readonly roles: Readonly<Record<string, readonly (StorePorts & { readonly name: string })[]>>;
  /** The node's data directory. It starts out empty and survives a kill. */
  readonly data: string;
  /** The entry of `versions` that the node is running or about to start; empty if the adapter lists none. */
  readonly version: string;
  /** This test's value for each of the adapter's `settings`. */
  readonly settings: Readonly<Record<string, SettingValue>>;
  /** Whether this is the node's first start, with an empty data directory. */
  readonly isNew: boolean;
  /** Whether the node was removed from the cluster and has not rejoined yet. */
  readonly rejoins: boolean;
  /**
   * Translates an address that the nodes use into one that clients can reach, for stores that redirect clients to the leader.
   * Throws if the address is unknown.
   */
  readonly reach: (address: string) => { readonly host: string; readonly port: number; readonly url: string };
  /** Adds a mark for this node to the report's timeline. Call the returned function to extend the mark to a period. */
  readonly mark: (text: string) => () => void;
  /** Runs a command on the node's machine and returns its output. Throws if the command fails. */
  readonly run: (argv: readonly string[], timeoutMs?: number) => Promise<string>;
  /**
   * Only in `leads` and `status`: a connection from `connect`, which is kept for their next call unless this one throws or times out.
   * Do not close it.
   */
  // oxlint-disable-next-line typescript/no-explicit-any -- the adapter knows the type, a node does not
  readonly connection?: () => Promise<any>;
}

/** A call as recorded in the history. The meaning of its value depends on the workload. */
export interface StoreCall {
  readonly f: string;
  readonly key: string;
  // oxlint-disable-next-line typescript/no-explicit-any -- the workload knows the type, the compiler does not
  readonly value: any;
}

/**
 * An adapter, which tells Faultline how to start a store and talk to it. A member that is not a field is an error.
 *
 * If a call throws, its outcome is unknown, unless the error has `definite: true` or matches the `definite` list, which means
 * that the store rejected the call and it will never take effect. After an error, the client's connection is closed and the next
 * call opens a new one, except after a definite error with `--keep-connections`. Each call must be a single attempt: a client library that retries turns one operation into two.
 */
export interface Store<Connection = StoreNode> {
  readonly name: string;
  /** The lowest version of Faultline that the adapter needs, as `'MAJOR.MINOR'`. */
  readonly faultline?: string;
  /** The adapter's own state and helpers. Faultline never reads it. */
  // oxlint-disable-next-line typescript/no-explicit-any -- the adapter's functions use it through `this`
  readonly own?: any;
  /** Names of the ports that a node listens on besides `client` and `peer`. */
  readonly ports?: readonly string[];
  /** Default port numbers, such as `{ client: 6379 }`, used to connect to a cluster that is already running. */
  readonly usualPorts?: Readonly<Record<string, number>>;
  /**
   * For a store whose nodes expect each other on fixed ports of localhost: the ports of the node with this number, such as
   * `{ client: 8100 + number, peer: 9100 + number }`. Connections to them become links between nodes. Needs the simulator or Docker.
   */
  localhostPorts?(number: number): Readonly<Record<string, number>>;
  /** Debian packages to install in the containers. */
  readonly packages?: readonly string[];
  /** The release of Debian in those containers, which decides the versions of `packages`. Default: the current one. */
  readonly debian?: 12 | 13;
  /**
   * The store's container image, such as `my-store:1.4`, or a `docker save` or OCI archive relative to the adapter. Nodes run it
   * unmodified, and `start` returns the arguments for its entrypoint.
   */
  readonly image?: string;
  /** A Dockerfile for the containers, relative to the adapter. */
  readonly dockerfile?: string;
  /** The Dockerfile's build context, relative to the adapter. Default: the Dockerfile's directory. */
  readonly context?: string;
  /** The store's versions, oldest first, for the `upgrade` fault: names, images, or tags of `image` or of the Compose services' image. */
  readonly versions?: readonly string[];
  /** False if an older version cannot run on data written by a newer one. */
  readonly canDowngrade?: boolean;
  /** Values worth testing, such as `{ snapshotEntries: [1000, 10] }`. `fuzz` draws from them; the first is the default. */
  readonly settings?: Readonly<Record<string, readonly SettingValue[]>>;
  /** A command that prints the version. */
  readonly version?: readonly string[];

  /** Patterns for the files under `data` that the `corrupt` fault may damage, such as `wal/*.log`. `**` matches any directories. */
  readonly dataFiles?: readonly string[];
  /** Set if nodes acknowledge writes before syncing them, and rely on replication for durability. */
  readonly syncsLater?: boolean;
  /**
   * Whether the nodes implement Raft. With `true`, a breach of its rules in their messages is a violation, and with `false`, the rules
   * are not checked. Without either, a breach makes the run unknown.
   */
  readonly raft?: boolean;
  /**
   * The `.proto` files for the nodes' gRPC calls, relative to the adapter. Default: those under the adapter's directory and the working
   * directory.
   */
  readonly protoFiles?: readonly string[];
  /**
   * Maps a decoded message between nodes to the names in the Raft paper. `label` is the path of its HTTP request, its RPC method, or a
   * word that precedes it. If this returns nothing, the message is read as it is, and `{}` says that it is not a Raft message. For a line
   * of `FAULTLINE_RAFT_LOG`, the result may also name the other node in `to` or `from`.
   */
  raftMessage?(message: Readonly<Record<string, unknown>>, label: string): object | undefined;
  /**
   * Set if the store must acknowledge a write within the recovery timeout while a majority is up and connected, and the other
   * nodes are down or cut off, or to `false` if it need not. Default: `true` with `raft: true`. Otherwise such an outage is unknown.
   */
  readonly availableWithMajority?: boolean;
  /** `false` lets `cas` return `false` although the value matches, as one that is built on versions may. Default: `true`. */
  readonly strictCas?: boolean;
  /**
   * In Docker, nodes reach only each other unless this is `true`. With `false`, a test is also refused in any environment that cannot
   * confine them, such as local processes.
   */
  readonly egress?: boolean;
  /** Set if the store has no leader. Without this or `leads`, Faultline infers a leader from the traffic. */
  readonly leaderless?: boolean;
  /** Set if no node ever takes over from the primary, so that tests do not wait for a failover. `raft: true` overrides it. */
  readonly fixedPrimary?: boolean;
  /** When a node that exits is started again, as in a Compose file. Default: a Compose service's policy, or `no`. */
  readonly restart?: 'no' | 'always' | 'unless-stopped' | 'on-failure';
  /** The default faults, in `--nemesis` syntax: `['partition', 'kill:all', 'kill:leader']`. */
  readonly usualFaults?: readonly string[];
  /** Patterns that must never appear in a node's log, such as `/panic|assertion failed|DATA RACE/`. A match is a violation. */
  readonly neverLogged?: readonly (string | RegExp)[];

  /** Log files that the server writes in addition to stdout and stderr. They are saved in the run directory. */
  logFiles?(node: StoreNode): readonly string[];
  /** Files to write to the `data` directory before the first start, keyed by name. */
  files?(node: StoreNode): Readonly<Record<string, string>>;
  /** Prepares a node before its first start. */
  setUp?(node: StoreNode, signal: AbortSignal): unknown;
  /** Replaces `setUp` on every node but the first. These nodes are prepared and started once the first one is ready. */
  join?(node: StoreNode, signal: AbortSignal): unknown;
  /**
   * The command that starts a node, or several named commands, such as `{ db: […], agent: […] }`. Leading `NAME=value` words in a
   * single command set environment variables. The working directory is inside the run directory.
   */
  start(node: StoreNode): readonly string[] | Readonly<Record<string, readonly string[]>>;
  /** Called with the first node once it is listening. Retried after an error, unless the error has `definite: true`. */
  prepare?(node: StoreNode, signal: AbortSignal): unknown;
  /**
   * Adds a node to the cluster once it is listening, for stores whose nodes are told to join after they start. Called after `prepare`,
   * with every node but the first in turn. Retried after an error.
   */
  finishJoin?(node: StoreNode, signal: AbortSignal): unknown;
  /** Runs after each start of a node, once it listens and `prepare` has returned, for example to unseal it. Retried until it succeeds. */
  afterEveryStart?(node: StoreNode, signal: AbortSignal): unknown;
  /** Called once after `prepare`, with the first node for which `leads` returns true. */
  prepareLeader?(node: StoreNode, signal: AbortSignal): unknown;
  /** Whether the cluster has fully formed, with this node in it. */
  isComplete?(node: StoreNode, signal: AbortSignal): boolean | Promise<boolean>;
  /** Store-specific faults, such as `{ failover: { about, start(node), stop(node) } }` for `--nemesis failover`. */
  readonly faults?: Readonly<Record<string, StoreFault>>;
  /** Whether this node believes that it is the leader. Used by faults that target the leader. */
  leads?(node: StoreNode, signal: AbortSignal): boolean | Promise<boolean>;
  /** The node's internal state, as far as it can report it. Faultline samples it and checks invariants. */
  status?(node: StoreNode, signal: AbortSignal): StoreStatus | Promise<StoreStatus>;
  /**
   * Asks the other nodes to remove this node from the cluster. Required by the `membership` fault. Return `'declined'`, without
   * sending a request, if the store cannot remove this node right now (for example, because it is the leader).
   */
  leave?(node: StoreNode, signal: AbortSignal): unknown;
  /** Prepares a removed node to rejoin, before it starts with an empty data directory. Defaults to `join`, then to `setUp`. */
  rejoin?(node: StoreNode, signal: AbortSignal): unknown;
  /** Completes a rejoin once the restarted node is listening. Defaults to `finishJoin`. */
  finishRejoin?(node: StoreNode, signal: AbortSignal): unknown;
  /** The names of the cluster's members, as this node sees them. If defined, a `membership` fault counts only once they change. */
  members?(node: StoreNode, signal: AbortSignal): readonly string[] | Promise<readonly string[]>;
  /** Transfers leadership to another node. The `transfer` fault requires this and `leads`. */
  transferLeadership?(leader: StoreNode, to: StoreNode, signal: AbortSignal): unknown;
  /** Makes the node take a snapshot or compact its log. Required by the `snapshot` fault. */
  takeSnapshot?(node: StoreNode, signal: AbortSignal): unknown;
  /**
   * The end position of the log on this node's disk, such as its last offset, or a list if there are several logs. A node whose
   * position is at least as high as another's must have all of that node's data.
   */
  logEnd?(
    node: StoreNode,
    signal: AbortSignal,
  ): number | readonly number[] | Promise<number | readonly number[]>;

  /** Opens a client connection. Without it, calls receive the node. If it throws, the call definitely did not happen. */
  connect?(node: StoreNode, signal: AbortSignal): Connection | Promise<Connection>;
  disconnect?(connection: Connection): unknown;
  /**
   * `true` if a connection is unsafe to reuse after a definite error, which rules out `--keep-connections`. `false` if the adapter
   * rolls back failed transactions, which lets `fuzz` reuse their connections too.
   */
  readonly alwaysReconnect?: boolean;
  /**
   * The node that answered the last call on this connection, by name or `host:port`, for clients that are redirected to another
   * node. Called after each call that returns. `undefined` means the node that the client was opened for.
   */
  answeredBy?(connection: Connection): string | undefined;
  /** The command for a client process that reads calls from stdin, as an alternative to implementing them as functions. */
  client?(node: StoreNode): readonly string[];
  /**
   * Forward a rejected call to the leader: to the node in the error's `leader` property, or else to each other node in turn. A
   * write is forwarded only if its error is definite.
   */
  readonly clientsFollowLeader?: boolean;
  /** Errors that mean a call definitely did not happen: HTTP statuses, error codes, or parts of messages. */
  readonly definite?: readonly (string | number | RegExp)[];

  /** The value, or `undefined` or `null` if the key is absent. */
  read?(connection: Connection, key: string, signal: AbortSignal): unknown;
  /** Returns once the store has acknowledged the write. */
  write?(connection: Connection, key: string, value: number, signal: AbortSignal): unknown;
  /** Returns true if the value was `from` and is now `to`. Without this function, clients only read and write. */
  cas?(
    connection: Connection,
    key: string,
    from: number,
    to: number,
    signal: AbortSignal,
  ): boolean | Promise<boolean>;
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
  /** Calls for other kinds of objects, such as `{ set: { add, read } }`. With `client`, list only their names. */
  readonly objects?: {
    readonly [object: string]: Readonly<Record<string, StoreFunction<Connection>>> | readonly string[];
  };
}

/** `term` and `role` must be read atomically, and so must `hash` and its index. */
export interface StoreStatus {
  readonly term?: number | string | undefined;
  /** `leader`, or any other word. */
  readonly role?: string | undefined;
  readonly commitIndex?: number | string | undefined;
  readonly appliedIndex?: number | string | undefined;
  /** On a leader: the last index that each follower is known to have, such as `{ n2: 7, n3: 5 }`. */
  readonly matchIndex?: Readonly<Record<string, number | string>> | undefined;
  /** A hash of the state machine. */
  readonly hash?: number | string | undefined;
  /** The position that the hash covers, such as a revision, if it is not `appliedIndex`. */
  readonly hashAt?: number | string | undefined;
}

export interface StoreFault {
  /** A one-line description. */
  readonly about: string;
  /** The fault's own state and helpers. Faultline never reads it. */
  // oxlint-disable-next-line typescript/no-explicit-any -- the fault's functions use it through `this`
  readonly own?: any;
  start(node: StoreNode, signal: AbortSignal): unknown;
  stop(node: StoreNode, signal: AbortSignal): unknown;
  /** Whether the fault is active on this node. By default, it counts as active once `start` returns. */
  tookEffect?(node: StoreNode, signal: AbortSignal): boolean | Promise<boolean>;
}

export type StoreFunction<Connection> = (
  connection: Connection,
  call: StoreCall,
  signal: AbortSignal,
) => unknown;
