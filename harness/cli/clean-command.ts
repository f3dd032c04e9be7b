// `faultline clean`: cleans up after crashed runs and says what was removed.

import { existsSync } from 'node:fs';
import { sweep, undoers } from '../../docker/clean-up-engines.ts';
import { type CleanReport, clean } from '../core/clean-up/clean-up.ts';
import type { EnvironmentProvider } from '../core/environment.ts';
import { exitCodes } from '../core/exit-codes.ts';
import { hostUndoers } from '../environments/attach/hosts/undo-host.ts';
import { podUndoers } from '../environments/attach/kubernetes/undo-pod.ts';

/** By kind of undo. */
export const allUndoers = { ...undoers, ...hostUndoers, ...podUndoers };

interface CleanOptions {
  /** The results directory. */
  readonly out: string;
  /** Includes clusters that were kept running with --keep. */
  readonly kept: boolean;
  readonly images: boolean;
  /** Only says what would be removed. */
  readonly dryRun?: boolean;
  /** Prints nothing if there is nothing to clean. */
  readonly isQuiet?: boolean;
}

export async function cleanCommand(options: CleanOptions): Promise<number> {
  const { out: directory, kept, images, dryRun = false, isQuiet = false } = options;
  const report = existsSync(directory) ? await clean(directory, allUndoers, { dryRun }) : { runs: [] };
  const swept = await sweep({ kept, images, dryRun });
  const lines = [
    ...cleanedLines(report, dryRun),
    ...swept.removed.map((what) => `${dryRun ? 'would remove' : 'removed'} ${what}`),
    ...swept.left.map(({ what, why }) => `could not remove ${what}: ${why}`),
  ];
  const live = report.runs.filter((run) => run.state === 'live').length;
  if (live > 0)
    lines.push(
      `${live} run${live === 1 ? ' is' : 's are'} still in progress and ${live === 1 ? 'was' : 'were'} skipped.`,
    );
  if (lines.length === 0 && !isQuiet) {
    const where = existsSync(directory) ? '' : `: ${directory} does not exist`;
    lines.push(`Nothing to clean${where}.`);
  }
  for (const line of lines) process.stdout.write(`${line}\n`);
  const isDirty = swept.left.length > 0 || report.runs.some((run) => run.state === 'dirty');
  return isDirty ? exitCodes.harnessFailure : exitCodes.valid;
}

/** A line for each thing that was or could not be removed, and one for all skipped directories. */
export function cleanedLines({ runs }: CleanReport, dryRun = false): string[] {
  const skipped = runs.filter(({ state }) => state === 'skipped');
  const [first] = skipped;
  const others = skipped.length > 1 ? ` and ${skipped.length - 1} more` : '';
  return [
    ...runs.flatMap((run) => [
      ...run.removed.map((what) => `${dryRun ? 'would remove' : 'removed'} ${what} (${run.directory})`),
      ...run.left.map(({ what, why }) => `could not remove ${what}: ${why} (${run.directory})`),
    ]),
    ...(first === undefined
      ? []
      : [`skipped ${first.directory}${others}: not accessible to this user (${first.why})`]),
  ];
}

/** Cleans up after earlier runs that crashed. */
export async function cleanUp(
  directory: string,
  { name, attached }: Pick<EnvironmentProvider, 'name' | 'attached'>,
): Promise<void> {
  const lines = existsSync(directory) ? cleanedLines(await clean(directory, allUndoers)) : [];
  const swept =
    name === 'docker' || attached !== undefined ? await sweep({ kept: false, images: false }) : undefined;
  for (const what of swept?.removed ?? []) lines.push(`removed ${what}`);
  for (const line of lines) process.stderr.write(`${line}\n`);
}
