// Settings without effect in their combination. Scripts give the same settings to different runs, so a note names
// them; only a combination that can never lead to a verdict is refused.

import { allWorkloads, smallestSize } from '../../workloads/registry.ts';
import { UsageError } from '../core/errors.ts';
import { durationText } from './duration.ts';
import type { TestConfig } from './plan-test.ts';
import { isOfRunningNodes, type RunningCluster, runningEnvironments } from './running-cluster.ts';
import { flagOf } from './test-config.ts';
import { usualNemesis } from './usual-nemesis.ts';

/** Throws UsageError for a warm-up that leaves no time for the faults. */
export function refuseEndlessWarmUp(config: TestConfig): void {
  const { warmUpMs, timeLimitMs } = config;
  if (isFaultless(config) || warmUpMs === undefined || timeLimitMs === undefined) return;
  if (warmUpMs < timeLimitMs) return;
  throw new UsageError(
    `--warm-up: ${durationText(warmUpMs)} leaves no time for faults; allowed: less than --time-limit ${durationText(timeLimitMs)}`,
  );
}

/** `reason`: why the setting has no effect; false if it has one. */
type Setting = readonly [flag: string, value: unknown, reason: string | false];

/** One line for each setting without effect. */
export function idleSettings(config: TestConfig): readonly string[] {
  const { environment, workload, bin } = config;
  const outsideDocker = environment !== 'docker' && 'it is for --env docker';
  const isRunning = typeof environment === 'object' || isOfRunningNodes(environment);
  const withoutBin = bin === undefined && 'it is for Maelstrom nodes (--bin)';
  const faultless = isFaultless(config) && 'there are no faults (--nemesis none)';
  const settings: readonly Setting[] = [
    ['engines', config.engines, outsideDocker],
    ['base-image', config.baseImage, !isRunning && outsideDocker],
    ['node-memory', config.nodeMemoryMiB, outsideDocker],
    ['latency', config.latencyMs, withoutBin],
    [
      'topology',
      config.topology,
      withoutBin || (workload !== 'broadcast' && 'it is for the workload broadcast'),
    ],
    ['mutant', config.mutant, bin !== undefined && 'it is for the built-in register'],
    ['groups', config.groups, bin !== undefined && 'it is for the built-in register'],
    ...runningClusterSettings(config),
    ...workloadSettings(config),
    ['wait-for-resume', config.waitForResume || undefined, !hasPauses(config) && 'no fault pauses a node'],
    ['nemesis-interval', config.nemesisIntervalMs, faultless],
    ['warm-up', config.warmUpMs, faultless],
  ];
  return settings.flatMap(([flag, value, why]) =>
    value === undefined || why === false ? [] : [`--${flag} has no effect: ${why}`],
  );
}

function workloadSettings({
  workload,
  values,
  opsPerKey,
  rereadKeys,
  finalTimeoutMs,
  recoveryTimeoutMs,
}: TestConfig): Setting[] {
  const entry = allWorkloads.find(({ name }) => name === workload);
  // A custom workload that is a function or a file receives these settings.
  const isObject = typeof workload === 'object' && 'the workload is an object, which makes its own calls';
  const withoutRegisters =
    isObject || (entry !== undefined && entry.object !== 'register' && 'it is for the workload register');
  const keepsKeys =
    entry !== undefined &&
    entry.defaultOpsPerKey === undefined &&
    `the workload ${entry.name} does not replace its keys`;
  const made = typeof workload === 'object' ? workload : entry?.make(smallestSize);
  const withoutFinalPhase =
    made !== undefined && made.finalGenerator === undefined && `the workload ${made.name} has no final reads`;
  return [
    ['values', values, withoutRegisters],
    ['ops-per-key', opsPerKey, isObject || keepsKeys],
    ['reread-keys', rereadKeys || undefined, withoutRegisters],
    [
      'recovery-timeout',
      recoveryTimeoutMs,
      made !== undefined &&
        made.progressCalls === undefined &&
        `the workload ${made.name} does not check liveness`,
    ],
    ['final-timeout', finalTimeoutMs, withoutFinalPhase],
  ];
}

/** The environments that use each setting. */
const environmentsBySetting: Readonly<Record<keyof RunningCluster, readonly unknown[]>> = {
  label: ['containers', 'kubernetes'],
  namespace: ['kubernetes'],
  context: ['kubernetes'],
  composeFile: ['compose'],
  project: ['compose'],
  service: ['ssh'],
  process: ['ssh'],
  startCommand: ['ssh'],
  stopCommand: ['ssh'],
  sshConfig: ['ssh'],
  clientPort: runningEnvironments,
};

function runningClusterSettings({ environment = 'local', running = {} }: TestConfig): Setting[] {
  const name = typeof environment === 'string' ? environment : environment.name;
  return Object.entries(environmentsBySetting).map(([setting, names]) => [
    flagOf(setting),
    running[setting as keyof RunningCluster],
    !names.includes(name) && `it is for --env ${names.join(', ')}`,
  ]);
}

function hasPauses(config: TestConfig): boolean {
  return (config.nemesis ?? usualNemesis(config)).some((names) => /(?:^|,)\s*(?:pause|all)\b/.test(names));
}

function isFaultless(config: TestConfig): boolean {
  return (config.nemesis ?? usualNemesis(config)).every((name) => name === 'none');
}
