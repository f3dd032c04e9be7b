// Turns the bytes of a file into UTF-8. The first bytes decide how, rather than the file name, so that pipes work too.

import { Buffer } from 'node:buffer';
import { pipeline } from 'node:stream';
import { createGunzip } from 'node:zlib';
import { getBOMEncoding } from '@exodus/bytes/encoding-lite.js';
import { HistoryFileError } from '../history/history-file-error.ts';
import { notText } from './readers/text-of-bytes.ts';

type Chunks = AsyncIterable<Uint8Array> | Iterable<Uint8Array>;

const gzipSignature = Buffer.of(0x1f, 0x8b);
const peekedBytes = 16;

export class FileDecoder {
  readonly #name: string;
  /** Whether the data ended too early, so that {@link decode} returned only the beginning of the file. */
  isTruncated = false;

  /** `name` is the file name for messages. */
  constructor(name: string) {
    this.#name = name;
  }

  /** Decodes chunk by chunk, so the file may have any size. Throws a HistoryFileError. */
  async *decode(chunks: Chunks): AsyncGenerator<Uint8Array> {
    const file = await peek(chunks);
    const isGzip = gzipSignature.equals(file.beginning.subarray(0, gzipSignature.length));
    const { beginning, whole } = isGzip ? await peek(this.#gunzip(file.whole)) : file;
    const encoding = getBOMEncoding(beginning) ?? 'utf-8';
    // The readers validate UTF-8 themselves, and name the line.
    const text = await peek(encoding === 'utf-8' ? whole : this.#transcode(whole, encoding));
    // Zero bytes are valid UTF-8, but no text begins with them.
    if (text.beginning.includes(0)) throw new HistoryFileError(this.#name, 1, notText);
    yield* text.whole;
  }

  async *#gunzip(chunks: AsyncIterable<Uint8Array>): AsyncGenerator<Uint8Array> {
    // A stream that fails discards what it has buffered, which would lose the last lines of a truncated file.
    const unbuffered = { chunkSize: 2 ** 20, highWaterMark: 0 };
    try {
      yield* pipeline(copiesOf(chunks), createGunzip(unbuffered), () => {});
    } catch (error) {
      const { code = '', message } = error as NodeJS.ErrnoException;
      // Not a zlib error: the source stream failed.
      if (!code.startsWith('Z_')) throw error;
      if (code !== 'Z_BUF_ERROR')
        throw this.#error(`is a damaged gzip file (${message}); copy it again from its source`, error);
      this.isTruncated = true;
    }
  }

  async *#transcode(chunks: AsyncIterable<Uint8Array>, encoding: string): AsyncGenerator<Uint8Array> {
    const decoder = new TextDecoder(encoding, { fatal: true });
    for await (const chunk of chunks) {
      try {
        yield Buffer.from(decoder.decode(chunk, { stream: true }));
      } catch (error) {
        throw this.#error(notText, error);
      }
    }
    try {
      decoder.decode();
    } catch {
      this.isTruncated = true;
    }
  }

  #error(message: string, cause?: unknown): HistoryFileError {
    return new HistoryFileError(this.#name, undefined, message, { cause });
  }
}

interface Peeked {
  readonly beginning: Uint8Array;
  /** The whole stream, including the bytes that were already read. */
  readonly whole: AsyncIterable<Uint8Array>;
}

async function peek(chunks: Chunks): Promise<Peeked> {
  const rest = concat(chunks);
  let read = Buffer.alloc(0);
  while (read.length < peekedBytes) {
    const next = await rest.next();
    if (next.done === true) break;
    read = Buffer.concat([read, next.value]);
  }
  return { beginning: read.subarray(0, peekedBytes), whole: concat([read], rest) };
}

async function* concat(...parts: readonly Chunks[]): AsyncGenerator<Uint8Array, void> {
  for (const part of parts) yield* part;
}

/** A stream reads ahead, and the source may reuse its buffer. */
async function* copiesOf(chunks: AsyncIterable<Uint8Array>): AsyncGenerator<Uint8Array> {
  for await (const chunk of chunks) yield Buffer.from(chunk);
}
