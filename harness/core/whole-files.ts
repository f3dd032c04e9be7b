// File access for in-memory data files, which can only be read and replaced whole.

import zlib from 'node:zlib';
import type { NodeFiles } from './environment.ts';

interface WholeFiles {
  readonly paths: () => readonly string[];
  /** A copy of the contents. */
  readonly read: (path: string) => Buffer;
  readonly replace: (path: string, bytes: Buffer) => void;
}

export function wholeFiles({ paths, read, replace }: WholeFiles): NodeFiles {
  const copies = new Map<string, Buffer>();
  const copyOf = (path: string) => copies.get(path) ?? Buffer.alloc(0);
  return {
    async list() {
      return paths().flatMap((path) => {
        const contents = read(path);
        const file = { path, bytes: contents.length, checksum: String(zlib.crc32(contents)) };
        return contents.length === 0 ? [] : [file];
      });
    },
    read: async (path, offset, length) => read(path).subarray(offset, offset + length),
    async write(path, offset, byte) {
      const contents = read(path);
      contents[offset] = byte;
      replace(path, contents);
    },
    truncate: async (path, bytes) => replace(path, read(path).subarray(0, bytes)),
    async keep(path) {
      copies.set(path, read(path));
    },
    async swap(path) {
      const copy = copyOf(path);
      copies.set(path, read(path));
      replace(path, copy);
    },
    async difference(path) {
      const [contents, copy] = [read(path), copyOf(path)];
      const at = contents.findIndex((byte, i) => byte !== copy[i]);
      return at === -1 ? contents.length : at;
    },
  };
}
