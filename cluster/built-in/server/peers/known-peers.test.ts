// Which nodes have lost their data, and that this is remembered after a power loss.

import { describe, expect, test } from 'vitest';
import { PowerLossDisk } from '../real-host/power-loss-disk.ts';
import { MemoryDisk } from '../storage/memory-disk.fixture.ts';
import { directory, flipped } from '../storage/storage.fixture.ts';
import { checkIdentity, KnownPeers, type MembershipEntry, type NodeIdentity } from './known-peers.ts';

const [first, second] = ['00000000000000aa', '00000000000000bb'] as const;
const identity = (incarnation: string, join = 0): NodeIdentity => ({ incarnation, join });
const member = (join = 0): MembershipEntry => ({ isMember: true, join });
const stranger: MembershipEntry = { isMember: false, join: 0 };

describe('a member with another data directory', () => {
  test.each<
    readonly [
      what: string,
      known: NodeIdentity | undefined,
      said: NodeIdentity,
      place: MembershipEntry,
      NodeIdentity | null | 'lost' | 'unsure',
    ]
  >([
    ['is remembered when it is met first', undefined, identity(first), member(), identity(first)],
    ['is not remembered before it is a member', undefined, identity(first), stranger, null],
    ['is the one it was', identity(first), identity(first), member(), identity(first)],
    ['has lost its data', identity(first), identity(second), member(), 'lost'],
    [
      'has lost its data, also when this log does not have it yet',
      identity(first),
      identity(second),
      stranger,
      'lost',
    ],
    [
      'was added again, as this log says, or has come late',
      identity(first),
      identity(second),
      member(7),
      'unsure',
    ],
    ['was added again, as both say', identity(first), identity(second, 7), member(7), identity(second, 7)],
    ['may have come late when no node is known', undefined, identity(first), member(7), 'unsure'],
    [
      'is the one that was added when it says so',
      undefined,
      identity(first, 7),
      member(7),
      identity(first, 7),
    ],
    [
      'was added again, as its own log says',
      identity(first),
      identity(second, 7),
      member(),
      identity(second, 7),
    ],
    [
      'was added again with the data it had',
      identity(first),
      identity(first, 7),
      member(7),
      identity(first, 7),
    ],
    ['has lost its data again', identity(second, 7), identity(first), member(7), 'lost'],
    ['is the one from before it was added again', identity(second, 7), identity(first, 0), member(0), 'lost'],
    [
      'knows less of itself than is known of it',
      identity(second, 7),
      identity(second),
      member(0),
      identity(second, 7),
    ],
    ['was added a third time', identity(second, 7), identity(first, 9), member(9), identity(first, 9)],
  ])('%s', (_, known, said, place, expected) => {
    const decision = checkIdentity(known, said, place);
    if (typeof expected === 'string') expect(decision).toBe(expected);
    else expect(decision).toEqual({ known: expected ?? undefined });
  });
});

describe('KnownPeers', () => {
  const path = `${directory}/peers.json`;

  test('remembers a peer from before it is accepted until it is removed', async () => {
    const disk = new MemoryDisk();
    const known = await KnownPeers.open(new PowerLossDisk(disk), directory);
    const admitted = known.admit('n2', identity(first), member());
    expect(admitted).toBeInstanceOf(Promise);
    expect(await admitted).toBe(true);
    expect(known.admit('n2', identity(first), member())).toBe(true);
    await Promise.all([
      known.admit('__proto__', identity(first), member()),
      known.admit('7', identity(first), member()),
    ]);
    const later = await KnownPeers.open(disk.afterPowerLoss(), directory);
    expect(later.admit('n2', identity(second), member())).toBe(false);
    expect(later.admit('__proto__', identity(second), member())).toBe(false);
    expect(later.admit('7', identity(first), member())).toBe(true);
    await known.keepOnly((node) => node !== 'n2');
    const last = await KnownPeers.open(disk.afterPowerLoss(), directory);
    expect(last.admit('n2', identity(second), stranger)).toBe(true);
    expect(last.admit('7', identity(second), member())).toBe(false);
  });

  test('remembers a refusal after a restart, until the node is added again', async () => {
    const disk = new MemoryDisk();
    const known = await KnownPeers.open(new PowerLossDisk(disk), directory);
    await known.admit('n2', identity(first, 1), member(1));
    await known.refuse('n2');
    expect(known.refuse('n2')).toBe(undefined);
    expect(known.refuse('n3')).toBe(undefined);
    const later = await KnownPeers.open(disk.afterPowerLoss(), directory);
    for (const peers of [known, later]) {
      expect(peers.admit('n2', identity(first, 1), member(1))).toBe(false);
      expect(peers.admit('n2', identity(second, 1), member(1))).toBe(false);
    }
    expect(await later.admit('n2', identity(second, 2), member(2))).toBe(true);
  });

  test('refuses a file with any changed byte', async () => {
    const disk = new MemoryDisk();
    await (await KnownPeers.open(disk, directory)).admit('n2', identity(first, 3), member());
    const text = disk.contents(path);
    for (let position = 0; position < text.length; position += 1) {
      disk.put(path, flipped(text, position, position % 8));
      await expect(KnownPeers.open(disk, directory), `byte ${position}`).rejects.toThrow(
        `${path}: damaged: its contents have changed since it was written`,
      );
    }
  });
});
