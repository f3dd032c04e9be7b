// Checks how one process uses its disk. A simulated disk forgives a missing `await`, sync or `close` unless the power fails at just
// that moment, so the slip itself is reported. Every call passes through unchanged.

import { dirname } from 'node:path';
import type { DirectoryLock, Disk, DiskFile } from '../../server/host.ts';

/** In one data directory: two segments and a spare, a snapshot, and the list of peers. */
const maxOpenFiles = 5;

interface OpenFile {
  path: string;
  /** The operation that has not finished yet. */
  pending?: string | undefined;
}

export class CheckedDisk implements Disk {
  readonly #disk: Disk;
  readonly #report: (misuse: string) => void;
  readonly #directories = new Set<string>();
  readonly #locks = new Set<string>();
  readonly #open = new Set<OpenFile>();
  readonly #unsyncedContents = new Set<string>();
  readonly #unsyncedNames = new Set<string>();
  readonly #pending = new Set<{ readonly call: string }>();

  /** `report` gets a clause without a subject. */
  constructor(disk: Disk, report: (misuse: string) => void) {
    this.#disk = disk;
    this.#report = report;
  }

  /** The files that a power loss could take back, in part or as a whole. */
  get unsynced(): readonly string[] {
    return [...this.#unsyncedContents, ...this.#unsyncedNames].filter((path) => !path.endsWith('.tmp'));
  }

  get pendingCalls(): readonly string[] {
    return [...this.#pending].map(({ call }) => call);
  }

  get heldResources(): readonly string[] {
    return [
      ...[...this.#open].map(({ path }) => `the file ${path}`),
      ...[...this.#locks].map((directory) => `the lock of ${directory}`),
    ];
  }

  makeDirectory(path: string): Promise<void> {
    return this.#track(`mkdir ${path}`, this.#disk.makeDirectory(path), () => this.#directories.add(path));
  }

  exists(path: string): Promise<boolean> {
    return this.#disk.exists(path);
  }

  list(directory: string): Promise<readonly string[]> {
    return this.#disk.list(directory);
  }

  async open(path: string): Promise<DiskFile> {
    const file = await this.#track(`open ${path}`, this.#disk.open(path));
    const opened = { path };
    this.#open.add(opened);
    const neighbors = [...this.#open].filter((other) => dirname(other.path) === dirname(path));
    if (neighbors.length > maxOpenFiles)
      this.#report(`leaks file descriptors: it has ${neighbors.map((each) => each.path).join(', ')} open`);
    return this.#checkedFile(file, opened);
  }

  rename(from: string, to: string): Promise<void> {
    // A restart removes temporary files.
    if (this.#unsyncedContents.has(from) && !to.endsWith('.tmp'))
      this.#report(`renames ${from} before its contents are synced`);
    return this.#track(`rename ${from}`, this.#disk.rename(from, to), () => {
      if (this.#unsyncedContents.delete(from)) this.#unsyncedContents.add(to);
      this.#unsyncedNames.delete(from);
      this.#unsyncedNames.add(to);
      for (const file of this.#open) if (file.path === from) file.path = to;
    });
  }

  remove(path: string): Promise<void> {
    return this.#track(`unlink ${path}`, this.#disk.remove(path), () => this.#unsyncedContents.delete(path));
  }

  syncDirectory(directory: string): Promise<void> {
    // A rename that finishes during the sync may or may not be covered by it.
    const covered = [...this.#unsyncedNames].filter((path) => dirname(path) === directory);
    return this.#track(`sync ${directory}`, this.#disk.syncDirectory(directory), () => {
      for (const path of covered) this.#unsyncedNames.delete(path);
    });
  }

  async lock(directory: string): Promise<DirectoryLock> {
    if (!this.#directories.has(directory)) this.#report(`locks ${directory} before it has created it`);
    const lock = await this.#disk.lock(directory);
    this.#locks.add(directory);
    return {
      release: () => {
        this.#locks.delete(directory);
        lock.release();
      },
    };
  }

  #checkedFile(file: DiskFile, opened: OpenFile): DiskFile {
    const call = <T>(name: string, work: Promise<T>, onDone?: () => void): Promise<T> => {
      const { path, pending } = opened;
      if (!this.#open.has(opened)) this.#report(`calls ${name} on ${path} after closing it`);
      if (pending !== undefined) this.#report(`calls ${name} on ${path} before its ${pending} has finished`);
      opened.pending = name;
      const settle = (): void => {
        opened.pending = undefined;
      };
      work.then(settle, settle);
      return this.#track(`${name} ${path}`, work, onDone);
    };
    const change = (name: string, work: Promise<void>): Promise<void> => {
      this.#unsyncedContents.add(opened.path);
      return call(name, work);
    };
    return {
      read: () => call('read', file.read()),
      write: (bytes, position) => change('write', file.write(bytes, position)),
      truncate: (size) => change('truncate', file.truncate(size)),
      sync: () => call('sync', file.sync(), () => this.#unsyncedContents.delete(opened.path)),
      close: () => call('close', file.close(), () => this.#open.delete(opened)),
    };
  }

  /** Its handlers are registered before those of the caller, so they run first. */
  #track<T>(call: string, work: Promise<T>, onDone?: () => void): Promise<T> {
    const entry = { call };
    this.#pending.add(entry);
    const settle = (): void => void this.#pending.delete(entry);
    work.then(settle, settle);
    work.then(onDone, () => {});
    return work;
  }
}
