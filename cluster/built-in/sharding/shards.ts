// Maps keys to Raft groups. Each key belongs to one of 16 shards, and each shard to one group at a time. Ownership is
// stored in a register of the group's own state machine, so a request can check it in the same log entry that executes it.

import type { Condition } from '../state-machine/command.ts';
import { Digest } from '../state-machine/digest.ts';

export const shardCount = 16;

export interface ShardLocation {
  readonly group: number;
  /** How often the shard has moved. */
  readonly epoch: number;
  /** The group that the shard left for this one, if known. */
  readonly from?: number;
}

/** Clients cannot use keys that begin with this character. */
export const reservedPrefix = '\0';

export function shardOf(key: string): number {
  return Number.parseInt(new Digest().add(key).hex.slice(0, 8), 16) % shardCount;
}

export function initialLocation(shard: number, groups: number): ShardLocation {
  return { group: shard % groups, epoch: 0 };
}

/** The register in which a group records whether it has the shard. Absent: as at the start of the cluster. */
export function recordKey(shard: number): string {
  return `${reservedPrefix}shard ${shard}`;
}

/** The register in which a shard remembers what a client session has done to its keys. */
export function sessionKey(shard: number, session: number): string {
  return `${reservedPrefix}session ${shard} ${session}`;
}

/** The session number in a `sessionKey`; undefined for other keys. */
export function sessionOf(shard: number, key: string): number | undefined {
  const prefix = sessionKey(shard, 0).slice(0, -1);
  return key.startsWith(prefix) ? Number(key.slice(prefix.length)) : undefined;
}

/** The register with the highest session that a shard has forgotten. */
export function endedKey(shard: number): string {
  return `${reservedPrefix}ended ${shard}`;
}

/** The register in which a group counts the sessions that it has opened. */
export const openedKey = `${reservedPrefix}opened`;

/** Whether a register moves with the shard. */
export function belongsTo(shard: number, key: string): boolean {
  if (!key.startsWith(reservedPrefix)) return shardOf(key) === shard;
  return key === endedKey(shard) || sessionOf(shard, key) !== undefined;
}

/** A condition that holds in a group's state machine while the group has the shard. */
export function ownershipCondition(shard: number, { epoch }: ShardLocation): Condition {
  const key = recordKey(shard);
  return epoch === 0 ? { key, absent: true } : { key, value: epoch };
}
