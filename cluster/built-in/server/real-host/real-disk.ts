// The disk of this machine.

import { writeSync } from 'node:fs';
import { constants, type FileHandle, mkdir, open, readdir, rename, stat, unlink } from 'node:fs/promises';
import type { Disk, DiskFile } from '../host.ts';
import { lockDirectory } from './directory-lock.ts';

export const realDisk: Disk = {
  async makeDirectory(path) {
    await mkdir(path, { recursive: true });
  },
  async exists(path) {
    try {
      await stat(path);
      return true;
    } catch (error) {
      if ((error as NodeJS.ErrnoException).code === 'ENOENT') return false;
      throw error;
    }
  },
  async list(directory) {
    return readdir(directory);
  },
  async open(path) {
    const handle = await open(path, constants.O_RDWR | constants.O_CREAT, 0o644);
    return new RealFile(handle, (await handle.stat()).size);
  },
  async rename(from, to) {
    await rename(from, to);
  },
  async remove(path) {
    await unlink(path);
  },
  async syncDirectory(path) {
    const handle = await open(path, constants.O_RDONLY);
    try {
      await handle.sync();
    } finally {
      await handle.close();
    }
  },
  async lock(directory) {
    return lockDirectory(directory);
  },
};

/** Writes up to this size are synchronous. Larger writes and all syncs are asynchronous. */
const maxSyncWriteBytes = 64 * 1024;

class RealFile implements DiskFile {
  readonly #handle: FileHandle;
  #size: number;

  constructor(handle: FileHandle, size: number) {
    this.#handle = handle;
    this.#size = size;
  }

  async read(): Promise<Buffer> {
    const bytes = Buffer.alloc(this.#size);
    let filled = 0;
    while (filled < bytes.length) {
      const { bytesRead } = await this.#handle.read(bytes, filled, bytes.length - filled, filled);
      if (bytesRead === 0) throw new Error(`ended after ${filled} of ${bytes.length} bytes`);
      filled += bytesRead;
    }
    return bytes;
  }

  async write(bytes: Uint8Array, position: number): Promise<void> {
    // A small write only copies to the operating system's cache, which is faster than the detour through another thread.
    let written =
      bytes.length <= maxSyncWriteBytes ? writeSync(this.#handle.fd, bytes, 0, bytes.length, position) : 0;
    while (written < bytes.length) {
      const at = position + written;
      const { bytesWritten } = await this.#handle.write(bytes, written, bytes.length - written, at);
      written += bytesWritten;
    }
    this.#size = Math.max(this.#size, position + bytes.length);
  }

  /** fdatasync(2) includes the file size if bytes were added. */
  async sync(): Promise<void> {
    await this.#handle.datasync();
  }

  async truncate(size: number): Promise<void> {
    await this.#handle.truncate(size);
    this.#size = size;
  }

  async close(): Promise<void> {
    await this.#handle.close();
  }
}
