// `faultline keep`: saves a violation as a small file in the user's repository, which the gate reruns as a
// regression test.

import { existsSync, rmSync } from 'node:fs';
import { mkdir, realpath, writeFile } from 'node:fs/promises';
import { basename, dirname, join, relative } from 'node:path';
import { plural } from '../../checkers/plural.ts';
import { durationText } from '../../checkers/time-text.ts';
import { safeLine } from '../../reports/text/safe-text.ts';
import { readTrial, type SavedTrial, trialFileOf, writeTrial } from '../campaigns/fuzz/corpus.ts';
import { runTrial } from '../campaigns/fuzz/register/trial/run-trial.ts';
import { faultsIn } from '../campaigns/fuzz/register/trial/saved-faults.ts';
import { testsOfFinding } from '../campaigns/gate/findings/finding-tests.ts';
import { findingPath, findingsDirectory } from '../campaigns/gate/findings/findings-directory.ts';
import { measureFinding } from '../campaigns/gate/findings/measure-finding.ts';
import { maxTries, passChanceText, type Reproduction, triesFor } from '../campaigns/gate/findings/tries.ts';
import { configFromHere } from '../campaigns/gate/system-from-here.ts';
import { reproducesKinds, signatureOf } from '../campaigns/runner/attempt.ts';
import { today } from '../campaigns/runner/expected-violations.ts';
import { findingName } from '../campaigns/runner/finding-name.ts';
import { focused, mainViolation } from '../campaigns/runner/main-violation.ts';
import { readCheckedRun } from '../campaigns/runner/read-checked-run.ts';
import { faultsOfViolation, findingOfRun } from '../campaigns/why/finding-of-run.ts';
import { trustedConfig } from '../campaigns/why/replay/trusted-config.ts';
import { causeFile } from '../campaigns/why/save-cause.ts';
import { defined } from '../core/defined.ts';
import { UsageError } from '../core/errors.ts';
import { exitCodeOf, exitCodes } from '../core/exit-codes.ts';
import { nanosPerSecond } from '../core/time/clock.ts';
import { readJsonc } from '../plan/config/read-jsonc.ts';
import { without, withoutSchedule } from '../plan/config/saved-config.ts';
import { testOfRun } from '../plan/config/test-of-run.ts';
import {
  configOfFinding,
  findingText,
  type KeptFinding,
  parseFinding,
} from '../plan/faults/saved-finding.ts';
import { toCommand } from '../plan/flags/config-command.ts';
import { integerInRange } from '../plan/flags/flag-values.ts';
import { defaults } from '../plan/flags/test-options.ts';
import { isOfRunningNodes } from '../plan/running-cluster.ts';
import { minimizedFile, readMinimized } from '../run-directory/explanation.ts';
import { createSeriesDirectory } from '../run-directory/series-directory.ts';
import { onInterrupt } from '../terminal/interrupt.ts';
import { printProse } from '../terminal/runnable-commands.ts';
import { StatusLine } from '../terminal/status-line.ts';
import { chosenRun } from './arguments/chosen-run.ts';
import { enterProject } from './arguments/results-directory.ts';
import type { KeepArguments } from './arguments/run-arguments.ts';
import { requireSimulatorFor } from './container/simulate-somewhere.ts';

/** The most runs that measure how often a finding reproduces, unless `--tries` is given. */
const maxMeasuredRuns = 100;

export async function keepCommand(given: KeepArguments): Promise<number> {
  const args = enterProject(given);
  const tries = args.tries === undefined ? undefined : integerInRange('tries', args.tries, 1, maxTries);
  const directory = findingsDirectory(process.cwd());
  const run = await smallestRun(await chosenRun(args), args);
  const name = args.name ?? (await defaultName(run, args));
  const path = findingPath(directory, name);
  const shownPath = relative(process.cwd(), path);
  if (existsSync(path))
    throw new UsageError(`--name: ${shownPath} already exists; choose another name, or remove the file`);
  const trial = trialFileOf(run);
  if (trial !== undefined && tries !== undefined)
    throw new UsageError(
      '--tries: a trial of the built-in register replays exactly, so the gate runs it once',
    );
  if (trial !== undefined && args.signature !== undefined)
    throw new UsageError('--signature: a trial of the built-in register is kept whole; remove --signature');
  const finding =
    trial === undefined ? await findingToMeasure(run, directory, args, tries) : await trialIn(trial);
  await mkdir(directory, { recursive: true });
  using status = new StatusLine();
  const remove = (): void => rmSync(path, { force: true });
  using interruption = onInterrupt(status.print, remove, 'canceling the current run; nothing is kept');
  let isKept = false;
  let totalMs = 0;
  try {
    await ('trial' in finding ? writeTrial(path, finding) : writeFile(path, findingText(finding)));
    // The run's own seed is known to fail, so counting it would overstate the rate.
    const fresh = 'trial' in finding ? finding : { ...finding, seed: finding.seed + 1 };
    const { problem, ...reproduced } = await measureFinding(
      await testsOfFinding({ name, path, finding: fresh }),
      {
        directory: await createSeriesDirectory(args.out ?? defaults.out, 'keep', new Date()),
        signal: interruption.signal,
        isFailure: (attempt) =>
          'trial' in finding ? attempt.conclusion === 'violation' : reproducesKinds(attempt, finding.kinds),
        onRun(soFar, { ms }) {
          totalMs += ms;
          status.show(`measuring how often the bug shows: ${countText(soFar)}`);
        },
      },
    );
    status.clear();
    if (interruption.signal.aborted) {
      printProse(`Not kept: interrupted after it had ${countText(reproduced)}.`);
      return exitCodeOf('interrupted', interruption.by());
    }
    if (problem !== undefined) {
      printProse(`Not kept: the test could not run: ${safeLine(problem)}`);
      return exitCodes.harnessFailure;
    }
    if (reproduced.failures === 0) {
      printProse(
        `Not kept: the violation was not reproduced in ${plural(reproduced.runs, 'run')}, so a regression test would not catch it. Minimize it first with "faultline why", or raise --tries.`,
      );
      return exitCodes.unknown;
    }
    printProse(`Kept as ${shownPath}: ${countText(reproduced)}.`);
    if ('trial' in finding)
      printProse('"faultline gate" replays it first, and is invalid as long as it reproduces.');
    else
      await saveMeasured(
        path,
        { ...finding, tries: tries ?? triesFor(reproduced), reproduced },
        run,
        totalMs / reproduced.runs,
      );
    isKept = true;
    return exitCodes.valid;
  } finally {
    if (!isKept) remove();
  }
}

/** The run that "faultline why" made of this one, if it is still there and shows the wanted violation. */
async function smallestRun(run: string, { signature }: KeepArguments): Promise<string> {
  if (trialFileOf(run) !== undefined || !existsSync(join(run, minimizedFile))) return run;
  const minimized = await readMinimized(run, () => {});
  if (minimized === undefined || (signature !== undefined && signature !== minimized.explanation.signature))
    return run;
  const smaller = relative(process.cwd(), join(await realpath(run), minimized.path));
  if (!existsSync(join(smaller, causeFile))) return run;
  process.stderr.write(`Minimized run: ${safeLine(smaller)}\n`);
  return smaller;
}

async function defaultName(run: string, { signature }: KeepArguments): Promise<string> {
  // A trial's file has no signature.
  if (trialFileOf(run) === run) return findingName(basename(run, '.json'));
  const violation = mainViolation(focused(await readCheckedRun(run), signature));
  return findingName(violation === undefined ? '' : signatureOf(violation));
}

function countText({ failures, runs }: Reproduction): string {
  return `reproduced in ${failures} of ${plural(runs, 'run')}`;
}

async function saveMeasured(
  path: string,
  finding: KeptFinding & { reproduced: Reproduction },
  run: string,
  msPerRun: number,
): Promise<void> {
  await writeFile(path, findingText(finding));
  const cost = durationText(Math.ceil((finding.tries * msPerRun) / 1_000) * nanosPerSecond);
  const text = `"faultline gate" runs it first; ${passChanceText(finding.reproduced, finding.tries)}. Once it is fixed, these runs take about ${cost}; a smaller "tries" in the file shortens that.`;
  printProse(text);
  if (!existsSync(join(run, causeFile)))
    printProse('This run was not minimized. For a smaller test, run "faultline why" before you keep it.');
}

/** The minimized trial from "faultline why" if there is one. */
async function trialIn(file: string): Promise<SavedTrial> {
  const minimized = file.replace(/\.json$/, '.shrunk.json');
  const saved = { ...(await readTrial(existsSync(minimized) ? minimized : file)), failedOn: today() };
  if (saved.scenario !== undefined || saved.faults !== undefined) return saved;
  return { ...saved, faults: faultsIn((await runTrial(saved.trial)).run.history) };
}

/** Its paths are relative to the parent of `directory`. */
async function findingToMeasure(
  run: string,
  directory: string,
  args: KeepArguments,
  tries = maxMeasuredRuns,
): Promise<KeptFinding> {
  const found = await findingIn(run, args);
  return {
    ...found,
    tries,
    test: toCommand(configFromHere(configOfFinding(found), '.', dirname(directory))),
  };
}

/** The minimized finding from "faultline why" if there is one, or else the run's own. */
async function findingIn(run: string, { system, signature }: KeepArguments): Promise<KeptFinding> {
  const checked = await readCheckedRun(run);
  if (checked.verdict.conclusion !== 'violation') throw new UsageError(`${run}: has no violation to keep`);
  const config = withoutSchedule(await trustedConfig(run, testOfRun(run, checked.plan), system));
  await requireSimulatorFor(config);
  if (isOfRunningNodes(config.environment))
    throw new UsageError(
      `${run}: ran against an existing cluster, and a gate must not inject faults there unattended; reproduce it with --env local, docker or sim to keep it`,
    );
  const file = join(run, causeFile);
  const chosen = focused(checked, signature);
  const isMinimized =
    existsSync(file) && (signature === undefined || signature === checked.watched?.explanation?.signature);
  if (!isMinimized) return findingOfRun(chosen, faultsOfViolation(chosen), config);
  const cause = parseFinding(await readJsonc(file), file);
  // Only the run's config was checked for foreign code. The cause's test differs from it in the load and the warm-up, which `why` chose.
  const { concurrency, rate, warmUpMs } = configOfFinding(cause);
  const test = { ...without(config, 'concurrency', 'rate'), ...defined({ concurrency, rate, warmUpMs }) };
  return { ...cause, test: toCommand(test) };
}
