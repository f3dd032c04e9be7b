// The short test with which a campaign measures a store before it draws trials: it takes the leader away until the others serve
// again. Every shard runs the same one.

import { defined } from '../../../core/defined.ts';
import { traitsOf } from '../../../core/environment-traits.ts';
import type { Role } from '../../../core/roles.ts';
import { faultBands } from '../../../run/nemesis/registry.ts';
import { parseRoleTarget } from '../../../run/nemesis/roles/role-target.ts';
import type { TestPlan } from '../../../run/test-plan.ts';
import { trialConfig } from './draw-test.ts';
import { nodeCount, type StoreSearch, type TrialConfig } from './search-space.ts';

/** In order of preference. A node that goes silent takes longest to detect, and a power loss also shows a restart. */
const probingFaults = ['power', 'pause', 'freeze', 'kill', 'terminate', 'partition'];

/** The others repeat a failover. They lie outside the ranges that campaigns commonly run. */
export const probeSeeds = [0, 2 ** 32 - 1, 2 ** 32 - 2] as const;
/** Long enough for the traffic to show who leads. */
const warmUpMs = 1_000;
/** Waiting costs little in virtual time. */
const simulatedTimeouts = { overtimeMs: 45_000, startTimeoutMs: 300_000 };
const realTimeouts = { overtimeMs: 15_000 };

/** For stores that are too slow for the first probe's timeout. */
export const patientProbe = { opTimeoutMs: 10_000, rate: 5 };

/** Its fault calls come from {@link withProbeCalls}. */
export function probeTest(search: StoreSearch, roles: readonly Role[] | undefined): TrialConfig {
  const { workloads, nodes = 3, settings = {} } = search;
  // The probe keeps its own pace, but a store that needs a warm-up gets it.
  const { timeLimitMs: _limit, rate: _rate, ...fixed } = search.fixed;
  const workload = workloads.find(({ name }) => name === 'register') ?? workloads[0] ?? { name: 'register' };
  const firstValues = Object.entries(settings).map(([name, [value]]) => `${name}=${value}`);
  const config = trialConfig({ ...search, fixed }, workload, probeSeeds[0], {
    nodes,
    nemesis: [probingEntry(search, nodeCount(nodes), roles)],
    warmUpMs,
    timeLimitMs: warmUpMs + 100,
    rate: 40,
    concurrency: 12,
    opTimeoutMs: 1_000,
    ...(firstValues.length > 0 && { settings: firstValues.join(',') }),
  });
  return {
    ...config,
    ...(traitsOf(fixed.environment ?? 'sim').hasVirtualTime ? simulatedTimeouts : realTimeouts),
    ...defined({ startTimeoutMs: fixed.startTimeoutMs }),
  };
}

function probingEntry({ faults, targeted }: StoreSearch, nodes: number, roles: readonly Role[] = []): string {
  const fault = probingFaults.find((each) => faults.includes(each));
  if (fault === undefined) return 'none';
  const [first, ...others] = targeted?.[fault] ?? [];
  if (first === undefined) return nodes === 1 ? fault : `${fault}:leader`;
  const entries = [first, ...others];
  const backends = roles.filter(
    ({ name, clientNodes }) => clientNodes.length === 0 && entries.includes(`${fault}:${name}`),
  );
  const allBackends =
    backends.length === 0 ? first : `${fault}:${backends.map(({ name }) => name).join('+')}`;
  return entries.find(targetsLeader) ?? allBackends;
}

export function targetsLeader(entry: string): boolean {
  return entry.endsWith(':leader');
}

/** Injects the fault right after the warm-up. The overtime keeps it in force if another node can take over. */
export function withProbeCalls(config: TrialConfig, { faults, faultTargets }: TestPlan): TrialConfig {
  const [band] = faultBands(faults);
  if (band === undefined) return config;
  const [aim = 'one'] = faultTargets?.[band.name] ?? [];
  const { role, target = 'one' } = parseRoleTarget(aim) ?? {};
  const injection = [0, band.from[0], role === undefined ? aim : { role, target }];
  if (config.nemesis?.some(targetsLeader)) return { ...config, faultCalls: JSON.stringify([injection]) };
  // The main phase must outlast the injection, or the heal would not be reached.
  return {
    ...config,
    timeLimitMs: (config.warmUpMs ?? warmUpMs) + 2_000,
    faultCalls: JSON.stringify([injection, [0, band.to[0]]]),
  };
}
