// Corrupts one data file of a stopped process, and undoes the corruption.

import type { DataFile, NodeFiles } from '../../core/environment.ts';
import type { Random } from '../../core/random.ts';
import type { Details } from '../outcomes.ts';

const shownBytes = 16;
const blockBytes = 4096;
/** A few records at the end of a log. */
const maxTruncatedBytes = 4096;

export interface Damage {
  /** The file after the corruption. */
  readonly file: DataFile;
  readonly evidence: Details;
  /** The process refused to run with the corrupt file. */
  readonly isRefused?: boolean;
}

export async function flipBit(files: NodeFiles, { path, bytes }: DataFile, random: Random): Promise<Damage> {
  const offset = random.integer(await usedBytes(files, path, bytes));
  const [byte = 0] = await files.read(path, offset, 1);
  const flip = () => files.write(path, offset, byte ^ (1 << random.integer(8)));
  await files.keep(path);
  return applyDamage(files, path, 'flipped bit', offset, flip, 1);
}

export async function truncateEnd(
  files: NodeFiles,
  { path, bytes }: DataFile,
  random: Random,
): Promise<Damage> {
  const used = await usedBytes(files, path, bytes);
  const offset = used - 1 - random.integer(Math.min(used, maxTruncatedBytes));
  await files.keep(path);
  return applyDamage(files, path, 'truncated', offset, () => files.truncate(path, offset));
}

/** Reverts the file to its saved copy. */
export async function revertFile(files: NodeFiles, path: string): Promise<Damage> {
  return applyDamage(files, path, 'older state', await files.difference(path), () => files.swap(path));
}

/** Undoes the corruption, unless the process has written to the file since. Returns whether it was undone. */
export async function undoDamage(files: NodeFiles, { file, isRefused }: Damage): Promise<boolean> {
  const now = (await files.list()).find(({ path }) => path === file.path);
  if (isRefused !== true && now?.checksum !== file.checksum) return false;
  await files.swap(file.path);
  return true;
}

/** Runs `act` and records the bytes before and after. Throws if they are unchanged. */
async function applyDamage(
  files: NodeFiles,
  path: string,
  damage: string,
  offset: number,
  act: () => Promise<void>,
  length = shownBytes,
): Promise<Damage> {
  const hex = async () => Buffer.from(await files.read(path, offset, length)).toString('hex');
  const before = await hex();
  await act();
  const after = await hex();
  if (after === before)
    throw new Error(`${path} is unchanged after an attempt to damage it at offset ${offset}`);
  const file = (await files.list()).find((each) => each.path === path) ?? { path, bytes: 0, checksum: '' };
  return { file, evidence: { damage, file: path, offset, before, after } };
}

/** The file's size, excluding the trailing zeros that many logs preallocate. */
async function usedBytes(files: NodeFiles, path: string, bytes: number): Promise<number> {
  let [used, end] = [0, Math.ceil(bytes / blockBytes)];
  // The block `used` has data, the block `end` has none.
  while (end - used > 1) {
    const middle = Math.floor((used + end) / 2);
    const block = await files.read(path, middle * blockBytes, blockBytes);
    if (block.some((byte) => byte !== 0)) used = middle;
    else end = middle;
  }
  const last = await files.read(path, used * blockBytes, blockBytes);
  return used * blockBytes + Math.max(1, last.findLastIndex((byte) => byte !== 0) + 1);
}
