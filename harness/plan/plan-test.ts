// Turns a config into a plan. This is the only place that combines workload, system, environment and faults, so the
// compiler can check that they fit. Errors are detected here, before any side effects.

import type { CheckerSpec } from '../../checkers/registry.ts';
import { mutantNamed, mutants } from '../../cluster/built-in/mutants/catalogue.ts';
import { type SystemEntry, systems } from '../../cluster/systems/registry.ts';
import type { TestPlan } from '../controller/state/test-plan.ts';
import { defined } from '../core/defined.ts';
import { UsageError } from '../core/errors.ts';
import { localhostOptions } from '../core/localhost-routes.ts';
import { Salt, Stream } from '../core/random.ts';
import { clientNodes } from '../core/roles.ts';
import type { System } from '../core/system.ts';
import { rolesOf } from '../core/system-roles.ts';
import { entryNamed } from '../core/unknown-name.ts';
import { attachedSystem } from '../environments/attach/attached-system.ts';
import { adds } from '../facts/additions.ts';
import type { PlanSummary } from '../facts/plan-summary.ts';
import { raftClaimOf } from '../facts/raft-roles.ts';
import { pairsOf, type Upgrade } from '../facts/version-pair.ts';
import type { Workload } from '../generator/workload.ts';
import { type FaultTargets, splitTargets } from '../nemesis/fault-targets.ts';
import { canFailOver } from '../nemesis/leaders/may-have-leader.ts';
import { faultBands, parseFaultNames, withStrikes } from '../nemesis/registry.ts';
import { checkGoals } from '../verdict/check-run.ts';
import { nodeGoal } from '../verdict/names.ts';
import { planAdditions, type Test } from './additions/table.ts';
import { allowing, isRunKind } from './checks/allow-findings.ts';
import { costLimitsOf } from './checks/cost-limits.ts';
import { requireLevel } from './checks/require-level.ts';
import {
  checkerOf,
  checkerSpecOf,
  liveCheckerOf,
  modelText,
  withDeclaredCas,
} from './checks/workload-checker.ts';
import {
  nemesisIntervalMsOf,
  planSettings,
  type ResolvedConfig,
  type TestConfig,
  validateValues,
  withDefaults,
} from './config/test-config.ts';
import { environmentOf, environments } from './environments.ts';
import { defaultFaultsOf } from './faults/default-faults.ts';
import { canIsolateLeader, canShowFailover, failoverTimeoutOf } from './faults/failover-timeout.ts';
import { losesUnsyncedData } from './faults/first-start.ts';
import { simulatedTiming } from './faults/simulated-timing.ts';
import { stateLossesOf } from './faults/state-losses.ts';
import { withVariations } from './faults/variations.ts';
import { versionPair } from './faults/version-pair.ts';
import { concurrencyOf } from './flags/concurrency.ts';
import { mutantAdvice } from './mutant-advice.ts';
import { withOpeningLap } from './opening-lap.ts';
import { stepGoals, withActionDefaults } from './plan-actions.ts';
import { largeValuesOf } from './plan-large-values.ts';
import { planNodes } from './plan-nodes.ts';
import { withScenario, withScenarioFaults } from './plan-scenario.ts';
import { workloadOf } from './plan-workload.ts';
import { refuseImpossible } from './refuse-impossible.ts';
import { refuseUnusableImage } from './system-image.ts';
import { resolveSettings, settingNames } from './system-settings.ts';
import { maelstromBinary } from './user-files/maelstrom-binary.ts';

const SECOND = 1000;
const CALM_MS = 5 * SECOND;

/** Throws UsageError for a config that cannot be run. `planConfig` also accepts paths, and saves the config in the plan. */
export function planTest(config: TestConfig): TestPlan {
  const { scenario } = config;
  if (scenario === undefined) return planVaried(config);
  return withScenario(planVaried(withScenarioFaults(config, scenario)), config, scenario);
}

function planVaried(config: TestConfig): TestPlan {
  const salt = new Salt();
  const plan = planUnvaried(withActionDefaults(config), salt);
  const timing = plan.environment.simulatesController === true && simulatedTiming(config, plan.summary);
  return withVariations(withOpeningLap({ ...plan, ...timing, salt }, config), config);
}

function planUnvaried(given: TestConfig, salt: Salt): TestPlan {
  validateValues(given);
  const config = withDefaults(given);
  const entry = systemEntry(config);
  const { nodes, roles } = planNodes(config, entry?.nodes.default);
  // Comes from the operating system. This is the only random choice that the seed does not determine.
  const seed = config.seed ?? crypto.getRandomValues(new Uint32Array(1))[0] ?? 0;
  const stream = Stream.of(seed, salt);
  const nemesis = config.nemesis ?? defaultFaultsOf(config);
  const wanted = splitTargets((nemesis.length === 0 ? ['none'] : nemesis).join(','), nodes, roles);
  const { bin, timeLimitMs, rate } = config;
  const provider = environmentOf(config, seed);
  const program = bin === undefined ? undefined : maelstromBinary({ ...config, bin }, provider, stream);
  const environment = program?.environment ?? provider;
  const own = withConnections(program?.system ?? systemOf(config, entry), config);
  refuseUnusableImage(config, own);
  const faults = faultNamesOf(wanted.names, config, own);
  const upgrade = faults.includes('upgrade') ? versionPair(own, wanted.targets['upgrade']) : undefined;
  const served = clientNodes({ nodes, roles }).length;
  const concurrency = concurrencyOf(String(config.concurrency), served);
  if (environment.attached !== undefined && config.system === undefined)
    throw new UsageError(
      '--system is required for a running cluster: name a system, such as etcd, or an adapter',
    );
  const system = environment.attached === undefined ? own : attachedSystem(own);
  const workload = workloadOf(config, system, environment, { nodes: served, concurrency, stream });
  const planned = { config, environment, system, entry, workload, faults, concurrency };
  refuseImpossible({ ...planned, nodes: nodes.length, targets: wanted.targets });
  localhostOptions(system, nodes); // Refuses ports that collide.
  const test = {
    ...planned,
    canIsolateLeader: canIsolateLeader({ system, faults, nodes }, wanted.targets),
    hasQuorum: rolesOf(system, nodes).some(canFailOver),
  };
  const added = planAdditions(test);
  const recovery = recoveryOf(test);
  const spec = requiredChecker(withDeclaredCas(checkerSpecOf(workload), system), config);
  const mutant = config.mutant === undefined ? undefined : mutantNamed(config.mutant);
  const settings = resolveSettings(system, config.settings);
  const failoverTimeoutMs = adds(added, 'failover') ? failoverTimeoutOf(config) : 0;
  return {
    ...planSettings(config),
    summary: {
      name: safeName(config.name ?? runName(workload.name, system.name)),
      workload: workload.name,
      model: modelText(workload, spec),
      ...(spec && { checker: spec }),
      ...(config.allow?.some(isRunKind) && { allow: config.allow.filter(isRunKind) }),
      ...(config.strictExits && { strictExits: true }),
      ...defined({ backgroundErrors: config.backgroundErrors }),
      ...claimsOf({ system, nodes, faults, keepsNoState: bin !== undefined }),
      // The built-in simulator checks Raft's invariants inside the nodes instead.
      ...(environment.epochMs === undefined && raftClaimOf(system, nodes)),
      ...added,
      ...largeValuesOf(test, added),
      ...callsOf(workload, recovery),
      ...(canShowFailover({ ...planned, nodes }) && { failoverTimeoutMs }),
      ...(environment.attached !== undefined && { isAttached: true }),
      environment: environment.name,
      system: { ...system.description, ...settings, name: system.name },
      nodes,
      ...(roles && { roles }),
      concurrency,
      rate,
      timeLimitMs,
      opTimeoutMs: config.opTimeoutMs,
      seed,
      faults: faultBands(faults),
      ...(wanted.named.length > 0 && { targets: wanted.named }),
      goals: [...stepGoals(spec), ...checkGoals(system, nodes), ...nodes.map(nodeGoal)],
      ...(losesUnsyncedData(faults) && !config.firstStartLoss && { durableStart: true }),
      ...(upgrade && { upgrade }),
      ...(config.atMost !== undefined && { costLimits: costLimitsOf(config.atMost) }),
      command: '',
      ...(mutant && {
        mutant: mutant.name,
        mutantAdvice: mutantAdvice(mutant, { faults, environment: environment.name }),
      }),
    },
    environment,
    system,
    ...(losesUnsyncedData(faults) && config.firstStartLoss && { risksFirstStart: true }),
    ...(settings && { settings, namedSettings: settingNames(config.settings) }),
    workload,
    checker: checkerOf(workload, spec, config.continueAfter, config.checkTimeoutMs),
    faults,
    faultTargets: withUpgrade(wanted.targets, upgrade),
    ...timingOf(config),
    failoverTimeoutMs,
    ...recovery,
    ...(config.failFast &&
      defined({ liveChecker: liveCheckerOf(workload, spec, system, config.continueAfter) })),
    checkMemoryBytes: config.checkMemoryMiB * 1024 * 1024,
    directory: config.out,
  };
}

/** What the system claims about its nodes. */
function claimsOf(
  test: Parameters<typeof stateLossesOf>[0],
): Pick<
  PlanSummary,
  'hasFixedPrimary' | 'stateLosses' | 'unsyncedNodes' | 'nodesAvailableWithMajority' | 'indispensableNodes'
> {
  const nodesDeclaring = (isAvailable: boolean): readonly string[] =>
    rolesOf(test.system, test.nodes).flatMap(({ system, nodes }) =>
      system.availableWithMajority === isAvailable ? nodes : [],
    );
  const [available, indispensable] = [nodesDeclaring(true), nodesDeclaring(false)];
  return {
    ...(indispensable.length > 0 && { indispensableNodes: indispensable }),
    ...(available.length > 0 && { nodesAvailableWithMajority: available }),
    ...(test.system.hasFixedPrimary && { hasFixedPrimary: true }),
    ...stateLossesOf(test),
  };
}

function faultNamesOf(list: string, config: ResolvedConfig, system: System): readonly string[] {
  const { all } = environments.find(({ name }) => name === config.environment) ?? {};
  const named = parseFaultNames(list, { ...(all && { all }), own: Object.keys(system.faults) });
  return (config.faultCalls ?? config.faults) === undefined ? withStrikes(named) : named;
}

function systemEntry({ system }: ResolvedConfig): SystemEntry | undefined {
  return typeof system === 'string' ? entryNamed('--system', system, systems) : undefined;
}

function callsOf(
  { required, progressCalls, reads, lapCalls = required }: Workload,
  { recovery }: ReturnType<typeof recoveryOf>,
): Pick<PlanSummary, 'required' | 'progressCalls' | 'reads' | 'lapCalls' | 'recoveryTimeoutMs'> {
  return {
    required,
    ...defined({ progressCalls, reads, recoveryTimeoutMs: recovery?.timeoutMs }),
    ...(recovery && { lapCalls }),
  };
}

function timingOf(config: ResolvedConfig) {
  const { timeLimitMs } = config;
  return {
    isIntervalDefault: config.nemesisIntervalMs === undefined,
    nemesisIntervalMs: nemesisIntervalMsOf(config),
    ...(config.shortestWaitMs !== undefined && { shortestWaitMs: config.shortestWaitMs }),
    warmUpMs: config.warmUpMs ?? Math.min(5 * SECOND, timeLimitMs / 6),
    calmMs: Math.min(CALM_MS, timeLimitMs / 6),
    finalMs: config.finalTimeoutMs,
    setUpMs: config.startTimeoutMs,
  } satisfies Partial<TestPlan>;
}

function recoveryOf({ config, workload }: Test): Pick<TestPlan, 'recovery' | 'returnTimeoutMs'> {
  const timeoutMs = config.recoveryTimeoutMs;
  return {
    recovery: workload.progressCalls && { timeoutMs },
    returnTimeoutMs: timeoutMs,
  };
}

function withUpgrade(targets: FaultTargets, upgrade: Upgrade | undefined): FaultTargets {
  return upgrade === undefined
    ? targets
    : { ...targets, upgrade: pairsOf(upgrade).map((pair) => ({ ...pair })) };
}

/** The workload, with the system unless that is the default. */
function runName(workload: string, system: string): string {
  if (system === 'register') return workload;
  return system.startsWith(`${workload}-`) ? system : `${workload}-${system}`;
}

function systemOf(
  { system, mutant, groups, snapshotEvery, image }: TestConfig,
  entry: SystemEntry | undefined,
): System {
  if (mutant !== undefined && mutantNamed(mutant) === undefined) entryNamed('--mutant', mutant, mutants);
  if (typeof system !== 'object') {
    const chosen = entry ?? entryNamed('--system', 'register', systems);
    return chosen.make(defined({ mutant, groups, snapshotEvery, image }));
  }
  if (mutant !== undefined) throw new UsageError('--mutant: only the built-in register has mutants');
  if (snapshotEvery !== undefined)
    throw new UsageError(
      '--snapshot-every: only the built-in register takes it; give your adapter `settings`',
    );
  if (groups === undefined) return system;
  throw new UsageError('--groups: only the built-in register has Raft groups');
}

function withConnections(system: System, { keepConnections }: TestConfig): System {
  if (keepConnections !== true) return system;
  if (system.openKeptClient !== undefined) return { ...system, openClient: system.openKeptClient };
  throw new UsageError(
    '--keep-connections needs an adapter with a connect function and without alwaysReconnect',
  );
}

function safeName(name: string): string {
  return name.replaceAll(/[^A-Za-z0-9._-]+/g, '-').replace(/^[.-]+/, '') || 'run';
}

function requiredChecker(
  spec: CheckerSpec | undefined,
  { consistency, allow }: TestConfig,
): CheckerSpec | undefined {
  return allowing(consistency === undefined ? spec : requireLevel(spec, consistency), allow);
}
