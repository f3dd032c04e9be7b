// Tells whether shards make up a whole campaign. Pure.

import type { ShardResult } from './read-shards.ts';

/** A damaged file may claim any number of shards. */
const maxListedShards = 10_000;

/** The first shard in the list of which `shard` is a copy. */
export function originalOf(shard: ShardResult, shards: readonly ShardResult[]): ShardResult {
  return shards.find(({ identity }) => identity === shard.identity) ?? shard;
}

/** Why the shards are not a whole campaign; empty if they are. */
export function whatIsMissing(shards: readonly ShardResult[]): readonly string[] {
  const given = new Set(shards.map(({ plan }) => plan?.shard?.index));
  const count = Math.max(0, ...shards.map(({ plan }) => plan?.shard?.count ?? 0));
  const absent = Array.from({ length: Math.min(count, maxListedShards) }, (_, i) => i + 1).filter(
    (i) => !given.has(i),
  );
  return [
    ...(absent.length === 0
      ? []
      : [`missing shard${absent.length === 1 ? '' : 's'} ${absent.join(', ')} of ${count}`]),
    ...shards.flatMap((shard) => {
      const original = originalOf(shard, shards);
      return [
        ...(shard.incompleteReason === undefined ? [] : [`${shard.path} ${shard.incompleteReason}`]),
        ...(original === shard ? [] : [`${shard.path} is the same shard as ${original.path}`]),
      ];
    }),
  ];
}
