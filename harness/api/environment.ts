// The environment interface: nodes that run processes, and a network between them that accepts faults. An environment knows
// nothing about the system under test.

import type { EnvironmentError } from '../core/errors.ts';
import type { NodeContainer } from './containers.ts';
import type { LinkRule, Net } from './network.ts';
import type { Node, NodeName, PortName, Signal } from './node.ts';
import type { RareCode, SyscallFault } from './simulation.ts';
import type { RunTime } from './time.ts';

/**
 * A capability that not every environment has: a kind of {@link LinkRule}, cutting clients off, or an optional part of
 * {@link Node}. A fault names what it needs.
 */
export type Capability =
  | LinkRule['kind']
  | SyscallFault['kind']
  | 'cut-clients'
  /** Can hold back a single message. */
  | 'hold'
  | 'power'
  | 'freeze'
  | 'cpu'
  | 'disk-full'
  | 'disk-read-only'
  | 'clock'
  /** Can also change the monotonic clock's rate. */
  | 'clock-monotonic';

/** The releases of Debian that containers can have. */
export type DebianRelease = 12 | 13;

/** Software for the nodes, in environments that install it. */
export interface NodeSoftware {
  /** Debian packages. */
  readonly packages?: readonly string[];
  /** The release that has those packages. Default: the current one. */
  readonly debian?: DebianRelease;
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
  /** Default: the host's. */
  readonly network?: 'none';
}

/** The numbers of the ports on which a node listens whatever it is told, by node. */
export type FixedPorts = Readonly<Record<NodeName, Readonly<Record<PortName, number>>>>;

export interface ProcessesHit {
  readonly ended: readonly NodeName[];
  readonly paused: readonly NodeName[];
}

/** Where the nodes run. Pass one to `run` as `environment`. */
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
  never?(capability: Capability, software?: NodeSoftware): string | undefined;
  /**
   * Brings up the machines, with nothing running on them yet. `directory` is the run directory, with each node's files under
   * `nodes/<name>/`; it is empty for an in-memory run, which only a simulated run can be. Throws EnvironmentError, after tearing
   * down whatever was already up.
   */
  up(options: EnvironmentOptions): Promise<Environment>;
}

/** What a run asks of its environment. */
export interface EnvironmentOptions {
  readonly nodes: readonly NodeName[];
  readonly ports: readonly PortName[];
  /** Default port numbers, for nodes that other tooling started. */
  readonly usualPorts?: Readonly<Record<PortName, number>>;
  readonly fixedPorts?: FixedPorts;
  /** Set if nodes may reach more than each other. */
  readonly egress?: boolean;
  /** The nodes to which clients connect. Default: all. */
  readonly clientNodes?: readonly NodeName[];
  readonly directory: string;
  readonly signal: AbortSignal;
  /** Software to install on the nodes. Default: what the built-in servers need. */
  readonly software?: NodeSoftware;
  /** A local directory that the nodes see read-only at the same path. */
  readonly folder?: string;
  /** Capabilities that the run will use, to be prepared. `lacks` says afterwards which are missing. */
  readonly needs?: readonly Capability[];
  /** Reports stages and progress to the user. */
  readonly note?: (text: string) => void;
  /** Called as soon as a process exits, unless it has plainly obeyed a signal from the harness. */
  readonly onUnexpectedExit: (exit: UnexpectedExit) => void;
  /** Called once when the whole environment is gone, which ends the run. */
  readonly onLost?: (reason: string) => void;
  /** Called when a process violates the environment's protocol, which also ends the run. */
  readonly onMisuse?: (error: EnvironmentError) => void;
}

/** The end of a node's process. */
export interface UnexpectedExit {
  readonly node: NodeName;
  readonly code: number | null;
  readonly signal: string | null;
  /** The tail of the process's log. */
  readonly lastWords: string;
  /** The harness had told the process to stop. */
  readonly isRequested?: true;
  /** The restart policy under which other tooling starts it again. */
  readonly restartedBy?: string;
  /** How many disk calls have failed since the process started, and on its node in all. Absent if the environment cannot see them. */
  readonly failedDiskCalls?: { readonly ofProcess: number; readonly ofNode: number };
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
  likelyLeaders?(among?: readonly NodeName[]): Promise<readonly NodeName[]>;
  /** The time left in each wait for which a node has set a timeout. Only in environments that see system calls. */
  readonly pendingTimeoutsMs?: () => readonly number[];
  /** For a custom environment: until the result is disposed, nodes may get copies of first-start files that earlier runs made. No fault strikes meanwhile. */
  readonly reuseFirstStart?: () => Disposable;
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

/** The options of `localEnvironment`. */
export interface LocalOptions {
  /**
   * The range for the nodes' ports. Default: ports that the machine does not use for outgoing
   * connections.
   */
  readonly ports?: PortRange;
  /** For the jitter of delayed links. */
  readonly seed?: number;
  /** How long the effect of a signal may take. */
  readonly limits?: Readonly<Partial<Record<Signal, number>>>;
}

export interface PortRange {
  readonly from: number;
  /** Exclusive. */
  readonly to: number;
}
