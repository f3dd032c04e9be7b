// Plans the test behind `faultline cluster up`. Its steps are not known in advance, so it prepares the common faults that can work.

import { systemNamed } from '../../../cluster/systems/registry.ts';
import type { TestPlan } from '../../controller/state/test-plan.ts';
import { defined } from '../../core/defined.ts';
import { traitsOf } from '../../core/environment-traits.ts';
import { UsageError } from '../../core/errors.ts';
import { minNodesOf, usualFaults, whyUnsupported } from '../../nemesis/registry.ts';
import type { SavedConfig } from '../../plan/config/saved-config.ts';
import { integerInRange } from '../../plan/flags/flag-values.ts';
import { planConfig } from '../../plan/plan-config.ts';
import { withMainScript } from '../../plan/plan-scenario.ts';
import { configFromFlags } from '../../plan/settings/config-flags.ts';
import { isScenarioFile } from '../../plan/user-files/scenario-file.ts';
import type { Script } from '../../scenario/script.ts';
import {
  type ClusterArguments,
  defaultClusterNodes,
  maxClusterNodes,
} from '../arguments/cluster-arguments.ts';

export interface PlannedSession {
  /** Without its script. */
  readonly plan: TestPlan;
  readonly warnings: readonly string[];
  /** The store and the workload, which the session's scenario needs too. */
  readonly config: SavedConfig;
}

const commonFaults = [...usualFaults, 'transfer', 'membership'];

/** Overtime extends the short warm-up for a slow store. The time limit only scales the calm period after the last heal. The session lasts until `cluster down`. */
const timing = { warmUpMs: 1_000, timeLimitMs: 12_000, overtimeMs: 5_000, failoverTimeoutMs: 0 };

/** Throws UsageError. */
export async function planSession(args: ClusterArguments): Promise<PlannedSession> {
  const { nodes, workload = 'register', 'power-loss': powerLoss } = args;
  if (nodes !== undefined) integerInRange('nodes', nodes, 1, maxClusterNodes);
  if (args.env !== undefined) requireOwnNodes(args.env);
  if (powerLoss && (args.system ?? 'register') !== 'register')
    throw new UsageError('--power-loss is for the built-in register; for another store, use --nemesis power');
  if (await isScenarioFile(workload))
    throw new UsageError(`--workload: ${workload} is a scenario; run it with: faultline test ${workload}`);
  const { nemesis = [], out, ...asked } = configFromFlags({ ...args, workload });
  const { plan: bare } = await planConfig({ ...asked, nemesis: ['none'] });
  requireOwnNodes(bare.environment.name);
  const count = nodes ?? defaultNodeCount(bare);
  const config = { ...asked, nodes: count } as SavedConfig;
  const faults = [...possibleFaults(bare, count), ...nemesis.filter((name) => name !== 'none')];
  const { plan, warnings } = await planConfig({
    ...config,
    ...timing,
    ...defined({ out }),
    name: 'cluster',
    nemesis: faults,
  });
  return { plan: powerLoss ? withPowerLoss(plan, config) : plan, warnings, config };
}

/** No `faultline test` command repeats the session without its scenario file, so the plan names none. */
export function withSession(plan: TestPlan, run: Script['run']): TestPlan {
  const name = 'typed by hand';
  const scripted = withMainScript(plan, name, run);
  const { config: _, ...summary } = scripted.summary;
  return { ...scripted, summary: { ...summary, command: '', scenario: { name, isByHand: true } } };
}

function requireOwnNodes(environment: string): void {
  if (environment === 'local' || environment === 'docker') return;
  const reason = traitsOf(environment).hasVirtualTime
    ? 'simulated time does not wait for your next command'
    : 'cluster up starts its own nodes (for running ones, see faultline inject)';
  throw new UsageError(`--env ${environment}: ${reason}; use --env local or --env docker`);
}

function defaultNodeCount({ summary: { nodes, roles } }: TestPlan): number {
  return roles === undefined ? Math.min(defaultClusterNodes, nodes.length) : nodes.length;
}

function possibleFaults({ system }: TestPlan, nodes: number): readonly string[] {
  return [...commonFaults, ...Object.keys(system.faults)].filter(
    (name) => minNodesOf(name) <= nodes && whyUnsupported(name, system) === undefined,
  );
}

function withPowerLoss(plan: TestPlan, { mutant, groups, snapshotEvery }: SavedConfig): TestPlan {
  const options = { ...defined({ mutant, groups, snapshotEvery }), powerLoss: true };
  const system = systemNamed('register')?.make(options) ?? plan.system;
  const described = { ...system.description, name: system.name };
  return { ...plan, system, summary: { ...plan.summary, system: described } };
}
