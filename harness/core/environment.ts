// The environment interface: nodes that run processes, and a network between them that accepts faults. An environment knows
// nothing about the system under test.

import type { Json } from '../../checkers/json.ts';
import type { EnvironmentError } from './errors.ts';
import type { HttpTransport } from './http-transport.ts';
import type { ImageConfig } from './images/image-config.ts';
import type { NodeContainer } from './images/node-container.ts';
import type { RareCode } from './rare-code.ts';
import type { SyscallFault, SyscallFaults } from './syscall-faults.ts';
import type { RunTime } from './time/run-time.ts';

export type NodeName = string;

/** A port's logical name, such as "client" or "peer". The environment maps it to an address. */
export type PortName = string;

export interface Address {
  readonly host: string;
  readonly port: number;
}

/**
 * A capability that not every environment has: a kind of {@link LinkRule}, cutting clients off, or an optional part of
 * {@link Node}. A fault names what it needs.
 */
export type Capability =
  | LinkRule['kind']
  | SyscallFault['kind']
  | 'cut-clients'
  | 'power'
  | 'freeze'
  | 'cpu'
  | 'disk-full'
  | 'disk-read-only'
  | 'clock'
  /** Can also change the monotonic clock's rate. */
  | 'clock-monotonic';

/** Software for the nodes, in environments that install it. */
export interface NodeSoftware {
  /** Debian packages. */
  readonly packages?: readonly string[];
  /** The store's own container images, as references or paths of archives, oldest first. Nodes run them unmodified. */
  readonly images?: readonly string[];
  /** The path of a Dockerfile. It builds the last of `images`, or else the base for `packages`. */
  readonly dockerfile?: string;
  /** The Dockerfile's build context. Default: its directory. */
  readonly context?: string;
  /** How to build entries of `images`, by name. */
  readonly builds?: Readonly<Record<string, ImageBuild>>;
  /** Set if the nodes differ. A node without an entry runs no image of the store's own. */
  readonly containers?: Readonly<Record<NodeName, NodeContainer>>;
}

export interface ImageBuild {
  readonly dockerfile: string;
  readonly context?: string | undefined;
  readonly args?: Readonly<Record<string, string>>;
  /** The stage to build. Default: the last. */
  readonly target?: string;
}

/** The numbers of the ports on which a node listens whatever it is told, by node. */
export type FixedPorts = Readonly<Record<NodeName, Readonly<Record<PortName, number>>>>;

export interface ProcessesHit {
  readonly ended: readonly NodeName[];
  readonly paused: readonly NodeName[];
}

export interface EnvironmentProvider {
  readonly name: string;
  /**
   * Set if time is virtual: the start time of every run, in milliseconds since 1970. Such a run must not depend on when or where
   * it is executed.
   */
  readonly epochMs?: number;
  /**
   * The controller itself runs in the simulator. The outer command explains the verdict, and records the real machine and
   * the commit.
   */
  readonly simulatesController?: boolean;
  /** Set if the nodes are already running: other tooling starts and stops them, and the system provides only clients. */
  readonly attached?: {
    /**
     * Inspects the nodes without changing anything. `hit` lists the nodes whose processes faults
     * will kill or pause. Throws EnvironmentError if the nodes cannot be tested, or could not
     * recover.
     */
    look(
      nodes: readonly NodeName[],
      hit?: ProcessesHit,
    ): Promise<{
      /** A line for each node. */
      readonly lines: readonly string[];
      /** Other resources that a run creates there temporarily. */
      readonly beside?: readonly string[];
      /** Whether Faultline started all of the nodes. */
      readonly areOurs: boolean;
    }>;
  };
  /**
   * Why a capability is missing, as far as is known before anything starts; undefined if it may be available. `software` is as
   * for `up`.
   */
  never?(capability: Capability, software?: string | NodeSoftware): string | undefined;
  /**
   * Brings up the machines, with nothing running on them yet. `directory` is the run directory, with each node's files under
   * `nodes/<name>/`; it is empty for an in-memory run, which only a simulated run can be. Throws EnvironmentError, after tearing
   * down whatever was already up.
   */
  up(options: {
    readonly nodes: readonly NodeName[];
    readonly ports: readonly PortName[];
    /** Default port numbers, for nodes that other tooling started. */
    readonly usualPorts?: Readonly<Record<PortName, number>>;
    readonly fixedPorts?: FixedPorts;
    /** The nodes to which clients connect. Default: all. */
    readonly clientNodes?: readonly NodeName[];
    readonly directory: string;
    readonly signal: AbortSignal;
    /** Software to install on the nodes. Default: what the built-in servers need. */
    readonly software?: string | NodeSoftware;
    /** A local directory that the nodes see read-only at the same path. */
    readonly folder?: string;
    /** Capabilities that the run will use, to be prepared. `lacks` says afterwards which are missing. */
    readonly needs?: readonly Capability[];
    /** Reports stages and progress to the user. */
    readonly note?: (text: string) => void;
    /** Called as soon as a process exits without a signal from the harness. */
    readonly onUnexpectedExit: (exit: UnexpectedExit) => void;
    /** Called when a process exits because of a disk error, which may be some time after the fault was healed. */
    readonly onExcusedExit?: (node: NodeName) => void;
    /** Called once when the whole environment is gone, which ends the run. */
    readonly onLost?: (reason: string) => void;
    /** Called when a process violates the environment's protocol, which also ends the run. */
    readonly onMisuse?: (error: EnvironmentError) => void;
  }): Promise<Environment>;
}

export interface UnexpectedExit {
  readonly node: NodeName;
  readonly code: number | null;
  readonly signal: string | null;
  /** The tail of the process's log. */
  readonly lastWords: string;
  /** The run adds the time of the history's last op before it, in nanoseconds. Absent if there was none. */
  readonly time?: number;
}

/** Disposing stops every process, heals every fault and frees every port. It is safe to call twice. */
export interface Environment extends AsyncDisposable {
  readonly name: string;
  readonly nodes: readonly Node[];
  readonly net: Net;
  /** Default: real time. */
  readonly time?: RunTime;
  /** How long an orchestrator may wait before it restarts a killed process. A heal gets that much more time. */
  readonly maxRestartDelayMs?: number;
  /** Why a capability is missing here, determined by trying it; undefined if it is available. */
  lacks(capability: Capability): string | undefined;
  /** Versions and digests of what the nodes run on, for the run's record. */
  readonly versions?: Readonly<Record<string, string>>;
  /**
   * Reports leadership claims and their changes until the returned function is called; `term` undefined: the claim ended.
   * For environments that see claims without sending requests.
   */
  readonly watchClaims?: (onClaim: (node: NodeName, term: number | undefined) => void) => () => void;
  /** Inferred from the messages between nodes; empty if they are inconclusive. Only in environments that observe messages. */
  likelyLeaders?(): Promise<readonly NodeName[]>;
  /** Only in environments that see which code runs. */
  readonly rareCode?: RareCode;
  /** The messages that nodes have sent to each other and to services. Absent if the environment cannot see messages. */
  readonly messageCounts?: () => readonly MessageCount[];
  /** Disposing leaves the nodes running. Returns lines that say how to inspect and how to stop them. */
  keep?(): Promise<readonly string[]>;
  /** Stops everything immediately, and synchronously where possible. Used on a second Ctrl-C. */
  abandon(): void;
}

/** The messages of one type on one link. */
export interface MessageCount {
  readonly from: string;
  readonly to: string;
  readonly type: string;
  readonly count: number;
  /** The number of messages that were sent while a fault was active on any link. */
  readonly duringFaults: number;
}

export type Signal = 'SIGKILL' | 'SIGTERM' | 'SIGSTOP' | 'SIGCONT' | 'SIGINT';

/** The operating system's state for the node's process at the time of the call. */
export type ProcessState = 'running' | 'paused' | 'dead';

export interface Command {
  readonly argv: readonly string[];
  readonly env?: Readonly<Record<string, string>>;
  /** Only on a node with an image. Default: the parent of the data directory. */
  readonly workingDirectory?: string;
}

/** The container image that provides a node's file system. A node starts out with the newest one. */
export interface NodeImage {
  /** Switches to another of the software's `images`, keeping the data. Only allowed while the process is not running. */
  use(name: string): Promise<void>;
  /** The command that passes these arguments to the image's entrypoint. */
  command(args: readonly string[]): Command;
  /** The command that `docker exec` would run: in the image, with its user, variables and working directory. */
  exec(argv: readonly string[]): Command;
  readonly config: ImageConfig;
}

/** A machine of the cluster. */
export interface Node {
  readonly name: NodeName;
  /**
   * The host that this node shares with other nodes. Absent if all nodes are on one host, or each
   * has its own.
   */
  readonly host?: string;
  /** The data directory as the node's process sees it. Survives a kill. */
  readonly dataDirectory: string;
  /** Set if the node runs the store's own image. */
  readonly image?: NodeImage | undefined;
  /** The address on which the node's process must listen. */
  listen(port: PortName): Address;
  /** The address for the controller and its clients; the nemesis cuts it only with 'cut-clients'. */
  endpoint(port: PortName): Address;
  /** The address at which this node reaches another node, over a link that `Net` can cut. */
  peer(name: NodeName, port: PortName): Address;
  /**
   * The command that runs one of Faultline's own scripts on this node; `source` as for
   * `scriptPath`.
   */
  argvOf(source: string): readonly string[];
  /** Empties the data directory. Throws if the process is running. */
  wipe(): Promise<void>;
  /** Starts the process; it is an error if one is already running. Output is appended to the node's log. */
  start(command: Command): Promise<void>;
  /**
   * Runs a command on the node and returns its output without the trailing newline. Throws EnvironmentError if it fails or
   * exceeds `timeoutMs` (default: 10 seconds), in which case it may still be running. Absent if the environment cannot run
   * commands.
   */
  run?(command: Command, timeoutMs?: number): Promise<string>;
  /**
   * Signals the whole process group, and resolves once the new state (exited, paused or running) is observed. Throws if the state
   * does not change in time, or if there is no process to signal. After SIGKILL, SIGTERM and SIGINT, an exit is expected.
   */
  signal(signal: Signal): Promise<void>;
  state(): Promise<ProcessState>;
  pid(): number | undefined;
  /** Something other than the harness restarts the process when it exits. */
  readonly restartsItself?: boolean;
  /** The most recently started command; absent if other tooling starts the process. */
  readonly argv?: readonly string[];
  /** Log files on the controller's disk. */
  readonly logFiles: readonly string[];
  /**
   * While true, exits are attributed to an active fault and are not reported as crashes. With `cause`, an environment that
   * sees system calls does so only once one has failed.
   */
  excuseExits(excused: boolean, cause?: 'disk-errors'): void;
  /** Controls the whole machine. Unsynced data is lost, except in clusters that other tooling started. */
  readonly power?: {
    /** Also kills the process. `lost` describes what the disk lost, if the environment knows. */
    off(): Promise<{ readonly lost: readonly string[] } | void>;
    /** Powers on without starting the process. `start` also powers on a machine that is off. */
    on(): Promise<void>;
    /** Set if the environment never discards unsynced data. */
    readonly keepsUnsyncedData?: true;
  };
  /** The files that the node has changed in the last `withinMs`. Absent if disk faults reach all files, or by design none. */
  changedFiles?(withinMs: number, fault: 'power' | 'disk'): Promise<ChangedFiles>;
  /** Freezes the whole machine, not just the node's own processes. */
  readonly freezer?: { freeze(): Promise<void>; thaw(): Promise<void> };
  readonly cpu?: {
    /**
     * Limits the node to this fraction of one CPU, from 0.01 to 1; undefined removes the limit.
     * Returns the limit as read back.
     */
    limit(share: number | undefined): Promise<Json>;
  };
  readonly disk?: {
    /** Fills the disk until nothing more can be written. Returns what was observed. */
    fill(): Promise<Json>;
    /** Frees the space that `fill` used. */
    free(): Promise<Json>;
    /** Only allowed while the process is not running, as after a reboot with a damaged disk. */
    setReadOnly(readOnly: boolean): Promise<Json>;
  };
  readonly syscallFaults?: SyscallFaults;
  /** If absent, files are accessed through `run`, where that is available. */
  readonly files?: NodeFiles;
  readonly clock?: NodeClock | undefined;
  /** The time source for request timeouts. Default: real time. */
  readonly time?: RunTime;
  /** The HTTP transport to the node's ports. Default: real sockets. */
  readonly http?: HttpTransport;
}

export interface ChangedFiles {
  /** Those that the fault cannot reach. */
  readonly spared: readonly string[];
  /** Set if the fault would reach none, and so may have no effect on the store's data. */
  readonly reachesNone?: boolean;
}

/** The files in a node's data directory, by relative path. They are modified only while the process is not running. */
export interface NodeFiles {
  /** The files that are not empty. */
  list(): Promise<readonly DataFile[]>;
  /** At most `length` bytes; fewer at the end of the file. */
  read(path: string, offset: number, length: number): Promise<Uint8Array>;
  /** Replaces one byte. */
  write(path: string, offset: number, byte: number): Promise<void>;
  /** Truncates the file to this many bytes. */
  truncate(path: string, bytes: number): Promise<void>;
  /** Copies the file to a location outside the directory, replacing any earlier copy. */
  keep(path: string): Promise<void>;
  /** Exchanges the file and its copy. */
  swap(path: string): Promise<void>;
  /** The offset of the first difference between the file and its copy, which must differ. */
  difference(path: string): Promise<number>;
}

export interface DataFile {
  readonly path: string;
  readonly bytes: number;
  readonly checksum: string;
}

/** The clock as the node's process sees it, never the host's own clock. All times are in milliseconds. */
export interface NodeClock {
  /** Jumps the wall clock forward or backward. */
  bump(byMs: number): Promise<void>;
  /** Sets the wall clock's rate (1 is normal) without making it jump. */
  setRate(rate: number): Promise<void>;
  /** Sets the monotonic clock's rate. Available only if 'clock-monotonic' was requested. */
  setMonotonicRate?(rate: number): Promise<void>;
  /**
   * Moves the clock back and forth by `deltaMs` every `periodMs`, and resolves after `durationMs`. `reset` ends it early.
   */
  strobe(options: {
    readonly deltaMs: number;
    readonly periodMs: number;
    readonly durationMs: number;
  }): Promise<void>;
  /** Restores the correct time and rate. */
  reset(): Promise<void>;
  /** How far the clock is ahead of the correct time, as measured on the node. */
  offsetMs(): Promise<number>;
}

/** For each node, the nodes whose messages it does not receive. `n1 → {n2}` cuts messages from n2 to n1 and nothing else. */
export type Grudge = ReadonlyMap<NodeName, ReadonlySet<NodeName>>;

/** What happens to messages from one node to another. Without a rule they pass. */
export type LinkRule =
  /**
   * Drops traffic, including on established connections. As with a firewall's DROP rule, the bytes arrive once it is
   * lifted.
   */
  | { readonly kind: 'drop' }
  /** Resets both existing and new connections. */
  | { readonly kind: 'reset' }
  /** Delays by `delayMs`, plus or minus up to `jitterMs`. Order within a connection is preserved. */
  | { readonly kind: 'delay'; readonly delayMs: number; readonly jitterMs?: number }
  /** Limits the bandwidth, which all connections between the two nodes share. */
  | { readonly kind: 'limit'; readonly bytesPerSecond: number }
  /** Drops this fraction of packets at random. */
  | { readonly kind: 'loss'; readonly share: number }
  /** Duplicates this fraction of packets. */
  | { readonly kind: 'duplicate'; readonly share: number }
  /** Lets this fraction of packets overtake the others, which are delayed by `delayMs`. */
  | { readonly kind: 'reorder'; readonly share: number; readonly delayMs: number };

export interface Link {
  readonly from: NodeName;
  readonly to: NodeName;
}

/** The observed effect, not the request. */
export interface Evidence {
  /** True only if a probe saw the requested state on every link or node concerned. */
  readonly verified: boolean;
  /** Results of the probe, by node or link. */
  readonly seen: { readonly [subject: string]: Json };
  /**
   * Set if the rule cannot affect the system, and says why its nodes do not use these links. Probe traffic does not count.
   */
  readonly unused?: string;
}

/**
 * Rules are desired state: a second `cut` adds to the first, and they stay active across a node's restart. A link has one rule at
 * a time, the latest. Whether the system was using a link is observed before its rule takes effect.
 */
export interface Net {
  /** `clients`: nodes to be cut from all clients as well (capability 'cut-clients'). The evidence names such links `clients→n1`. */
  cut(grudge: Grudge, clients?: readonly NodeName[]): Promise<Evidence>;
  /** Sets the rule for messages on these links; undefined removes it. */
  shape(links: readonly Link[], rule: LinkRule | undefined): Promise<Evidence>;
  /** Removes every rule and probes every link. */
  heal(): Promise<Evidence>;
  /** The links on which the system has had traffic lately. Absent if unknown. */
  linksInUse?(): readonly Link[];
}
