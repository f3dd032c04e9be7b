// The running cluster that the flags of a command name.

import { defined } from '../../core/defined.ts';
import type { EnvironmentProvider, NodeName } from '../../core/environment.ts';
import { UsageError } from '../../core/errors.ts';
import type { TestConfig } from '../../plan/config/test-config.ts';
import { environmentOf } from '../../plan/environments.ts';
import { separated } from '../../plan/flags/flag-values.ts';
import type { RunningFlags } from '../../plan/flags/test-options.ts';
import { isOfRunningNodes, withRunningNodes } from '../../plan/running-cluster.ts';
import { runningFromFlags } from '../../plan/settings/config-flags.ts';
import { runningEnvironments } from '../../plan/settings/scopes.ts';

export interface ClusterFlags extends RunningFlags {
  readonly env: string;
  readonly nodes?: string | undefined;
  readonly 'base-image'?: string | undefined;
}

/** `faults`: those that it will get. Throws UsageError and EnvironmentError. */
export async function findCluster(
  flags: ClusterFlags,
  faults: readonly string[] = [],
): Promise<{ readonly provider: EnvironmentProvider; readonly nodes: readonly NodeName[] }> {
  if (!isOfRunningNodes(flags.env))
    throw new UsageError(
      `--env ${flags.env}: this command needs a running cluster; use ${runningEnvironments.join(', ')}`,
    );
  const { nodes = [], ...config } = await withRunningNodes({ ...configOf(flags), nemesis: faults });
  return { provider: environmentOf(config, 0), nodes: typeof nodes === 'number' ? [] : nodes };
}

export function configOf({ env, nodes, 'base-image': baseImage, ...flags }: ClusterFlags): TestConfig {
  return {
    workload: 'register',
    environment: env,
    ...defined({ nodes: nodes === undefined ? undefined : separated(nodes), baseImage }),
    ...runningFromFlags(flags),
  };
}
