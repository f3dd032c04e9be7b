// Writes files from memory as a tar archive (POSIX ustar), the format of a build context. It contains no dates, owners or modes of this
// machine, so that equal files give equal archives.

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
    header(path, content.length, isExecutable),
    content,
    Buffer.alloc((blockBytes - (content.length % blockBytes)) % blockBytes),
  ]);
  return Buffer.concat([...parts, Buffer.alloc(2 * blockBytes)]);
}

/** The header of a file that all users may read. Directories are created when the archive is unpacked. */
function header(path: string, bytes: number, isExecutable: boolean): Buffer {
  const { name, prefix } = split(path);
  const block = Buffer.alloc(blockBytes);
  block.write(name, 0);
  block.write(isExecutable ? '0000755\0' : '0000644\0', 100);
  block.write('0000000\0', 108);
  block.write('0000000\0', 116);
  block.write(`${bytes.toString(8).padStart(11, '0')}\0`, 124);
  block.write('00000000000\0', 136);
  // The checksum is computed with spaces in its own field.
  block.write(' '.repeat(8), 148);
  block.write('0', 156);
  block.write('ustar\x0000', 257);
  block.write(prefix, 345);
  const sum = block.reduce((total, byte) => total + byte, 0);
  block.write(`${sum.toString(8).padStart(6, '0')}\0 `, 148);
  return block;
}

function split(path: string): { name: string; prefix: string } {
  if (Buffer.byteLength(path) <= 100) return { name: path, prefix: '' };
  for (let at = path.indexOf('/'); at >= 0; at = path.indexOf('/', at + 1)) {
    const [prefix, name] = [path.slice(0, at), path.slice(at + 1)];
    if (Buffer.byteLength(name) <= 100 && Buffer.byteLength(prefix) <= 155) return { name, prefix };
  }
  throw new Error(`the path is too long for a tar archive: ${path}`);
}
