// Checks that a feature of the register works. Under faults, a node may refuse or delay almost anything, so random trials pass a
// feature that never works.

import { describeUncaught } from '../node-errors.ts';
import { withRejectionHandler } from '../world/event-loop.ts';
import { StormError } from '../world/virtual-time.ts';
import { CheckedCluster, slowDiskProfile } from './checked-cluster.ts';
import { badInputChecks } from './checks/bad-input.ts';
import { commandChecks } from './checks/commands.ts';
import { connectionChecks } from './checks/connections.ts';
import { damagedDataChecks } from './checks/damaged-data.ts';
import { durabilityChecks } from './checks/durability.ts';
import { leadershipChecks } from './checks/leadership.ts';
import { leaseChecks } from './checks/leases.ts';
import { loadChecks } from './checks/load.ts';
import { membershipChecks } from './checks/membership.ts';
import { monitoringChecks } from './checks/monitoring.ts';
import { rejoiningChecks } from './checks/rejoining.ts';
import { restoredDiskChecks } from './checks/restored-disks.ts';
import { sessionChecks } from './checks/sessions.ts';
import { shardingChecks } from './checks/sharding.ts';
import { shutdownChecks } from './checks/shutdown.ts';
import { snapshotChecks } from './checks/snapshots.ts';
import { upgradeChecks } from './checks/upgrades.ts';
import { type FeatureCheck, FeatureError } from './feature-check.ts';

/** Saved trials and signatures contain these names. */
export const features = {
  sharding: shardingChecks,
  commands: commandChecks,
  snapshots: snapshotChecks,
  membership: [...membershipChecks, ...rejoiningChecks],
  shutdown: shutdownChecks,
  sessions: sessionChecks,
  leadership: [...leadershipChecks, ...leaseChecks],
  durability: durabilityChecks,
  'damaged data': [...damagedDataChecks, ...restoredDiskChecks, ...upgradeChecks],
  connections: connectionChecks,
  load: loadChecks,
  'bad input': badInputChecks,
  monitoring: monitoringChecks,
} as const satisfies Record<string, readonly FeatureCheck[]>;

export type FeatureName = keyof typeof features;

export const featureNames = Object.keys(features) as readonly FeatureName[];

export interface FeatureFailure {
  readonly claim: string;
  readonly sentence: string;
  /** What happened up to the failure, one event per line. */
  readonly transcript: readonly string[];
}

/** Every check begins with this one. A register that fails it gets one finding instead of dozens. */
const startup: FeatureCheck = {
  claim: 'a new cluster serves',
  async run(cluster) {
    cluster.start(...cluster.nodes);
    await cluster.settle();
  },
};

/** Runs all checks, so that an accepted failure hides no other. The same seed gives the same result. */
export async function checkFeature(name: FeatureName, seed: number): Promise<readonly FeatureFailure[]> {
  const failures: FeatureFailure[] = [];
  for (const check of features[name]) {
    const failure = await runCheck(check, seed);
    if (failure !== undefined && failures.every(({ claim }) => claim !== failure.claim))
      failures.push(failure);
  }
  return failures;
}

async function runCheck(check: FeatureCheck, seed: number): Promise<FeatureFailure | undefined> {
  const cluster = clusterFor(check, seed);
  const started = check.startsNodes ? clusterFor(startup, seed) : cluster;
  return (await runScript(started, startup)) ?? runScript(cluster, check);
}

function clusterFor({ nodes = 3, flags = [], hasSlowDisks }: FeatureCheck, seed: number): CheckedCluster {
  return new CheckedCluster({
    seed,
    ...(hasSlowDisks && { profile: slowDiskProfile }),
    nodes: Array.from({ length: nodes }, (_, i) => `n${i + 1}`),
    // Segments of the default size would take most of the time.
    flags: ['--segment-bytes=65536', ...flags],
  });
}

/** Says what the cluster did wrong, if anything. Throws the errors of the script itself. */
async function runScript(
  cluster: CheckedCluster,
  { claim, run }: FeatureCheck,
): Promise<FeatureFailure | undefined> {
  const errors: unknown[] = [];
  const record = (error: unknown): void => void errors.push(error);
  await withRejectionHandler(record, async () => {
    await run(cluster);
    // The last step may have broken a rule.
    await cluster.pass(0);
  }).catch(record);
  if (errors.length === 0) return undefined;
  const [error] = errors;
  const failure =
    error instanceof FeatureError || error instanceof StormError ? error.message : describeUncaught(error);
  if (failure === undefined) throw error;
  return {
    claim,
    sentence: `the feature check "${claim}" failed: ${failure}`,
    transcript: cluster.transcript,
  };
}
