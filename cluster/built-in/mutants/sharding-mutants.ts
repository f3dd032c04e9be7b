// Bugs in moving shards between groups.

import { correctShardingRules } from '../sharding/sharding-rules.ts';
import type { MutantDefinitions } from './mutant.ts';

export const shardingMutants = {
  'served-after-move': {
    about: 'a group still serves a shard that has moved to another one',
    nemesis: ['leave-group', 'move-shard'],
    serverRules: { sharding: { ...correctShardingRules, conditions: () => [] } },
    unmasking: { groups: 3 },
  },
  'sessions-left-behind': {
    about: 'a shard moves without its client sessions, so a retried command is executed again',
    nemesis: ['leave-group', 'move-shard'],
    serverRules: { sharding: { ...correctShardingRules, movesSessions: () => false } },
    unmasking: { groups: 3, conditions: ['sessions'] },
  },
} satisfies MutantDefinitions;
