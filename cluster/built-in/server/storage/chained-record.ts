// The byte format of log segments and snapshots: a header, and records that each contain the checksum of the one before.
// Pure. STORAGE.md describes the format, and how damage is distinguished from an interrupted write.

import { checksum } from './checksum.ts';
import { Damage } from './storage-error.ts';
import { correctStorageRules, type StorageRules } from './storage-rules.ts';

/** The format of all files in a data directory. Other versions are refused. */
export const formatVersion = 2;

const magics = { log: 'FLTLOG\0', snapshot: 'FLTSNAP' } as const;
type FileKind = keyof typeof magics;

interface FileHeader {
  readonly kind: FileKind;
  /** The number of a segment, from 1 without gaps, or the index of a snapshot. */
  readonly number: number;
  /** A checksum of the names of cluster and node, so that files of other directories are refused. */
  readonly owner: number;
  /** The checksum of the last record of the segment before; 0 for the first one. */
  readonly link: number;
}

/** The end of a chain of records, where the next one goes. */
export interface ChainEnd {
  readonly offset: number;
  /** The checksum of the last record. */
  readonly link: number;
  /** The checksum of the file's header, which ties each record to its file. */
  readonly seed: number;
}

export const fileHeaderBytes = 32;
export const recordHeaderBytes = 16;
/** Record headers are aligned to their size, so that none crosses a sector boundary. */
const alignment = 16;
/** Disks write a sector completely or not at all. Larger sectors are multiples of this size. */
const sectorBytes = 512;
/** Follows every body, then zeros: it shows whether the end was written. A single flipped bit cannot make it zero. */
const endMark = 0xa5;
const maxBodyBytes = 256 * 1024 * 1024;

export function encodeFileHeader({ kind, number, owner, link }: FileHeader): Buffer {
  const header = Buffer.alloc(fileHeaderBytes);
  header.write(magics[kind], 0, 'latin1');
  header.writeUInt8(formatVersion, 7);
  header.writeBigUInt64LE(BigInt(number), 8);
  header.writeUInt32LE(owner, 16);
  header.writeUInt32LE(link, 20);
  header.writeUInt32LE(checksum(header, 0, 28), 28);
  return header;
}

/** Throws Damage. */
export function decodeFileHeader(file: Buffer, kind: FileKind): FileHeader {
  if (file.length < fileHeaderBytes || file.toString('latin1', 0, 7) !== magics[kind]) {
    throw new Damage(0, `this is not the header of a ${kind}`);
  }
  if (file.readUInt32LE(28) !== checksum(file, 0, 28)) throw new Damage(0, 'the header fails its checksum');
  const version = file.readUInt8(7);
  if (version !== formatVersion) {
    throw new Damage(0, `it has format ${version}, but this version reads format ${formatVersion}`);
  }
  const number = Number(file.readBigUInt64LE(8));
  return { kind, number, owner: file.readUInt32LE(16), link: file.readUInt32LE(20) };
}

/** The position of the first record after this header. */
export function chainStart(header: Buffer): ChainEnd {
  const seed = header.readUInt32LE(28);
  return { offset: fileHeaderBytes, link: seed, seed };
}

/** Throws RangeError for an empty body or one that is larger than any batch. */
export function encodeRecord(
  body: Uint8Array,
  at: ChainEnd,
): { readonly record: Buffer; readonly end: ChainEnd } {
  if (body.length === 0 || body.length > maxBodyBytes) {
    throw new RangeError(`a record of ${body.length} bytes; 1 to ${maxBodyBytes} are allowed`);
  }
  // `allocUnsafe` takes memory from a pool.
  const record = Buffer.allocUnsafe(recordBytes(body.length));
  record.writeUInt32LE(body.length, 0);
  record.writeUInt32LE(at.link, 4);
  record.writeUInt32LE(checksum(body), 8);
  const link = headChecksum(record, 0, at.offset, at.seed);
  record.writeUInt32LE(link, 12);
  record.set(body, recordHeaderBytes);
  record[recordHeaderBytes + body.length] = endMark;
  record.fill(0, recordHeaderBytes + body.length + 1);
  return { record, end: { offset: at.offset + record.length, link, seed: at.seed } };
}

/** The size of a record with this many bytes of body. */
function recordBytes(bodyBytes: number): number {
  return Math.ceil((recordHeaderBytes + bodyBytes + 1) / alignment) * alignment;
}

interface FoundRecord {
  readonly offset: number;
  readonly body: Buffer;
}

export interface Chain {
  readonly records: readonly FoundRecord[];
  readonly end: ChainEnd;
  /** Bytes after the end from an interrupted write. They must be zeroed before the next write. */
  readonly tornBytes: number;
}

interface ReadOptions {
  readonly mayBeTorn: boolean;
  readonly rules?: Pick<StorageRules, 'isWhole' | 'mustBeInterrupted'>;
}

/**
 * Reads the records up to where only zeros follow. Missing bytes at the end of the file count as zeros. With `mayBeTorn`
 * the last write may have been interrupted. Throws Damage for anything else that is wrong.
 */
export function readChain(file: Buffer, { mayBeTorn, rules = correctStorageRules }: ReadOptions): Chain {
  const records: FoundRecord[] = [];
  let end = chainStart(file);
  while (!isZero(file, end.offset, file.length)) {
    const head = headAt(file, end);
    const body = head && bodyAt(file, end.offset, head, rules);
    if (head === undefined || body === undefined) {
      if (rules.mustBeInterrupted()) throwUnlessTorn(file, end, head, mayBeTorn);
      return { records, end, tornBytes: lastNonZero(file) + 1 - end.offset };
    }
    if (head.link !== end.link) throw new Damage(end.offset, 'a record does not continue the one before it');
    records.push({ offset: end.offset, body });
    end = { offset: end.offset + recordBytes(head.length), link: head.checksum, seed: end.seed };
  }
  return { records, end, tornBytes: 0 };
}

interface Head {
  readonly length: number;
  readonly link: number;
  readonly bodyChecksum: number;
  readonly checksum: number;
}

/** `undefined` if no record of this file starts here. */
function headAt(file: Buffer, { offset, seed }: Pick<ChainEnd, 'offset' | 'seed'>): Head | undefined {
  if (offset + recordHeaderBytes > file.length) return undefined;
  const length = file.readUInt32LE(offset);
  const checksum = file.readUInt32LE(offset + 12);
  if (length === 0 || length > maxBodyBytes || checksum !== headChecksum(file, offset, offset, seed))
    return undefined;
  return {
    length,
    link: file.readUInt32LE(offset + 4),
    bodyChecksum: file.readUInt32LE(offset + 8),
    checksum,
  };
}

/** `undefined` if the record is incomplete. */
function bodyAt(
  file: Buffer,
  offset: number,
  { length, bodyChecksum }: Head,
  rules: Pick<StorageRules, 'isWhole'> = correctStorageRules,
): Buffer | undefined {
  const start = offset + recordHeaderBytes;
  const body = file.subarray(start, start + length);
  const isEnded =
    file[start + length] === endMark && isZero(file, start + length + 1, offset + recordBytes(length));
  const passesChecksum = checksum(body) === bodyChecksum;
  return rules.isWhole({ isEnded, passesChecksum }) ? body : undefined;
}

function throwUnlessTorn(file: Buffer, end: ChainEnd, head: Head | undefined, mayBeTorn: boolean): void {
  const { offset } = end;
  if (!mayBeTorn) throw new Damage(offset, 'a record cannot be read, and no interrupted write explains it');
  const later = laterRecord(file, end);
  if (later !== undefined) {
    throw new Damage(offset, `a record cannot be read, and a good one follows at byte ${later}`);
  }
  if (head !== undefined) throwUnlessBodyTorn(file, end, head);
  else throwUnlessHeadTorn(file, offset);
}

/** The header has the record's length. In an interrupted write a part of the record must still be zero. */
function throwUnlessBodyTorn(file: Buffer, { offset, link }: ChainEnd, head: Head): void {
  const end = offset + recordBytes(head.length);
  if (head.link !== link) throw new Damage(offset, 'a record does not continue the one before it');
  if (!isZero(file, end, file.length))
    throw new Damage(offset, 'a record fails its checksum, and more follows it');
  const endIsMissing = isZero(file, offset + recordHeaderBytes + head.length, end);
  if (!endIsMissing && !hasZeroSector(file, offset, end)) {
    throw new Damage(offset, 'a record fails its checksum, and all of it was written');
  }
}

/** A header is within one sector. Either the whole sector is missing, or the written bytes end within the header. */
function throwUnlessHeadTorn(file: Buffer, offset: number): void {
  const sectorEnd = (Math.floor(offset / sectorBytes) + 1) * sectorBytes;
  const endsWithinHead = isZero(file, offset + recordHeaderBytes, file.length);
  if (!endsWithinHead && !isZero(file, offset, sectorEnd)) {
    throw new Damage(offset, 'a record header fails its checksum, and more of it was written');
  }
}

function laterRecord(file: Buffer, { offset, seed }: ChainEnd): number | undefined {
  for (let later = offset + alignment; later < file.length; later += alignment) {
    const head = headAt(file, { offset: later, seed });
    if (head !== undefined && bodyAt(file, later, head) !== undefined) return later;
  }
  return undefined;
}

function hasZeroSector(file: Buffer, from: number, to: number): boolean {
  for (
    let sector = Math.ceil(from / sectorBytes) * sectorBytes;
    sector + sectorBytes <= to;
    sector += sectorBytes
  ) {
    if (isZero(file, sector, sector + sectorBytes)) return true;
  }
  return false;
}

const zeros = Buffer.alloc(64 * 1024);

/** Bytes after the end of the file count as zeros. */
function isZero(file: Buffer, from: number, to: number): boolean {
  const end = Math.min(to, file.length);
  for (let start = from; start < end; start += zeros.length) {
    const part = file.subarray(start, Math.min(start + zeros.length, end));
    if (part.compare(zeros, 0, part.length) !== 0) return false;
  }
  return true;
}

function lastNonZero(file: Buffer): number {
  let position = file.length - 1;
  while (position >= 0 && file[position] === 0) position -= 1;
  return position;
}

const offsetBytes = Buffer.alloc(4);

function headChecksum(bytes: Buffer, start: number, offset: number, seed: number): number {
  offsetBytes.writeUInt32LE(offset, 0);
  return checksum(bytes, start, start + 12, checksum(offsetBytes, 0, offsetBytes.length, seed));
}
