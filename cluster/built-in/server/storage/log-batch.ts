// The body of a log record: a batch of Raft's changes, stored completely or not at all. Each part starts with a byte for
// its kind, see STORAGE.md.

import type { Entry, HardState, Index, Membership, Term } from '../../raft/messages.ts';
import { ByteReader, ByteWriter } from './byte-cursor.ts';

/** The parts take effect in this order. */
export interface LogBatch {
  /** Only in a segment's first record: the next index. Entries before it are in older segments. */
  readonly opening?: Index;
  readonly hardState?: HardState;
  /** A complete snapshot from the leader has replaced the log, which continues after this index. */
  readonly reset?: { readonly index: Index; readonly term: Term };
  readonly truncateFrom?: Index;
  /** Without gaps. */
  readonly append: readonly Entry[];
}

const part = { opening: 1, hardState: 2, reset: 3, truncateFrom: 4, append: 5 } as const;

const writer = new ByteWriter();

/** The bytes are valid until the next call. Throws RangeError for invalid indices or terms. */
export function encodeBatch({ opening, hardState, reset, truncateFrom, append }: LogBatch): Buffer {
  writer.clear();
  if (opening !== undefined) {
    writer.number(part.opening);
    writer.number(opening);
  }
  if (hardState !== undefined) {
    writer.number(part.hardState);
    writer.number(hardState.term);
    writer.number(hardState.votedFor === null ? 0 : 1);
    if (hardState.votedFor !== null) writer.text(hardState.votedFor);
  }
  if (reset !== undefined) {
    writer.number(part.reset);
    writer.number(reset.index);
    writer.number(reset.term);
  }
  if (truncateFrom !== undefined) {
    writer.number(part.truncateFrom);
    writer.number(truncateFrom);
  }
  const [first] = append;
  if (first !== undefined) {
    writer.number(part.append);
    writer.number(first.index);
    writer.number(append.length);
    for (const entry of append) writeEntry(entry);
  }
  return writer.written;
}

/** One number has both the length and whether this is a membership, so that most entries need a single byte for both. */
function writeEntry({ term, data, membership }: Entry): void {
  const text = membership === undefined ? data : JSON.stringify(membership);
  const length = Buffer.byteLength(text, 'utf8');
  writer.number(term);
  writer.number(2 * length + (membership === undefined ? 0 : 1));
  writer.bareText(text, length);
}

/** Throws RangeError or SyntaxError for bytes that `encodeBatch` does not produce. */
export function decodeBatch(body: Buffer): LogBatch {
  const bytes = new ByteReader(body);
  let batch: LogBatch = { append: [] };
  while (!bytes.atEnd) batch = { ...batch, ...readPart(bytes) };
  return batch;
}

function readPart(bytes: ByteReader): Partial<LogBatch> {
  const kind = bytes.number();
  switch (kind) {
    case part.opening:
      return { opening: bytes.number() };
    case part.hardState: {
      const term = bytes.number();
      return { hardState: { term, votedFor: bytes.number() === 0 ? null : bytes.text() } };
    }
    case part.reset:
      return { reset: { index: bytes.number(), term: bytes.number() } };
    case part.truncateFrom:
      return { truncateFrom: bytes.number() };
    case part.append: {
      const first = bytes.number();
      const count = bytes.number();
      return { append: Array.from({ length: count }, (_, i) => readEntry(bytes, first + i)) };
    }
    default:
      throw new RangeError(`a part of kind ${kind}`);
  }
}

function readEntry(bytes: ByteReader, index: Index): Entry {
  const term = bytes.number();
  const lengthAndKind = bytes.number();
  const text = bytes.bareText(Math.floor(lengthAndKind / 2));
  if (lengthAndKind % 2 === 0) return { index, term, data: text };
  return { index, term, data: '', membership: JSON.parse(text) as Membership };
}
