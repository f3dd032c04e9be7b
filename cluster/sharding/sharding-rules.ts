// The safety rules for moving shards. Each is a small function, so that a mutant can replace it.

import type { Condition } from '../register/command.ts';

export const correctShardingRules = {
  /** Conditions of each request: the log entry that executes it also checks that the group has the shard. */
  conditions: (isThere: Condition): readonly Condition[] => [isThere],
  /** What client sessions have done moves along with their shard. */
  movesSessions: (): boolean => true,
};

export type ShardingRules = Readonly<typeof correctShardingRules>;
