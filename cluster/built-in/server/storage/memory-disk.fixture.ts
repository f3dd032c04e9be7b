// A disk in memory, for tests. Whatever reaches it is durable. A node uses it through `PowerLossDisk`, which holds back what
// was not synced, so after a power loss the disk is as it is here.

import { dirname } from 'node:path';
import type { DirectoryLock, Disk, DiskFile } from '../host.ts';

export class MemoryDisk implements Disk {
  /** The error of every sync. */
  failure: string | undefined;
  /** Operations started so far. */
  operations = 0;
  /** Power is lost at this operation, counted from 0. It and all later ones fail. */
  losesPowerAt = Number.POSITIVE_INFINITY;
  readonly syncedPaths: string[] = [];
  readonly #files = new Map<string, { bytes: Buffer }>();
  readonly #locks = new Set<string>();

  /** A copy, which nothing uses yet. */
  afterPowerLoss(): MemoryDisk {
    const disk = new MemoryDisk();
    for (const path of this.paths) disk.put(path, this.contents(path));
    return disk;
  }

  contents(path: string): Buffer {
    const file = this.#files.get(path);
    if (file === undefined) throw new Error(`ENOENT: ${path}`);
    return Buffer.from(file.bytes);
  }

  get paths(): readonly string[] {
    return [...this.#files.keys()].sort();
  }

  put(path: string, bytes: Buffer): void {
    this.#files.set(path, { bytes: Buffer.from(bytes) });
  }

  drop(path: string): void {
    this.#files.delete(path);
  }

  async makeDirectory(): Promise<void> {}

  async exists(path: string): Promise<boolean> {
    return this.#files.has(path);
  }

  async list(directory: string): Promise<readonly string[]> {
    return this.paths
      .filter((path) => dirname(path) === directory)
      .map((path) => path.slice(directory.length + 1));
  }

  async open(path: string): Promise<DiskFile> {
    const file = this.#files.get(path) ?? { bytes: Buffer.alloc(0) };
    if (!this.#files.has(path)) this.#begin();
    this.#files.set(path, file);
    return {
      read: async () => Buffer.from(file.bytes),
      write: async (bytes, position) => {
        this.#begin();
        file.bytes = resized(file.bytes, Math.max(file.bytes.length, position + bytes.length));
        file.bytes.set(bytes, position);
      },
      truncate: async (size) => {
        this.#begin();
        file.bytes = resized(file.bytes, size);
      },
      sync: () => this.syncDirectory(path),
      close: async () => {},
    };
  }

  async rename(from: string, to: string): Promise<void> {
    this.#begin();
    const file = this.#files.get(from);
    if (file === undefined) throw new Error(`ENOENT: ${from}`);
    this.#files.delete(from);
    this.#files.set(to, file);
  }

  async remove(path: string): Promise<void> {
    this.#begin();
    this.#files.delete(path);
  }

  async syncDirectory(path: string): Promise<void> {
    this.#begin();
    if (this.failure !== undefined) throw new Error(this.failure);
    this.syncedPaths.push(path);
  }

  async lock(directory: string): Promise<DirectoryLock> {
    if (this.#locks.has(directory)) throw new Error(`${directory}: in use`);
    this.#locks.add(directory);
    return { release: () => void this.#locks.delete(directory) };
  }

  #begin(): void {
    this.operations += 1;
    if (this.operations > this.losesPowerAt) throw new Error('power lost');
  }
}

function resized(file: Buffer, size: number): Buffer {
  const result = Buffer.alloc(size);
  file.copy(result, 0, 0, Math.min(size, file.length));
  return result;
}
