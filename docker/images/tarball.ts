// Writes files from memory as a tar archive (POSIX ustar), the format of a build context. It contains no dates, owners or modes of this
// machine, so that equal files give equal archives.

import { Header } from 'tar/core/raw';

export interface PackedFile {
  /** With slashes; at most 255 bytes, of which at most 100 for the file name. */
  readonly path: string;
  readonly content: Buffer;
  readonly isExecutable?: boolean;
}

const blockBytes = 512;

/** Throws if a path is too long for the format. */
export function tarball(files: readonly PackedFile[]): Buffer {
  const parts = files.flatMap(({ path, content, isExecutable = false }) => [
    encodeHeader(path, content.length, isExecutable),
    content,
    Buffer.alloc((blockBytes - (content.length % blockBytes)) % blockBytes),
  ]);
  return Buffer.concat([...parts, Buffer.alloc(2 * blockBytes)]);
}

/** The header of a file that all users may read. Directories are created when the archive is unpacked. */
function encodeHeader(path: string, size: number, isExecutable: boolean): Buffer {
  const block = Buffer.alloc(blockBytes);
  const mode = isExecutable ? 0o755 : 0o644;
  new Header({ type: 'File', path, size, mode, uid: 0, gid: 0, mtime: new Date(0) }).encode(block);
  // The encoder truncates a long path. Its result does not tell, since it asks for a pax header for any path outside ASCII too.
  if (new Header(block).path !== path) throw new Error(`the path is too long for a tar archive: ${path}`);
  return block;
}
