// The second and third steps of a move, which bring a shard's registers from its old group to the new one. Any node may
// repeat them at any time, because each step checks the shard's record in the group that it changes.

import type { Reply, Request } from '../server/request.ts';
import type { Operation } from '../state-machine/command.ts';
import type { RegisterMap } from '../state-machine/register.ts';
import { locationIn, movedRecord } from './shard-record.ts';
import type { ShardingRules } from './sharding-rules.ts';
import { belongsTo, recordKey, reservedPrefix, type ShardLocation } from './shards.ts';

/** One Raft group, as seen from this process. */
export interface Group {
  ask(request: Request): Promise<Reply>;
  /** This node's own state, at least as fresh as its last answer to a read of one key. */
  register(): Pick<RegisterMap, 'content' | 'entries'>;
}

/** Copies the shard to its new group. Resolves with the error reply if that fails. */
export async function bringShard(
  shard: number,
  from: Group,
  to: Group,
  location: ShardLocation,
  rules: ShardingRules,
): Promise<Reply | undefined> {
  const key = recordKey(shard);
  const read = { op: 'read', key } as const;
  // The new group is read first: if another node completes the move from here on, its record changes.
  const before = await to.ask(read);
  if (before.kind !== 'found') return before;
  if ((locationIn(location.group, before.found)?.epoch ?? 0) >= location.epoch) return undefined;
  const left = await from.ask(read);
  if (left.kind !== 'found') return left;

  const contents = registersOf(shard, from, rules);
  const stale = registersOf(shard, to, rules).filter(
    ({ key: old }) => !contents.some((each) => each.key === old),
  );
  const { value } = before.found;
  const arrived = await to.ask({
    op: 'txn',
    if: [value === undefined ? { key, absent: true } : { key, value }],
    // Also delete keys left from an earlier time that this group had the shard.
    then: [...contents, ...deletions(stale), { op: 'write', key, value: location.epoch }],
    else: [],
  });
  if (arrived.kind !== 'transacted') return arrived;
  await from.ask({
    op: 'txn',
    if: [{ key, value: movedRecord(location) }],
    then: deletions(contents),
    else: [],
  });
  return undefined;
}

function registersOf(
  shard: number,
  group: Group,
  { movesSessions }: ShardingRules,
): Extract<Operation, { op: 'write' }>[] {
  return group
    .register()
    .entries()
    .filter(([key]) => belongsTo(shard, key) && (!key.startsWith(reservedPrefix) || movesSessions()))
    .map(([key, value]) => ({ op: 'write', key, value }));
}

function deletions(registers: readonly { readonly key: string }[]): Operation[] {
  return registers.map(({ key }) => ({ op: 'delete', key }));
}
