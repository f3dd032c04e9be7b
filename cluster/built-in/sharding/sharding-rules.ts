// The safety rules for moving shards. Each is a small function, so that a mutant can replace it.

import type { Condition } from '../state-machine/command.ts';

export const correctShardingRules = {
  /** Conditions of each request: the log entry that executes it also checks that the group has the shard. */
  conditions: (ownership: Condition): readonly Condition[] => [ownership],
  /** Whether client sessions move with their shard. */
  movesSessions: (): boolean => true,
};

export type ShardingRules = Readonly<typeof correctShardingRules>;
