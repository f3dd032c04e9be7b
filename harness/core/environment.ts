// What a place to run must offer: nodes to start programs on, and a network between them that can be broken.
// It knows nothing of the system under test.

import type { Json } from '../../checkers/json.ts';
import type { EnvironmentError } from './errors.ts';
import type { HttpTransport } from './http-transport.ts';
import type { RunTime } from './time/run-time.ts';

export type NodeName = string;

/** A port by its purpose ("client", "peer"); the environment says where it is. */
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
  | 'cut-clients'
  | 'power'
  | 'freeze'
  | 'cpu'
  | 'disk-full'
  | 'disk-read-only'
  | 'clock'
  /** The monotonic clock's rate as well. */
  | 'clock-monotonic';

/** Software of the nodes, for environments that install it. */
export interface NodeSoftware {
  /** Debian packages. */
  readonly packages?: readonly string[];
  /** The path of a Dockerfile, which needs no other files. */
  readonly dockerfile?: string;
}

export interface ProgramsHit {
  readonly ended: readonly NodeName[];
  readonly paused: readonly NodeName[];
}

export interface EnvironmentProvider {
  readonly name: string;
  /**
   * Set where time is virtual: the start of every run, in milliseconds since 1970. Nothing of such a run may depend
   * on when and where it is made.
   */
  readonly epochMs?: number;
  /** The controller itself is simulated. The command outside explains the verdict, and notes the real machine and the commit. */
  readonly simulatesController?: boolean;
  /** Set if its nodes run already: other tooling starts and stops them, and a system brings only its clients. */
  readonly attached?: {
    /**
     * Finds them without changing anything. `hit`: what faults will do to their programs. Throws EnvironmentError if they cannot be
     * tested, or could not come back.
     */
    look(
      nodes: readonly NodeName[],
      hit?: ProgramsHit,
    ): Promise<{
      /** A line for each node. */
      readonly lines: readonly string[];
      /** Other things that a run creates there for its time. */
      readonly beside?: readonly string[];
      /** Faultline has started all of them. */
      readonly areOurs: boolean;
    }>;
  };
  /** Why a capability is missing, as far as that is known before anything starts; undefined: it may be there. `software` is as for `up`. */
  never?(capability: Capability, software?: string | NodeSoftware): string | undefined;
  /**
   * Brings the machines up, nothing running on them yet. `directory` is the run directory: each node's files go below
   * `nodes/<name>/`; empty for a run that is kept in memory alone, which only a simulated one can be. Throws
   * EnvironmentError; what was brought up until then is brought down again.
   */
  up(options: {
    readonly nodes: readonly NodeName[];
    readonly ports: readonly PortName[];
    /** The usual numbers of its ports, for nodes that other tooling has started. */
    readonly usualPorts?: Readonly<Record<PortName, number>>;
    readonly directory: string;
    readonly signal: AbortSignal;
    /** Software to install on the nodes; absent: what Faultline's own programs need. */
    readonly software?: string | NodeSoftware;
    /** A folder of this machine that programs on the nodes find under the same name, and cannot change. */
    readonly folder?: string;
    /** Capabilities that the run will use, to be prepared. `lacks` says afterwards which are missing. */
    readonly needs?: readonly Capability[];
    /** Stages and progress, for people. */
    readonly note?: (text: string) => void;
    /** Called at once when a program ends without a signal from the harness. */
    readonly onUnexpectedExit: (exit: UnexpectedExit) => void;
    /** Called once when the whole environment is gone, which ends the run. */
    readonly onLost?: (reason: string) => void;
    /** Called when a program breaks the rules of its environment, which ends the run too. */
    readonly onMisuse?: (error: EnvironmentError) => void;
  }): Promise<Environment>;
}

export interface UnexpectedExit {
  readonly node: NodeName;
  readonly code: number | null;
  readonly signal: string | null;
  /** The end of the program's log. */
  readonly lastWords: string;
}

/** Disposing ends every program, heals every fault and frees every port; it may be called twice. */
export interface Environment extends AsyncDisposable {
  readonly name: string;
  readonly nodes: readonly Node[];
  readonly net: Net;
  /** Absent: real time. */
  readonly time?: RunTime;
  /** Why a capability is missing here, found by trying; undefined: it is there. */
  lacks(capability: Capability): string | undefined;
  /** Versions and digests of what the nodes run on, for the run's record. */
  readonly versions?: Readonly<Record<string, string>>;
  /**
   * Reports leadership claims and their changes until the returned function is called; `term` undefined: the claim ended.
   * For environments that see claims without sending requests.
   */
  readonly watchClaims?: (tell: (node: NodeName, term: number | undefined) => void) => () => void;
  /** By the messages between nodes; none if they do not tell. For environments that see messages. */
  likelyLeaders?(): Promise<readonly NodeName[]>;
  /** What its nodes have sent to each other and to services; absent: it sees no messages. */
  readonly messageCounts?: () => readonly MessageCount[];
  /** Disposing leaves the nodes running. Returns lines that say how to inspect and how to stop them. */
  keep?(): Promise<readonly string[]>;
  /** Ends everything at once and synchronously as far as possible: for a second Ctrl-C. */
  abandon(): void;
}

/** The messages of one type on one link. */
export interface MessageCount {
  readonly from: string;
  readonly to: string;
  readonly type: string;
  readonly count: number;
  /** The number of messages that were sent while a fault was in force on any link. */
  readonly duringFaults: number;
}

export type Signal = 'SIGKILL' | 'SIGTERM' | 'SIGSTOP' | 'SIGCONT' | 'SIGINT';

/** The state of the node's program in the operating system at the time of the call. */
export type ProgramState = 'running' | 'paused' | 'dead';

export interface Command {
  readonly argv: readonly string[];
  readonly env?: Readonly<Record<string, string>>;
}

/** A machine of the cluster. */
export interface Node {
  readonly name: NodeName;
  /** The machine that it shares with other nodes; absent where the environment has only one machine, or one for each node. */
  readonly host?: string;
  /** The data directory as the node's program sees it. Survives a kill. */
  readonly dataDirectory: string;
  /** The address at which its program must listen. */
  listen(port: PortName): Address;
  /** The address for the controller and its clients; the nemesis cuts it only with 'cut-clients'. */
  endpoint(port: PortName): Address;
  /** The address of another node for this node's program: a link that `Net` can cut. */
  peer(name: NodeName, port: PortName): Address;
  /** The command that runs one of Faultline's own programs on this node; `source` as for `programPath`. */
  argvOf(source: string): readonly string[];
  /** Empties the data directory. Throws while the program lives. */
  wipe(): Promise<void>;
  /** Starts the program; a second call while one lives is an error. Output is appended to the node's log. */
  start(command: Command): Promise<void>;
  /**
   * Runs a command beside the program until it ends, and returns its output without the last line end. Throws
   * EnvironmentError if it fails or does not end within `timeoutMs` (default: 10 seconds); it may go on then. Absent: not
   * possible here.
   */
  run?(command: Command, timeoutMs?: number): Promise<string>;
  /**
   * To the whole process group. Resolves when the state is seen to have changed: ended, paused or running. Throws when
   * it does not change in time, and when there is no program to signal. After SIGKILL, SIGTERM and SIGINT an exit is
   * expected.
   */
  signal(signal: Signal): Promise<void>;
  state(): Promise<ProgramState>;
  pid(): number | undefined;
  /** Something else than the harness starts its program again when it has ended. */
  readonly restartsItself?: boolean;
  /** The command line of the program that was started last; absent where other tooling starts it. */
  readonly argv?: readonly string[];
  /** Log files on the controller's disk. */
  readonly logFiles: readonly string[];
  /** While true, a program that ends by itself does so because of a fault in force (its disk is full): no unexpected exit. */
  excuseExits(excused: boolean): void;
  /** The machine as a whole. What its disk had not synced is lost, except in clusters that other tooling has started. */
  readonly power?: {
    /** The program is dead afterwards. `lost` describes what the disk lost, where the environment knows it. */
    off(): Promise<{ readonly lost: readonly string[] } | void>;
    /** Nothing runs yet. `start` does it too, where the machine is off. */
    on(): Promise<void>;
  };
  /** The whole machine stands still, not only the program's own processes. */
  readonly freezer?: { freeze(): Promise<void>; thaw(): Promise<void> };
  readonly cpu?: {
    /** At most this share of one processor, from 0.01 to 1; undefined takes the limit away. Gives what was read back. */
    limit(share: number | undefined): Promise<Json>;
  };
  readonly disk?: {
    /** Until nothing can be written any more. Gives what was seen. */
    fill(): Promise<Json>;
    /** Takes the filling away. */
    free(): Promise<Json>;
    /** Only while the program is dead, as after a reboot with a damaged disk. */
    setReadOnly(readOnly: boolean): Promise<Json>;
  };
  /** Absent: through commands, where `run` is there. */
  readonly files?: NodeFiles;
  readonly clock?: NodeClock | undefined;
  /** The time for timeouts of requests to this node; absent: real time. */
  readonly time?: RunTime;
  /** HTTP to its ports; absent: over sockets. */
  readonly http?: HttpTransport;
}

/** The files in a node's data directory, by their paths in it. They change only while the program is dead. */
export interface NodeFiles {
  /** The files that are not empty. */
  list(): Promise<readonly DataFile[]>;
  /** At most `length` bytes; fewer at the end of the file. */
  read(path: string, offset: number, length: number): Promise<Uint8Array>;
  /** Replaces one byte. */
  write(path: string, offset: number, byte: number): Promise<void>;
  /** Cuts the file off after so many bytes. */
  truncate(path: string, bytes: number): Promise<void>;
  /** Copies the file to a place outside the directory, in place of an earlier copy. */
  keep(path: string): Promise<void>;
  /** Exchanges the file and its copy. */
  swap(path: string): Promise<void>;
  /** The offset of the first difference between the file and its copy. Only for different ones. */
  difference(path: string): Promise<number>;
}

export interface DataFile {
  readonly path: string;
  readonly bytes: number;
  readonly checksum: string;
}

/** The clock as the node's program sees it; never the machine's own. All times in milliseconds. */
export interface NodeClock {
  /** Adds to what the wall clock shows, forwards or back, at once. */
  bump(byMs: number): Promise<void>;
  /** How fast the wall clock goes, 1 is right; the reading does not jump. */
  setRate(rate: number): Promise<void>;
  /** How fast the monotonic clock goes; only where 'clock-monotonic' was asked for. */
  setMonotonicRate?(rate: number): Promise<void>;
  /** Back and forth by `deltaMs` every `periodMs` for `durationMs`; resolves when it is over. `reset` ends it early. */
  strobe(how: {
    readonly deltaMs: number;
    readonly periodMs: number;
    readonly durationMs: number;
  }): Promise<void>;
  /** The right time at the right rate. */
  reset(): Promise<void>;
  /** By how much the clock is ahead of the right time, read back on the node. */
  offsetMs(): Promise<number>;
}

/** For each node, the nodes whose messages it does not receive. `n1 → {n2}` cuts messages from n2 to n1 and nothing else. */
export type Grudge = ReadonlyMap<NodeName, ReadonlySet<NodeName>>;

/** What happens to messages from one node to another. Without a rule they pass. */
export type LinkRule =
  /** Silence, on established connections too: bytes wait, as they do under a firewall's DROP, and come late. */
  | { readonly kind: 'drop' }
  /** Connections are reset, new ones as well. */
  | { readonly kind: 'reset' }
  /** Later by `delayMs`, give or take up to `jitterMs`; the order within a connection is kept. */
  | { readonly kind: 'delay'; readonly delayMs: number; readonly jitterMs?: number }
  /** All connections between the two share it. */
  | { readonly kind: 'limit'; readonly bytesPerSecond: number }
  /** This share of the packets is lost, each by chance. */
  | { readonly kind: 'loss'; readonly share: number }
  /** This share of the packets comes twice. */
  | { readonly kind: 'duplicate'; readonly share: number }
  /** This share of the packets overtakes the others, which come `delayMs` late. */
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
  /** Set when a rule has no effect on the system: why its nodes do not depend on these links. Traffic of probes does not count. */
  readonly unused?: string;
}

/**
 * Rules are desired state: a second `cut` adds to the first, a restarted node finds them in force. A link has one rule
 * at a time, the latest. Whether the system was using the links is seen before a rule comes into force.
 */
export interface Net {
  /** `clients`: nodes to be cut from all clients as well (capability 'cut-clients'). The evidence names such links `clients→n1`. */
  cut(grudge: Grudge, clients?: readonly NodeName[]): Promise<Evidence>;
  /** Sets the rule for messages on these links; undefined removes it. */
  shape(links: readonly Link[], rule: LinkRule | undefined): Promise<Evidence>;
  /** Removes every rule and probes every link. */
  heal(): Promise<Evidence>;
}
