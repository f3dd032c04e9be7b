// Up to version 0.8.0, --fail-fast ran on after a breach of Raft's rules or a stalled majority.

import { traitsOf } from '../../core/environment-traits.ts';
import { adds } from '../../facts/additions.ts';
import type { PlanSummary } from '../../facts/plan-summary.ts';
import { isHeldToRaft } from '../../facts/raft-roles.ts';
import type { SavedConfig } from '../config/saved-config.ts';
import { isBuiltIn } from '../environments.ts';

/** A rerun of such a run must go as far as it did, or it would miss the later violations. */
export function withRecordedStop(config: SavedConfig, plan: Partial<PlanSummary>): SavedConfig {
  const wouldStop = config.failFast && (isHeldToRaft(plan) || plan.nodesAvailableWithMajority !== undefined);
  const isSimulatedRegister =
    traitsOf(plan.environment ?? '').hasVirtualTime && config.bin === undefined && isBuiltIn(config.system);
  if (!wouldStop || isSimulatedRegister || adds(plan, 'raft-stop')) return config;
  return { ...config, without: [...new Set([...(config.without ?? []), 'raft-stop' as const])] };
}
