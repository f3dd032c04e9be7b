// Streams the entries of a tar archive, which may be compressed, to synchronous callbacks. It uses the tar package only to decode
// headers, because that package's parser drops the whiteouts that Docker writes with a link name.

import { createHash } from 'node:crypto';
import { pipeline, Readable } from 'node:stream';
import zlib from 'node:zlib';
import { Header, type HeaderData, Pax } from 'tar/core/raw';
import { defined } from '../../harness/core/defined.ts';
import { decompressFrames } from './zstd-frames.ts';

export interface TarEntry {
  readonly type: Header['type'];
  readonly path: string;
  readonly linkpath: string | undefined;
  readonly size: number;
  readonly mode: number | undefined;
  readonly uid: number | undefined;
  readonly gid: number | undefined;
  readonly mtime: Date | undefined;
}

export interface EntrySink {
  write(chunk: Buffer): void;
  end(): void;
}

/** Returns a sink if it wants the entry's content. */
type OnEntry = (entry: TarEntry) => EntrySink | undefined;

const blockBytes = 512;
const maxExtensionBytes = 2 ** 20;
/** Archivers pad the end with zeros, but only up to their record size. */
const maxPaddingBytes = 16 * 2 ** 20;
const extensionTypes = [
  'ExtendedHeader',
  'GlobalExtendedHeader',
  'NextFileHasLongPath',
  'NextFileHasLongLinkpath',
];
const headerOnlyTypes = ['Link', 'SymbolicLink', 'Directory', 'CharacterDevice', 'BlockDevice', 'FIFO'];

/** Returns the digest of the uncompressed archive. Throws if it is malformed, or with the error of a callback. */
export async function readTar(
  source: AsyncIterable<Buffer | string>,
  onEntry: OnEntry,
  signal: AbortSignal,
): Promise<string> {
  const hash = createHash('sha256');
  const parser = new TarParser(onEntry);
  for await (const chunk of await decompressed(source)) {
    signal.throwIfAborted();
    hash.update(chunk);
    parser.write(chunk);
  }
  if (parser.isInEntry) throw new Error('it is truncated, or not a tar archive');
  return `sha256:${hash.digest('hex')}`;
}

class TarParser {
  readonly #onEntry: OnEntry;
  readonly #block = Buffer.alloc(blockBytes);
  #blockFilled = 0;
  #contentLeft = 0;
  #paddingLeft = 0;
  #zeroBytes = 0;
  #sink: EntrySink | undefined;
  /** Overrides for the next header, such as a long path. */
  #extension: HeaderData | undefined;

  constructor(onEntry: OnEntry) {
    this.#onEntry = onEntry;
  }

  get isInEntry(): boolean {
    return this.#contentLeft > 0 || this.#blockFilled > 0;
  }

  write(chunk: Buffer): void {
    for (let offset = 0; offset < chunk.length;) offset += this.#consume(chunk.subarray(offset));
  }

  /** Returns the number of bytes used. */
  #consume(bytes: Buffer): number {
    if (this.#contentLeft > 0) {
      const content = bytes.subarray(0, this.#contentLeft);
      this.#contentLeft -= content.length;
      this.#sink?.write(content);
      if (this.#contentLeft === 0) this.#sink?.end();
      return content.length;
    }
    if (this.#paddingLeft > 0) {
      const skipped = Math.min(this.#paddingLeft, bytes.length);
      this.#paddingLeft -= skipped;
      return skipped;
    }
    const copied = bytes.copy(this.#block, this.#blockFilled);
    this.#blockFilled = (this.#blockFilled + copied) % blockBytes;
    if (this.#blockFilled === 0) this.#readHeader();
    return copied;
  }

  #readHeader(): void {
    if (this.#block.every((byte) => byte === 0)) {
      this.#zeroBytes += blockBytes;
      if (this.#zeroBytes > maxPaddingBytes) throw new Error('it is not a tar archive');
      return;
    }
    const plain = new Header(this.#block);
    if (!plain.cksumValid) throw new Error('it is damaged, or not a tar archive');
    const isExtension = extensionTypes.includes(plain.type);
    const { type, mode, uid, gid, mtime, linkpath, path = '', size = 0 } = plain;
    const entry = {
      type,
      mode,
      uid,
      gid,
      mtime,
      linkpath,
      path,
      size,
      ...(!isExtension && this.#takeExtension()),
    };
    if (!Number.isSafeInteger(entry.size) || entry.size < 0) throw new Error('it is damaged');
    this.#contentLeft = headerOnlyTypes.includes(type) ? 0 : entry.size;
    this.#paddingLeft = (blockBytes - (this.#contentLeft % blockBytes)) % blockBytes;
    this.#sink = isExtension ? this.#extensionSink(entry) : this.#onEntry(entry);
    if (this.#contentLeft === 0) this.#sink?.end();
  }

  #takeExtension(): Partial<TarEntry> {
    const { path, linkpath, size, uid, gid } = this.#extension ?? {};
    this.#extension = undefined;
    return defined({ path, linkpath, size, uid, gid });
  }

  #extensionSink({ type, size }: TarEntry): EntrySink {
    if (size > maxExtensionBytes) throw new Error('it has an oversized header');
    const chunks: Buffer[] = [];
    return {
      write: (chunk) => void chunks.push(chunk),
      end: () => {
        const text = Buffer.concat(chunks).toString('utf8');
        const [name = ''] = text.split('\0');
        if (type === 'NextFileHasLongPath') this.#extension = { ...this.#extension, path: name };
        if (type === 'NextFileHasLongLinkpath') this.#extension = { ...this.#extension, linkpath: name };
        if (type !== 'ExtendedHeader') return;
        if (text.includes(' GNU.sparse.'))
          throw new Error('it contains a sparse file, which is not supported');
        const { path, linkpath, size: fullSize, uid, gid } = Pax.parse(text);
        // The package turns names that consist of digits into numbers.
        const names = { path: path?.toString(), linkpath: linkpath?.toString() };
        this.#extension = { ...this.#extension, ...defined({ ...names, size: fullSize, uid, gid }) };
      },
    };
  }
}

async function decompressed(source: AsyncIterable<Buffer | string>): Promise<AsyncIterable<Buffer>> {
  const chunks = source[Symbol.asyncIterator]();
  const first = Buffer.from((await chunks.next()).value ?? '');
  async function* all(): AsyncGenerator<Buffer> {
    yield first;
    for await (const chunk of { [Symbol.asyncIterator]: () => chunks })
      yield Buffer.isBuffer(chunk) ? chunk : Buffer.from(chunk);
  }
  const magic = first.toString('hex', 0, 4);
  // An error destroys the last stream, whose reader then throws it.
  if (magic.startsWith('1f8b')) return pipeline(Readable.from(all()), zlib.createGunzip(), () => undefined);
  return magic === '28b52ffd' ? decompressFrames(all()) : all();
}
