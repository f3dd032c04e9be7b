// The interface of a node in an environment: its process, machine, files and clock.

import type { Json } from '../../checkers/json.ts';
import type { ImageConfig } from './containers.ts';
import type { HttpTransport } from './http-transport.ts';
import type { SyscallFaults } from './simulation.ts';
import type { RunTime } from './time.ts';

export type NodeName = string;

/** A port's logical name, such as "client" or "peer". The environment maps it to an address. */
export type PortName = string;

export interface Address {
  readonly host: string;
  readonly port: number;
}

export type Signal = 'SIGKILL' | 'SIGTERM' | 'SIGSTOP' | 'SIGCONT' | 'SIGINT';

/** The operating system's state for the node's process at the time of the call. */
export type ProcessState = 'running' | 'paused' | 'dead';

export interface Command {
  readonly argv: readonly string[];
  readonly env?: Readonly<Record<string, string>>;
  /** Only on a node with an image. Default: the parent of the data directory. */
  readonly workingDirectory?: string;
  /**
   * Set if this is the command of an image or a Compose service, rather than one that an adapter wrote. As in Docker, only its first
   * process gets the stop signal, and the other processes are killed when that one exits.
   */
  readonly isContainer?: true;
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
   * The command that runs one of Faultline's own scripts on this node. `source` is the script's path in the package.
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
   * For a command with `isContainer`, SIGTERM stands for the stop signal, and the time allowed is the grace period.
   */
  signal(signal: Signal): Promise<void>;
  state(): Promise<ProcessState>;
  /** The TCP ports on which it accepts connections from other machines, or only on loopback. Absent if the environment cannot see them. */
  listeningPorts?(on?: 'loopback'): Promise<readonly number[]>;
  /** The TCP ports on which its own processes listen, on any address. Only for nodes that share the controller's network. */
  boundPorts?(): readonly number[];
  /** Makes everything that it has written so far survive a power loss. */
  syncDisk?(): Promise<void>;
  pid(): number | undefined;
  /** Something other than the harness restarts the process when it exits. */
  readonly restartsItself?: boolean;
  /** The most recently started command; absent if other tooling starts the process. */
  readonly argv?: readonly string[];
  /** Log files on the controller's disk. */
  readonly logFiles: readonly string[];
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
