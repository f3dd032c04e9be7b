// Plans a test whose config may name files or a running cluster: loads the adapter, the workload and recorded faults, and finds the nodes.

import { resolve } from 'node:path';
import type { TestPlan } from '../controller/state/test-plan.ts';
import { defined } from '../core/defined.ts';
import { UsageError } from '../core/errors.ts';
import { knownSpelling } from '../core/known-spelling.ts';
import { addPublicNames } from '../core/secrets/known-secrets.ts';
import type { PlanSummary } from '../facts/plan-summary.ts';
import { callValue, checkTriggerNodes } from '../nemesis/call-targets.ts';
import { withOwnCalls } from './checks/own-calls.ts';
import { toSavedConfig } from './config/saved-config.ts';
import { type TestConfig, withDefaults } from './config/test-config.ts';
import { type FaultRecording, recordedScript } from './faults/fault-recording.ts';
import { otherSystemWarnings, recordedFaults } from './faults/recorded-faults.ts';
import { toCommand } from './flags/config-command.ts';
import { lateFaultWarnings, neverValidWarning, whyNeverValid } from './never-valid.ts';
import { planTest } from './plan-test.ts';
import { refuseEndlessWarmUp } from './refuse-impossible.ts';
import { isOfRunningNodes, withRunningNodes } from './running-cluster.ts';
import { refuseMisplacedSettings } from './settings/misplaced-settings.ts';
import { withImageEnvironment } from './system-image.ts';
import { sourcesOf, variableNamesIn } from './user-files/named-variables.ts';
import { previewMask } from './user-files/preview-mask.ts';
import { withScenarioFile } from './user-files/scenario-file.ts';
import {
  isStoreFile,
  isSystemFile,
  rejectMissingExtension,
  systemFromFile,
} from './user-files/system-file.ts';
import { workloadFromFile } from './user-files/workload-file.ts';

export interface PlannedTest {
  readonly plan: TestPlan;
  /** One line for each setting that may be unintended. */
  readonly warnings: readonly string[];
  /** Why the test can never be valid. The warnings say so too. */
  readonly neverValid?: readonly string[];
  /** With --faults. */
  readonly recording?: FaultRecording;
}

/** Throws UsageError. */
export async function planConfig(asked: TestConfig): Promise<PlannedTest> {
  const system = await loadSystem(asked);
  const placed = withImageEnvironment(asked, system.system ?? asked.system);
  const recorded = placed.faults === undefined ? undefined : await recordedFaults(placed.faults);
  const given = recorded?.recording.firstStartLoss ? { firstStartLoss: true, ...placed } : placed;
  const exact = recorded?.exactConfig?.(given);
  if (exact !== undefined && recorded !== undefined)
    return { ...(await planExact(exact, recorded.plan)), recording: recorded.recording };
  refuseMisplacedSettings(given);
  const recording = recorded?.recording;
  const scripted = await withScenarioFile(given);
  const config = await withRunningNodes(
    recording === undefined || scripted.scenario !== undefined ? scripted : withRecording(given, recording),
    system.system,
  );
  refuseEndlessWarmUp(config);
  const loaded = { ...config, ...system, ...(await loadWorkload(config)) };
  const whole = await withOwnCalls(planTest(loaded), workloadFileOf(config));
  const files = [given.system, given.workload]
    .filter((file) => typeof file === 'string')
    .filter(isSystemFile);
  const namedVariables = variableNamesIn(sourcesOf(files.map((file) => resolve(file))));
  const plan = withSavedConfig({ ...withScenarioWorkload(whole, config), namedVariables }, given);
  addPublicNames([plan.system.name, ...plan.summary.nodes]);
  const neverValid = whyNeverValid(plan, config);
  const warnings = [
    ...neverValid.map((reason) => neverValidWarning('test', reason)),
    ...lateFaultWarnings(plan, config),
    ...plan.system.definitionWarnings,
    ...(recorded?.plan === undefined ? [] : otherSystemWarnings(recorded.plan, plan.summary)),
  ];
  const planned = {
    plan,
    warnings,
    ...(neverValid.length > 0 && { neverValid }),
  };
  if (recording === undefined) return planned;
  const { nodes } = plan.summary;
  if (!recording.nodes.every((node) => nodes.includes(knownSpelling(node, nodes))))
    throw new UsageError(
      `--faults ${given.faults}: was recorded on the nodes ${recording.nodes.join(', ')}, but this test has ${nodes.join(', ')}`,
    );
  const cluster = { flag: `--faults ${given.faults}`, faults: plan.faults, nodes };
  const calls = recording.calls.map((call) => {
    // A recording may have calls that no fault's band lists, such as the marks of phases, so the nemesis checks the names.
    const f = call.f.toLowerCase();
    checkTriggerNodes(cluster, f, call.trigger);
    return { ...call, f, ...defined({ value: callValue(cluster, f, call.value) }) };
  });
  const summary = {
    ...plan.summary,
    ...(recording.isFinding && { isOnceEnough: true as const }),
  };
  const script = recordedScript({ ...recording, calls });
  return { ...planned, plan: { ...plan, summary, script }, recording };
}

async function planExact(config: TestConfig, recorded: PlanSummary | undefined): Promise<PlannedTest> {
  const planned = await planConfig(config);
  const more = recorded ? otherSystemWarnings(recorded, planned.plan.summary) : [];
  return { ...planned, warnings: [...planned.warnings, ...more] };
}

/** A simulated control run is the same test without the scenario, so it must know the workload. */
function withScenarioWorkload(plan: TestPlan, { workload }: TestConfig): TestPlan {
  const { scenario } = plan.summary;
  if (scenario === undefined || typeof workload !== 'string') return plan;
  return { ...plan, summary: { ...plan.summary, scenario: { ...scenario, workload } } };
}

function withSavedConfig(plan: TestPlan, given: TestConfig): TestPlan {
  const config = toSavedConfig({ ...given, seed: plan.summary.seed });
  const mask = previewMask(config, plan.system.compose);
  const maskSecrets = (text: string): string =>
    Buffer.from(mask(Buffer.from(text).toString('latin1')), 'latin1').toString();
  if (config === undefined) return { ...plan, maskSecrets };
  return { ...plan, maskSecrets, summary: { ...plan.summary, config, command: toCommand(config) } };
}

/** Throws UsageError. */
async function loadSystem(config: TestConfig): Promise<Pick<TestConfig, 'system'>> {
  const { system, environment, followLeader, image } = withDefaults(config);
  const path = typeof system === 'string' ? system : undefined;
  if (typeof system === 'string' && !isSystemFile(path)) rejectMissingExtension(system);
  if (followLeader && !(await isStoreFile(path)))
    throw new UsageError('--follow-leader needs an adapter, such as --system ./my-store.mjs');
  if (!isSystemFile(path)) return {};
  const environmentName = typeof environment === 'string' ? environment : environment.name;
  const changes = followLeader ? { clientsFollowLeader: true } : {};
  return { system: await systemFromFile(path, environmentName, changes, image) };
}

/** Throws UsageError. */
async function loadWorkload(config: TestConfig): Promise<Pick<TestConfig, 'workload'>> {
  const file = workloadFileOf(config);
  return { workload: file === undefined ? config.workload : await workloadFromFile(file) };
}

function workloadFileOf({ workload }: TestConfig): string | undefined {
  return typeof workload === 'string' && isSystemFile(workload) ? workload : undefined;
}

/** The recording sets the faults and the time limit, and the defaults for nodes and seed. Throws UsageError. */
function withRecording(config: TestConfig, { faults, nodes, seed, lengthMs }: FaultRecording): TestConfig {
  if (config.nemesis !== undefined || config.timeLimitMs !== undefined)
    throw new UsageError(
      '--faults: the recording sets the faults and their timing; remove --nemesis and --time-limit',
    );
  return {
    ...config,
    nemesis: faults.length === 0 ? ['none'] : faults,
    timeLimitMs: Math.max(1, lengthMs + (config.warmUpMs ?? lengthMs / 5)),
    ...(config.nodes === undefined && !isOfRunningNodes(config.environment) && { nodes }),
    seed: config.seed ?? seed,
  };
}
