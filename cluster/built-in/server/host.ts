// The interface between the node server and the outside world: time, randomness, disk and network.
// The same server runs on the real host and on a simulated one, so the code in this directory must
// not bypass it.

import type { Address } from '../../../harness/core/environment.ts';

export interface Host {
  readonly clock: HostClock;
  /** Wall clock, in milliseconds since 1970. It may jump, so it is only reported, never used to measure. */
  wall(): number;
  /** In [0, 1). */
  random(): number;
  readonly disk: Disk;
  readonly network: HostNetwork;
  /** One line for the operator. */
  log(line: string): void;
  /** The process id. */
  readonly pid: number;
}

export interface HostClock {
  /** Monotonic milliseconds with an arbitrary origin. */
  now(): number;
  /** Calls `action` once, after `delayMs` or later. */
  timer(delayMs: number, action: () => void): Timer;
}

export interface Timer {
  cancel(): void;
}

/** Promises reject with the disk's error. What was written before is then in doubt. */
export interface Disk {
  /** Creates the directory and its parents, unless they exist. */
  makeDirectory(path: string): Promise<void>;
  exists(path: string): Promise<boolean>;
  /** The names in an existing directory, in any order. */
  list(directory: string): Promise<readonly string[]>;
  /** Opens the file for reading and writing, and creates it if necessary. */
  open(path: string): Promise<DiskFile>;
  /** Replaces `to`. Durable only after the directory is synced. */
  rename(from: string, to: string): Promise<void>;
  /** The file must exist. Durable only after the directory is synced. */
  remove(path: string): Promise<void>;
  /** Makes created, renamed and removed names in the directory durable. */
  syncDirectory(path: string): Promise<void>;
  /**
   * Excludes other processes from the directory until the lock is released or this process ends in any way. Rejects with
   * one line that names the holder. Reserves the name `lock` in the directory.
   */
  lock(directory: string): Promise<DirectoryLock>;
}

export interface DirectoryLock {
  release(): void;
}

export interface DiskFile {
  read(): Promise<Buffer>;
  /** Fills a gap between the end of the file and `position` with zeros. Durable only after `sync`. */
  write(bytes: Uint8Array, position: number): Promise<void>;
  sync(): Promise<void>;
  /** Truncates the file to `size` bytes. */
  truncate(size: number): Promise<void>;
  close(): Promise<void>;
}

export interface HostNetwork {
  /** Accepts byte streams. Rejects if the address is not available. */
  listen(address: Address, accept: (connection: Connection) => ConnectionEvents): Promise<Listener>;
  /** Opens a byte stream. Events come only after it has returned; a failed connection is an `onClose`. */
  connect(address: Address, events: ConnectionEvents & { onOpen(): void }): Connection;
  /**
   * Serves HTTP clients with whole requests and replies. Bodies larger than `maxBodyBytes` are
   * dropped and marked `tooLarge`.
   */
  serve(
    address: Address,
    options: { readonly maxBodyBytes: number },
    handler: (request: HttpRequest) => Promise<HttpReply>,
  ): Promise<Listener>;
}

export interface Listener {
  /** Stops accepting. Resolves when pending replies are sent and all connections are closed. */
  close(): Promise<void>;
}

/** One end of a byte stream: ordered, without duplicates, but it may end at any byte. */
export interface Connection {
  write(bytes: Uint8Array): void;
  /** Written bytes that the network has not accepted yet. */
  readonly backlog: number;
  /** Closes at once. Written bytes may be lost. */
  destroy(): void;
}

export interface ConnectionEvents {
  onData(bytes: Buffer): void;
  /** Called exactly once, even after `destroy` or a failed connection. */
  onClose(reason: string): void;
}

export interface HttpRequest {
  readonly method: string;
  /** As in the request line: encoded, with its query. */
  readonly path: string;
  readonly body: Buffer;
  readonly tooLarge: boolean;
}

export interface HttpReply {
  readonly status: number;
  /** JSON, unless `isText`. */
  readonly body: string;
  readonly isText?: boolean;
}
