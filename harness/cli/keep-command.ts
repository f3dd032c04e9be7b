// `faultline keep RUN --name NAME`: saves a violation as a small file in the user's repository, which the gate reruns as a
// regression test.

import { existsSync, rmSync } from 'node:fs';
import { mkdir, readFile, writeFile } from 'node:fs/promises';
import { dirname, join, relative } from 'node:path';
import { plural } from '../../checkers/plural.ts';
import { testsOfFinding } from '../campaigns/gate/findings/finding-tests.ts';
import {
  findingPath,
  findingsDirectory,
  type NamedFinding,
} from '../campaigns/gate/findings/findings-directory.ts';
import { configFromHere } from '../campaigns/gate/system-from-here.ts';
import { trustedConfig } from '../campaigns/replay/trusted-config.ts';
import { TestRunner } from '../campaigns/runner/test-runner.ts';
import { faultsOfViolation, findingOfRun } from '../campaigns/why/finding-of-run.ts';
import { readCheckedRun } from '../campaigns/why/read-checked-run.ts';
import { isSameKind } from '../campaigns/why/same-kind.ts';
import { causeFile } from '../campaigns/why/save-cause.ts';
import { defined } from '../core/defined.ts';
import { UsageError } from '../core/errors.ts';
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
import { exitCodes } from '../run/exit-codes.ts';
import { createSeriesDirectory } from '../run/run-directory/series-directory.ts';
import { onInterrupt } from '../terminal/interrupt.ts';
import { print } from '../terminal/runnable-commands.ts';
import { StatusLine } from '../terminal/status-line.ts';
import { chosenRun } from './arguments/chosen-run.ts';
import type { KeepArguments } from './arguments/run-arguments.ts';

export async function keepCommand(args: KeepArguments): Promise<number> {
  const tries = integerInRange('tries', args.tries, 1, 1000);
  const directory = findingsDirectory(process.cwd());
  const path = findingPath(directory, args.name);
  const shownPath = relative(process.cwd(), path);
  if (existsSync(path))
    throw new UsageError(`--name: ${shownPath} already exists; choose another name, or remove the file`);
  const run = await chosenRun(args);
  const found = await findingIn(run, args.system);
  const test = toCommand(configFromHere(configOfFinding(found), '.', dirname(directory)));
  const finding = { ...found, tries, test };
  await mkdir(directory, { recursive: true });
  await writeFile(path, findingText(finding));
  let failedAt: number | undefined;
  try {
    failedAt = await firstFailure({ name: args.name, path, finding }, args.out ?? defaults.out);
  } finally {
    if (failedAt === undefined) rmSync(path, { force: true });
  }
  if (failedAt === undefined) {
    print(
      `Not kept: the violation was not reproduced in ${plural(tries, 'try', 'tries')}, so a regression test would not catch it. Minimize it first with "faultline why", or raise --tries.`,
    );
    return exitCodes.unknown;
  }
  print(
    `Kept as ${shownPath}: reproduced on try ${failedAt} of ${tries}.\n"faultline gate" runs it first, and is invalid as long as it reproduces.`,
  );
  if (!existsSync(join(run, causeFile)))
    print('This run was not minimized. For a smaller test, keep the run that "faultline why" prints.');
  return exitCodes.valid;
}

/** The minimized finding from "faultline why" if there is one, or else the run's own. */
async function findingIn(run: string, system: string | undefined): Promise<KeptFinding> {
  const checked = await readCheckedRun(run);
  if (checked.verdict.conclusion !== 'violation') throw new UsageError(`${run}: has no violation to keep`);
  const config = withoutSchedule(await trustedConfig(run, testOfRun(run, checked.plan), system));
  if (isOfRunningNodes(config.environment))
    throw new UsageError(
      `${run}: ran against an existing cluster, and a gate must not inject faults there unattended; reproduce it with --env local, docker or sim to keep it`,
    );
  const file = join(run, causeFile);
  if (!existsSync(file)) return findingOfRun(checked, faultsOfViolation(checked), config);
  const cause = parseFinding(await readFile(file, 'utf8'), file);
  // Only the run's config was checked for foreign code. The cause's test differs from it in the load, which `why` may have reduced.
  const { concurrency, rate } = configOfFinding(cause);
  const test = { ...without(config, 'concurrency', 'rate'), ...defined({ concurrency, rate }) };
  return { ...cause, test: toCommand(test) };
}

/** The 1-based number of the first try that reproduces the violation. */
async function firstFailure(kept: NamedFinding, out: string): Promise<number | undefined> {
  const tests = await testsOfFinding(kept);
  const directory = await createSeriesDirectory(out, 'keep', new Date());
  const status = new StatusLine();
  const { signal, release } = onInterrupt(
    status.print,
    () => rmSync(kept.path, { force: true }),
    'canceling the current run; nothing is kept',
  );
  await using runner = new TestRunner();
  try {
    for (const [i, testCase] of tests.entries()) {
      const attempt = await runner.run(testCase, directory, signal);
      if (signal.aborted) return undefined;
      if (isSameKind(attempt, kept.finding.kinds)) return i + 1;
      status.show(`try ${i + 1} of ${tests.length}: ${attempt.sentence}`);
    }
    return undefined;
  } finally {
    status.clear();
    release();
  }
}
