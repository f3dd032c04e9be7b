// Reads the finding that `keep` saves from an invalid run, or from the minimized run that `why` made of it.

import { existsSync } from 'node:fs';
import { realpath } from 'node:fs/promises';
import { basename, join, relative } from 'node:path';
import { defined } from '../../core/defined.ts';
import { UsageError } from '../../core/errors.ts';
import { readJsonc } from '../../plan/config/read-jsonc.ts';
import { type SavedConfig, without } from '../../plan/config/saved-config.ts';
import { testOfRun } from '../../plan/config/test-of-run.ts';
import { configOfFinding, type KeptFinding, parseFinding } from '../../plan/faults/saved-finding.ts';
import { toCommand } from '../../plan/flags/config-command.ts';
import { isOfRunningNodes } from '../../plan/running-cluster.ts';
import { minimizedFile, readMinimized } from '../../run-directory/explanation.ts';
import { readTrial, type SavedTrial, trialFileOf } from '../fuzz/corpus.ts';
import { runTrial } from '../fuzz/register/trial/run-trial.ts';
import { faultsIn } from '../fuzz/register/trial/saved-faults.ts';
import { configFromHere } from '../gate/system-from-here.ts';
import { signatureOf } from '../runner/attempt.ts';
import { today } from '../runner/expected-violations.ts';
import { findingName } from '../runner/finding-name.ts';
import { type FocusedRun, focused, mainViolation } from '../runner/main-violation.ts';
import { readCheckedRun } from '../runner/read-checked-run.ts';
import { faultsOfViolation, findingOfRun } from '../why/finding-of-run.ts';
import { trustedConfig } from '../why/replay/trusted-config.ts';
import { forOtherSeeds } from '../why/rerun-config.ts';
import { causeFile } from '../why/save-cause.ts';

export interface KeepChoice {
  readonly system?: string | undefined;
  readonly signature?: string | undefined;
}

export interface FindingToKeep {
  readonly run: FocusedRun;
  /** The run's test without its faults and seed. Its paths are relative to the working directory. */
  readonly config: SavedConfig;
  /** With the faults at their recorded times. Its paths are relative to `project`. */
  readonly finding: KeptFinding;
  readonly project: string;
}

/** The run that `why` made of this one, if it is still there and shows the wanted violation. */
export async function findMinimizedRun(run: string, { signature }: KeepChoice): Promise<string | undefined> {
  if (trialFileOf(run) !== undefined || !existsSync(join(run, minimizedFile))) return undefined;
  const minimized = await readMinimized(run, () => {});
  if (minimized === undefined || (signature !== undefined && signature !== minimized.explanation.signature))
    return undefined;
  const smaller = relative(process.cwd(), join(await realpath(run), minimized.path));
  return isMinimized(smaller) ? smaller : undefined;
}

export function isMinimized(run: string): boolean {
  return existsSync(join(run, causeFile));
}

export async function defaultName(run: string, { signature }: KeepChoice): Promise<string> {
  // A trial's file has no signature.
  if (trialFileOf(run) === run) return findingName(basename(run, '.json'));
  const violation = mainViolation(focused(await readCheckedRun(run), signature));
  return findingName(violation === undefined ? '' : signatureOf(violation));
}

/** The minimized trial from `why` if there is one. */
export async function readTrialToKeep(file: string): Promise<SavedTrial> {
  const minimized = file.replace(/\.json$/, '.shrunk.json');
  const saved = { ...(await readTrial(existsSync(minimized) ? minimized : file)), failedOn: today() };
  if (saved.scenario !== undefined || saved.faults !== undefined) return saved;
  return { ...saved, faults: faultsIn((await runTrial(saved.trial)).run.history) };
}

/** Throws UsageError. */
export async function readFindingToKeep(
  directory: string,
  project: string,
  { system, signature }: KeepChoice,
): Promise<FindingToKeep> {
  const checked = await readCheckedRun(directory);
  if (checked.verdict.conclusion !== 'violation')
    throw new UsageError(`${directory}: has no violation to keep`);
  const trusted = await trustedConfig(directory, testOfRun(directory, checked.plan), system);
  const config = forOtherSeeds(trusted, checked);
  if (isOfRunningNodes(config.environment))
    throw new UsageError(
      `${directory}: ran against an existing cluster, and a gate must not inject faults there unattended; reproduce it with --env local, docker or sim to keep it`,
    );
  const run = focused(checked, signature);
  const hasCause =
    isMinimized(directory) &&
    (signature === undefined || signature === checked.watched?.explanation?.signature);
  const found = hasCause
    ? await readCause(join(directory, causeFile), config)
    : findingOfRun(run, faultsOfViolation(run), config);
  const test = toCommand(configFromHere(configOfFinding(found), '.', project));
  return { run, config, project, finding: { ...found, test } };
}

async function readCause(file: string, config: SavedConfig): Promise<KeptFinding> {
  const cause = parseFinding(await readJsonc(file), file);
  // Only the run's config was checked for foreign code. The cause's test differs from it in the load and the warm-up, which `why` chose.
  const { concurrency, rate, warmUpMs } = configOfFinding(cause);
  const test = { ...without(config, 'concurrency', 'rate'), ...defined({ concurrency, rate, warmUpMs }) };
  return { ...cause, test: toCommand(test) };
}
