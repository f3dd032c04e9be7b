// Resolves the argument of a command that works on an existing run: a path, a name from `faultline runs`, or nothing for the newest result.

import { existsSync } from 'node:fs';
import { join, resolve, sep } from 'node:path';
import { safeLine } from '../../../reports/text/safe-text.ts';
import { isSeriesDirectory, latestResult, seriesResult } from '../../campaigns/gate/gate-results.ts';
import { UsageError } from '../../core/errors.ts';
import { type RunChoice, resultsDirectory } from './results-directory.ts';

/** The run directory. A gate or a campaign stands for its first failing run. Throws UsageError. */
export async function chosenRun(choice: RunChoice): Promise<string> {
  const directory = await chosenResult(choice);
  if (!isSeriesDirectory(directory)) return directory;
  const { kind, verdict, run } = await seriesResult(directory);
  const sentence = safeLine(verdict.sentence);
  if (run === undefined)
    throw new UsageError(
      `${directory}: no single run explains this ${kind} (${sentence}); see "faultline open ${directory}"`,
    );
  const label = kind === 'gate' ? 'Gate:' : 'Campaign:';
  process.stderr.write(`${label} ${sentence}\n${'Run:'.padEnd(label.length)} ${safeLine(run)}\n`);
  return run;
}

/** The directory whose report should be shown. If the newest result is a failed gate, that is its first failing run. Throws UsageError. */
export async function chosenReport(choice: RunChoice): Promise<string> {
  const directory = await chosenResult(choice);
  if (choice.run !== undefined || !isSeriesDirectory(directory)) return directory;
  const { kind, verdict, run = directory } = await seriesResult(directory);
  return kind === 'campaign' || verdict.conclusion === 'valid' ? directory : run;
}

/** The directory of a run, a gate or a campaign, or the path of a file. Throws UsageError. */
export async function chosenResult({ run, out }: RunChoice): Promise<string> {
  const root = resultsDirectory({ run, out });
  if (run === undefined) return latestResult(root);
  if (run === '')
    throw new UsageError('run: the name is empty; allowed: a run directory, or nothing for the latest');
  const listed = join(root, run);
  if (out === undefined) return !existsSync(run) && existsSync(listed) ? listed : run;
  if (existsSync(listed)) return listed;
  if (resolve(run).startsWith(resolve(out) + sep)) return run;
  throw new UsageError(`--out: ${run} is not in ${out}; omit --out to name a run by its path`);
}
