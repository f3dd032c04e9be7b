// A disk on which the end of this process acts like a power loss. Unsynced bytes and names are kept in memory and only
// written to the real disk by a sync, so SIGKILL loses them. Without this, the operating system would keep what was
// written. Created directories are durable at once.
// Until its directory is synced, a new file has a temporary name on the real disk (`unsynced-….tmp`). After a kill the
// next start removes it, like any unfinished file.

import { dirname, join } from 'node:path';
import type { DirectoryLock, Disk, DiskFile } from '../host.ts';

type Change = { readonly bytes: Buffer; readonly position: number } | { readonly size: number };

/** Applied to the real disk when the directory is synced. */
interface NameChange {
  readonly directory: string;
  readonly apply: () => Promise<void>;
}

export class PowerLossDisk implements Disk {
  readonly #real: Disk;
  /** Files that were opened, renamed or removed; `undefined` if the file is deleted. */
  readonly #seen = new Map<string, UnsyncedFile | undefined>();
  readonly #changes: NameChange[] = [];
  #createdFiles = 0;
  #queue: Promise<unknown> = Promise.resolve();

  constructor(real: Disk) {
    this.#real = real;
  }

  makeDirectory(path: string): Promise<void> {
    return this.#real.makeDirectory(path);
  }

  lock(directory: string): Promise<DirectoryLock> {
    return this.#real.lock(directory);
  }

  exists(path: string): Promise<boolean> {
    return this.#enqueue(() => this.#exists(path));
  }

  list(directory: string): Promise<readonly string[]> {
    return this.#enqueue(async () => {
      const files = [...this.#seen.values()];
      const names = new Set(await this.#real.list(directory));
      for (const file of files) {
        if (file?.isNamed === false && dirname(file.realPath) === directory) {
          names.delete(file.realPath.slice(directory.length + 1));
        }
      }
      for (const [path, file] of this.#seen) {
        if (dirname(path) !== directory) continue;
        if (file === undefined) names.delete(path.slice(directory.length + 1));
        else names.add(path.slice(directory.length + 1));
      }
      return [...names];
    });
  }

  open(path: string): Promise<DiskFile> {
    return this.#enqueue(async () => {
      const file = this.#seen.get(path) ?? (await this.#newOrReal(path));
      this.#seen.set(path, file);
      await file.open();
      return file;
    });
  }

  rename(from: string, to: string): Promise<void> {
    return this.#enqueue(async () => {
      const file = this.#seen.get(from) ?? (await this.#newOrReal(from, 'there'));
      this.#seen.set(from, undefined);
      this.#seen.set(to, file);
      this.#changes.push({
        directory: dirname(to),
        apply: async () => {
          await this.#real.rename(file.realPath, to);
          file.realPath = to;
        },
      });
    });
  }

  remove(path: string): Promise<void> {
    return this.#enqueue(async () => {
      const file = this.#seen.get(path) ?? (await this.#newOrReal(path, 'there'));
      this.#seen.set(path, undefined);
      this.#changes.push({ directory: dirname(path), apply: () => this.#real.remove(file.realPath) });
    });
  }

  syncDirectory(path: string): Promise<void> {
    return this.#enqueue(async () => {
      for (const change of this.#changes.filter(({ directory }) => directory === path)) {
        await change.apply();
        this.#changes.splice(this.#changes.indexOf(change), 1);
      }
      await this.#real.syncDirectory(path);
    });
  }

  async #exists(path: string): Promise<boolean> {
    if (this.#seen.has(path)) return this.#seen.get(path) !== undefined;
    return this.#real.exists(path);
  }

  async #newOrReal(path: string, must?: 'there'): Promise<UnsyncedFile> {
    if (await this.#exists(path)) return new UnsyncedFile(this.#real, path, true);
    if (must !== undefined) throw new Error(`ENOENT: no such file, '${path}'`);
    const file = new UnsyncedFile(this.#real, await this.#unusedPath(dirname(path)), false);
    this.#changes.push({
      directory: dirname(path),
      apply: async () => {
        await this.#real.rename(file.realPath, path);
        file.realPath = path;
        file.isNamed = true;
      },
    });
    return file;
  }

  /** The files of a killed process stay on the real disk until their removal is synced. */
  async #unusedPath(directory: string): Promise<string> {
    for (;;) {
      this.#createdFiles += 1;
      const path = join(directory, `unsynced-${this.#createdFiles}.tmp`);
      if (!(await this.#real.exists(path))) return path;
    }
  }

  /** Operations on names have several steps, so they run one after the other. */
  #enqueue<T>(work: () => Promise<T>): Promise<T> {
    const done = this.#queue.then(work);
    this.#queue = done.catch(() => {});
    return done;
  }
}

/** A file, opened once on the real disk however often it is opened here. */
class UnsyncedFile implements DiskFile {
  realPath: string;
  /** Whether the file has its final name on the real disk. */
  isNamed: boolean;
  readonly #disk: Disk;
  #real: DiskFile | undefined;
  #openCount = 0;
  #unsynced: Change[] = [];

  constructor(disk: Disk, realPath: string, isNamed: boolean) {
    this.#disk = disk;
    this.realPath = realPath;
    this.isNamed = isNamed;
  }

  async open(): Promise<void> {
    this.#openCount += 1;
    this.#real ??= await this.#disk.open(this.realPath);
  }

  async read(): Promise<Buffer> {
    return this.#unsynced.reduce(applyChange, await this.#opened().read());
  }

  async write(bytes: Uint8Array, position: number): Promise<void> {
    this.#opened();
    this.#unsynced.push({ bytes: Buffer.from(bytes), position });
  }

  async sync(): Promise<void> {
    const real = this.#opened();
    for (const change of this.#unsynced.splice(0)) {
      if ('size' in change) await real.truncate(change.size);
      else await real.write(change.bytes, change.position);
    }
    await real.sync();
  }

  async truncate(size: number): Promise<void> {
    this.#opened();
    this.#unsynced.push({ size });
  }

  async close(): Promise<void> {
    const real = this.#opened();
    this.#openCount -= 1;
    if (this.#openCount > 0) return;
    this.#real = undefined;
    await real.close();
  }

  #opened(): DiskFile {
    if (this.#real === undefined) throw new Error(`EBADF: ${this.realPath} is not open`);
    return this.#real;
  }
}

function applyChange(file: Buffer, change: Change): Buffer {
  const size = 'size' in change ? change.size : Math.max(file.length, change.position + change.bytes.length);
  const result = Buffer.alloc(size);
  file.copy(result, 0, 0, Math.min(size, file.length));
  if ('bytes' in change) result.set(change.bytes, change.position);
  return result;
}
