// Storage on a disk in memory, for tests.

import type { Entry, HardState } from '../../raft/messages.ts';
import type { Host } from '../host.ts';
import { PowerLossDisk } from '../real-host/power-loss-disk.ts';
import { MemoryDisk } from './memory-disk.fixture.ts';
import { type Persist, type RecoveredStorage, Storage, type StorageOptions } from './storage.ts';

export const directory = '/data/n1';
export const identity = { cluster: 'n1,n2,n3', id: 'n1' };

/** A host whose clock and random numbers are constant, and whose disk loses unsynced data. */
export function hostOf(disk: MemoryDisk): Pick<Host, 'disk' | 'clock' | 'log' | 'random'> {
  return {
    disk: new PowerLossDisk(disk),
    clock: { now: () => 0, timer: () => ({ cancel() {} }) },
    log() {},
    random: () => 0.4,
  };
}

/** The incarnation that results from the constant random numbers. */
export const incarnation = '6666666666666666';

export async function openStorage(disk: MemoryDisk, options: StorageOptions = {}): Promise<RecoveredStorage> {
  return Storage.open(hostOf(disk), directory, identity, { segmentBytes: 4096, ...options });
}

/** The stored state, read by opening and closing the storage. */
export async function recover(
  disk: MemoryDisk,
  options: StorageOptions = {},
): Promise<Omit<RecoveredStorage, 'storage'>> {
  const { storage, ...state } = await openStorage(disk, options);
  await storage.close();
  return state;
}

export function segmentPath(number: number): string {
  return `${directory}/log-0000000${number}.seg`;
}

/** The first segment. */
export const path = segmentPath(1);

export const membership = {
  voters: ['n1', 'n2'],
  learners: ['n3'],
  addresses: { n1: '127.0.0.1:1', n2: 'ü:2' },
};
const long = Array.from({ length: 220 }, (_, i) => `<${i}>`).join('');

export const batches: readonly Persist[] = [
  { hardState: { term: 1, votedFor: 'n1' }, append: [] },
  { append: [{ index: 1, term: 1, data: '' }] },
  {
    hardState: { term: 2, votedFor: null },
    append: [
      { index: 2, term: 1, data: 'Zürich — 東京 🜁' },
      { index: 3, term: 2, data: '{"op":"write","key":"a","value":1}' },
    ],
  },
  { truncateFrom: 3, append: [{ index: 3, term: 3, data: '', membership }] },
  { append: [{ index: 4, term: 300, data: long }] },
  { hardState: { term: 2 ** 40, votedFor: 'n2' }, append: [{ index: 5, term: 2 ** 40, data: 'last' }] },
];

/** The expected state after the first `count` batches. */
export function stateAfter(count: number): { hardState: HardState; entries: readonly Entry[] } {
  let hardState: HardState = { term: 0, votedFor: null };
  let entries: readonly Entry[] = [];
  for (const { hardState: next, truncateFrom = Infinity, append } of batches.slice(0, count)) {
    hardState = next ?? hardState;
    entries = [...entries.filter(({ index }) => index < truncateFrom), ...append];
  }
  return { hardState, entries };
}

/** Small enough for a few batches to fill a segment. */
export const small = { segmentBytes: 512 };

export interface Written {
  readonly disk: MemoryDisk;
  readonly bytes: Buffer;
  /** The end of each record, starting with the segment's first one. */
  readonly ends: readonly number[];
}

export async function write(some = batches): Promise<Written> {
  const disk = new MemoryDisk();
  const { storage } = await openStorage(disk);
  const end = (): number => Math.ceil((lastWritten(disk.contents(path)) + 1) / 16) * 16;
  const ends = [end()];
  for (const batch of some) {
    await storage.persist(batch);
    ends.push(end());
  }
  await storage.close();
  return { disk, bytes: disk.contents(path), ends };
}

export function lastWritten(bytes: Buffer): number {
  return bytes.findLastIndex((byte) => byte !== 0);
}

export async function recoverFrom(
  { disk }: Written,
  bytes: Buffer,
): Promise<Awaited<ReturnType<typeof recover>>> {
  const damaged = disk.afterPowerLoss();
  damaged.put(path, bytes);
  return recover(damaged);
}

export function flipped(bytes: Buffer, position: number, bit: number): Buffer {
  const damaged = Buffer.from(bytes);
  damaged[position] = (damaged[position] ?? 0) ^ (1 << bit);
  return damaged;
}
