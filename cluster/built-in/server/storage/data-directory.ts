// The contents and identity of a node's data directory. A directory belongs to one node of one cluster for good:
// `identity.json` says which, and is written last, so a directory that has it is complete. It also has the incarnation of
// the directory, a random value by which peers notice that another directory took its place.

import { dirname, join } from 'node:path';
import zlib from 'node:zlib';
import type { Index } from '../../raft/messages.ts';
import type { Disk } from '../host.ts';
import { formatVersion } from './chained-record.ts';
import { segmentNumber } from './segment-file.ts';
import { snapshotIndex } from './snapshot-file.ts';
import { StorageError } from './storage-error.ts';

export interface Identity {
  readonly cluster: string;
  readonly id: string;
}

interface StoredIdentity {
  readonly incarnation?: string;
  /** False if the file must be written again in the current format. */
  readonly isCurrent: boolean;
}

export interface DirectoryContents {
  readonly hasIdentity: boolean;
  /** Ascending and without gaps. Segments before a gap are leftovers. */
  readonly segments: readonly number[];
  /** The index of the newest snapshot, if any. */
  readonly snapshot: Index | undefined;
  /** Unneeded files that an interruption has left. */
  readonly leftovers: readonly string[];
}

const identityName = 'identity.json';
/** The log of format 4 may have transactions. Format 3 has none, and format 2 has no incarnation, either. */
const identityFormat = 4;
/** The log of format 1, when data directories had no identity. */
const formerLogName = 'raft.log';

/** Identifies the node in each of its files. */
export function ownerOf({ cluster, id }: Identity): number {
  return zlib.crc32(JSON.stringify([cluster, id]));
}

/** Rejects with StorageError or with the disk's error. */
export async function readDirectory(disk: Disk, directory: string): Promise<DirectoryContents> {
  const names = await disk.list(directory);
  if (names.includes(formerLogName)) {
    const path = join(directory, formerLogName);
    throw new StorageError(`${path}: has format 1, but this version reads format ${formatVersion}`);
  }
  const all = names.flatMap((name) => segmentNumber(name) ?? []).sort((a, b) => a - b);
  const gap = all.findLastIndex((number, i) => i > 0 && number !== (all[i - 1] ?? 0) + 1);
  const segments = gap === -1 ? all : all.slice(gap);
  const snapshots = names.flatMap((name) => snapshotIndex(name) ?? []).sort((a, b) => a - b);
  const snapshot = snapshots.at(-1);
  const isLeftover = (name: string): boolean => {
    const number = segmentNumber(name);
    const index = snapshotIndex(name);
    const isUnfinished = name.endsWith('.tmp');
    return (
      isUnfinished || (number !== undefined && !segments.includes(number)) || (index ?? snapshot) !== snapshot
    );
  };
  return {
    hasIdentity: names.includes(identityName),
    segments,
    snapshot,
    leftovers: names.filter(isLeftover),
  };
}

/** Rejects with StorageError if the directory belongs to another node, cluster or format. */
export async function readIdentity(
  disk: Disk,
  directory: string,
  identity: Identity,
): Promise<StoredIdentity> {
  const path = join(directory, identityName);
  const text = await readText(disk, path);
  const { format = identityFormat, cluster, id, incarnation } = membersOf(text);
  const refuse = (why: string): never => {
    throw new StorageError(`${path}: ${why}`);
  };
  if (![2, 3, identityFormat].includes(format)) {
    refuse(`has format ${format}, but this version reads formats 2 to ${identityFormat}`);
  }
  const members = { format, cluster, id, incarnation };
  if (text !== (format === 2 ? `${JSON.stringify(members)}\n` : checkedText(members))) {
    refuse('damaged: its contents have changed since it was written');
  }
  if (cluster !== identity.cluster) {
    refuse(`the directory belongs to cluster ${cluster}, not to ${identity.cluster}`);
  }
  if (id !== identity.id) refuse(`the directory belongs to node ${id}, not to ${identity.id}`);
  return { ...(incarnation !== undefined && { incarnation }), isCurrent: format === identityFormat };
}

function membersOf(
  text: string,
): Partial<Identity> & { readonly format?: number; readonly incarnation?: string } {
  try {
    return Object(JSON.parse(text)) as ReturnType<typeof membersOf>;
  } catch {
    return {};
  }
}

export async function readText(disk: Disk, path: string): Promise<string> {
  const file = await disk.open(path);
  const text = (await file.read()).toString('utf8');
  await file.close();
  return text;
}

/** A line of JSON that ends with its own checksum. */
export function checkedText(members: object): string {
  return `${JSON.stringify({ ...members, check: zlib.crc32(JSON.stringify(members)) })}\n`;
}

/** Durable when it resolves. */
export async function writeIdentity(
  disk: Disk,
  directory: string,
  identity: Identity,
  incarnation: string,
): Promise<void> {
  const path = join(directory, identityName);
  const { cluster, id } = identity;
  await replaceFile(disk, path, checkedText({ format: identityFormat, cluster, id, incarnation }));
  await disk.syncDirectory(dirname(directory));
}

/** Atomic: after a power loss the file has the old or the new text. Durable when it resolves. */
export async function replaceFile(disk: Disk, path: string, text: string): Promise<void> {
  const unfinished = `${path}.tmp`;
  const file = await disk.open(unfinished);
  await file.truncate(0);
  await file.write(Buffer.from(text, 'utf8'), 0);
  await file.sync();
  await file.close();
  await disk.rename(unfinished, path);
  await disk.syncDirectory(dirname(path));
}

/** Two random incarnations differ, except with probability 2^-64. */
export function drawIncarnation(random: () => number): string {
  const half = (): string => Math.floor(random() * 2 ** 32).toString(16);
  return half().padStart(8, '0') + half().padStart(8, '0');
}
