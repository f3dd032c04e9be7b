// Resolves the argument of a command that works on an existing run: a path, a name from `faultline runs`, or nothing for the newest result.

import { existsSync } from 'node:fs';
import { join, resolve, sep } from 'node:path';
import { safeLine } from '../../../reports/text/safe-text.ts';
import { gateResult, isGateDirectory, latestResult } from '../../campaigns/gate/gate-results.ts';
import { UsageError } from '../../core/errors.ts';
import { defaults } from '../../plan/flags/test-options.ts';

interface Choice {
  readonly run?: string | undefined;
  readonly out?: string | undefined;
}

/** The run directory. A gate stands for its first failing run. Throws UsageError. */
export async function chosenRun(choice: Choice): Promise<string> {
  const directory = await chosenResult(choice);
  if (!isGateDirectory(directory)) return directory;
  const { verdict, run } = await gateResult(directory);
  const sentence = safeLine(verdict.sentence);
  if (run === undefined)
    throw new UsageError(
      `${directory}: no single run explains this gate (${sentence}); see "faultline open ${directory}"`,
    );
  process.stderr.write(`Gate: ${sentence}\nRun:  ${safeLine(run)}\n`);
  return run;
}

/** The directory whose report should be shown. If the newest result is a failed gate, that is its first failing run. Throws UsageError. */
export async function chosenReport(choice: Choice): Promise<string> {
  const directory = await chosenResult(choice);
  if (choice.run !== undefined || !isGateDirectory(directory)) return directory;
  const { verdict, run = directory } = await gateResult(directory);
  return verdict.conclusion === 'valid' ? directory : run;
}

async function chosenResult({ run, out }: Choice): Promise<string> {
  const root = out ?? defaults.out;
  if (run === undefined) return latestResult(root);
  if (run === '')
    throw new UsageError('run: the name is empty; allowed: a run directory, or nothing for the latest');
  const listed = join(root, run);
  if (out === undefined) return !existsSync(run) && existsSync(listed) ? listed : run;
  if (existsSync(listed)) return listed;
  if (resolve(run).startsWith(resolve(out) + sep)) return run;
  throw new UsageError(`--out: ${run} is not in ${out}; omit --out to name a run by its path`);
}
