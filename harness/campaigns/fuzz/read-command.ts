// Reads the command that made a simulated run from its folder, so that the run can be repeated or shrunk.

import { defaultOpsPerKey } from '../../../workloads/registry.ts';
import { traitsOf } from '../../core/environment-traits.ts';
import { UsageError } from '../../core/errors.ts';
import { planTest } from '../../plan/plan-test.ts';
import { readWords } from '../../plan/read-words.ts';
import { configFromFlags } from '../../plan/settings/config-flags.ts';
import { givenSettings } from '../../plan/test-config.ts';
import { type TestArguments, testSyntax } from '../../plan/test-options.ts';
import { readSavedPlan, readSavedRun } from '../../run/run-folder/read-run.ts';
import type { SavedTrial } from './corpus.ts';
import { runTrial } from './trial/run-trial.ts';
import type { Trial } from './trial/trial.ts';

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

/** Arguments after the program's name. Throws UsageError for a run that cannot be repeated. */
export async function commandOf(folder: string): Promise<readonly string[]> {
  const { environment, command, seed } = await readSavedPlan(folder);
  const bad = (what: string): UsageError => new UsageError(`${folder}: ${what}`);
  if (!traitsOf(environment).isDeterministic) {
    throw bad(
      `a run with --env ${environment}, of which no two are the same; only --env sim can be repeated`,
    );
  }
  const [, ...words] = wordsOf(command);
  // Runs started through the API by earlier versions have a command without a workload.
  if (command === '' || /^faultline test --seed \d+$/.test(command)) {
    throw bad(`made by a program that uses Faultline; start that program again with the seed ${seed}`);
  }
  if (words[0] !== 'test') {
    throw bad('made from a trial of the fuzzer; give that trial, a file of the corpus');
  }
  return words;
}

/** Splits a command as the shell does: at blanks, with single quotes and backslashes. */
export function wordsOf(command: string): readonly string[] {
  return [...command.matchAll(/(?:'[^']*'|\\.|[^\s'\\])+/g)].map(([word]) =>
    word.replaceAll(/'([^']*)'|\\(.)/g, (_, quoted?: string, escaped?: string) => quoted ?? escaped ?? ''),
  );
}

/** Parses the arguments of `faultline test`. Throws UsageError. */
export async function parseTestArguments(words: readonly string[]): Promise<TestArguments> {
  const [command, ...others] = words;
  if (command !== 'test') throw new UsageError(`its command is not understood: ${words.join(' ')}`);
  try {
    return readWords(testSyntax, others);
  } catch (error) {
    throw new UsageError(`its command is not understood any more: ${(error as Error).message}`, {
      cause: error,
    });
  }
}

/**
 * Converts the run to a trial with its finding. Throws UsageError if a repetition finds nothing, or if no trial can express
 * the run.
 */
export async function trialOfRun(folder: string): Promise<SavedTrial> {
  const bad = (what: string): UsageError => new UsageError(`${folder}: ${what}`);
  const words = await commandOf(folder);
  const { versions } = await readSavedRun(folder);
  const args = await parseTestArguments(words);
  const config = configFromFlags(args);
  const { summary, nemesisIntervalMs, faults } = planTest(config, words);
  if (summary.workload !== 'register') throw bad('only runs of the workload register can be shrunk');
  const { system } = config;
  const readsByLease = args.system === 'register-lease';
  if (system !== undefined && system !== 'register' && !readsByLease)
    throw bad(`of system ${args.system}, which no trial has`);
  const unsupported = givenSettings(config).find(({ name }) => !trialSettings.includes(name));
  if (unsupported !== undefined)
    throw bad(
      `made with --${unsupported.setting.flag}, which no trial has: it can be replayed and not shrunk`,
    );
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
  if (finding === undefined)
    throw bad('nothing is found when it is done again, so there is nothing to shrink');
  return { trial, finding, digest, version: versions['faultline'] ?? 'unknown' };
}
