// Converts a simulated run of the built-in register to a trial of the fuzzer, so that it can be shrunk.

import { defaultOpsPerKey } from '../../../workloads/registry.ts';
import { UsageError } from '../../core/errors.ts';
import { givenSettings } from '../../plan/config/test-config.ts';
import { readSimulatedTest } from '../../plan/config/test-of-run.ts';
import { planTest } from '../../plan/plan-test.ts';
import { readSavedRun } from '../../run-directory/read-run.ts';
import type { SavedTrial } from './corpus.ts';
import { runTrial } from './register/trial/run-trial.ts';
import type { Trial } from './register/trial/trial.ts';

/** The settings that a trial can express, and those that do not change the operations and faults before a violation. */
const trialSettings: readonly string[] = [
  'environment',
  'system',
  'mutant',
  'nodes',
  'seed',
  'nemesis',
  'nemesisIntervalMs',
  'timeLimitMs',
  'rate',
  'concurrency',
  'values',
  'opsPerKey',
  'opTimeoutMs',
  'startTimeoutMs',
  'recoveryTimeoutMs',
  'finalTimeoutMs',
  'checkTimeoutMs',
  'checkMemoryMiB',
  'failFast',
  'atMost',
  'allow',
  'out',
  'verbose',
];

/**
 * Converts the run to a trial with its finding. Throws UsageError if a repetition finds nothing, or if no trial can express
 * the run.
 */
export async function trialOfRun(directory: string): Promise<SavedTrial> {
  const bad = (what: string): UsageError => new UsageError(`${directory}: ${what}`);
  const { config } = await readSimulatedTest(directory);
  const { versions } = await readSavedRun(directory);
  if (config.workload !== 'register') throw bad('only runs of the register workload can be shrunk');
  const { system } = config;
  const readsByLease = system === 'register-lease';
  if (system !== undefined && system !== 'register' && !readsByLease)
    throw bad(`uses the system ${system}, which fuzz trials do not support`);
  const unsupported = givenSettings(config).find(
    ({ name, value }) => value !== false && !trialSettings.includes(name),
  );
  if (unsupported !== undefined)
    throw bad(
      `uses --${unsupported.setting.flag}, which fuzz trials do not support, so it can be replayed but not shrunk`,
    );
  const { summary, nemesisIntervalMs, faults } = planTest(config);
  const trial: Trial = {
    seed: summary.seed,
    nodes: summary.nodes.length,
    concurrency: summary.concurrency,
    rate: summary.rate,
    timeLimitMs: summary.timeLimitMs,
    nemesis: faults,
    nemesisIntervalMs,
    values: config.values ?? 'unique',
    opsPerKey: config.opsPerKey ?? defaultOpsPerKey,
    opTimeoutMs: summary.opTimeoutMs,
    world: 'calm',
    ...(readsByLease ? { leases: 'all' as const } : {}),
    ...(summary.mutant === undefined ? {} : { mutant: summary.mutant }),
  };
  const { findings, digest } = await runTrial(trial);
  const [finding] = findings;
  if (finding === undefined) throw bad('rerunning it finds nothing, so there is nothing to shrink');
  return { trial, finding, digest, version: versions['faultline'] ?? 'unknown' };
}
