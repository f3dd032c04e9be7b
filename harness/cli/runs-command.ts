// `faultline runs`: lists the runs, gates and campaigns in the results directory, newest first.

import { safeLine, shortened } from '../../reports/text/safe-text.ts';
import { textTable } from '../../reports/text/text-table.ts';
import { wrappedText } from '../../reports/text/wrap-text.ts';
import { listResults } from '../campaigns/gate/gate-results.ts';
import { UsageError } from '../core/errors.ts';
import type { RunListing } from '../run-directory/list-runs.ts';
import { locationOf } from '../run-directory/result-location.ts';
import { print, printJson, runnable } from '../terminal/runnable-commands.ts';
import { outputWidth } from '../terminal/terminal.ts';
import { listedDirectory } from './arguments/results-directory.ts';
import type { RunsArguments } from './arguments/run-arguments.ts';

export async function runsCommand(args: RunsArguments): Promise<number> {
  const { verdict, limit, json } = args;
  const out = listedDirectory(args.out);
  if (!Number.isInteger(limit) || limit < 0) {
    const given = Number.isNaN(limit) ? 'not a number' : limit;
    throw new UsageError(`--limit: ${given}; must be a non-negative integer (0 lists all)`);
  }
  const all = await listResults(out);
  const wanted = verdict === 'invalid' ? 'violation' : verdict;
  const chosen = wanted === undefined ? all : all.filter(({ conclusion }) => conclusion === wanted);
  const shown = limit === 0 ? chosen : chosen.slice(0, limit);
  const located = shown.map((run) => ({ ...run, ...locationOf(run.path) }));
  if (json) printJson(`${JSON.stringify(located, undefined, 2)}\n`);
  else if (all.length === 0)
    print(
      wrappedText(
        `There are no runs in ${out} yet; start one with: ${runnable('faultline test register')}`,
        outputWidth(),
      ),
    );
  else process.stdout.write(`${lines(shown, chosen.length, out).join('\n')}\n`);
  const { id, cause } = shown.find((run) => run.cause !== undefined) ?? {};
  // Not a row of the table, which scripts may read.
  if (cause !== undefined && !json)
    process.stderr.write(
      `\n${wrappedText(safeLine(`Latest cause, in ${id}: ${shortened(cause, 400)}`), outputWidth())}\n`,
    );
  return 0;
}

function lines(shown: readonly RunListing[], total: number, out: string): readonly string[] {
  if (shown.length === 0) return [`No run in ${out} has this verdict.`];
  const head = ['STARTED (UTC)', 'VERDICT', 'WORKLOAD', 'SYSTEM', 'ENV', 'FAULTS', 'RUN'];
  const table = fitting([head, ...shown.map(row)], outputWidth());
  const more = total - shown.length;
  return more > 0 ? [...table, `${more} more; use --limit 0 to list all.`] : table;
}

/** A run's name includes its time and workload, so these columns are dropped first in a narrow terminal. */
const spare = ['STARTED (UTC)', 'WORKLOAD', 'ENV', 'FAULTS', 'SYSTEM'];

function fitting(rows: readonly (readonly string[])[], width: number): readonly string[] {
  const lines = textTable(rows);
  const column = rows[0]?.indexOf(spare.find((name) => rows[0]?.includes(name)) ?? '') ?? -1;
  if (column === -1 || lines.every((line) => line.length <= width)) return lines;
  return fitting(
    rows.map((cells) => cells.toSpliced(column, 1)),
    width,
  );
}

function row(run: RunListing): string[] {
  const faults = run.faults.length > 6 ? `${run.faults.length} faults` : run.faults.join(',');
  const system = run.mutant === undefined ? run.system : `${run.system} (mutant ${run.mutant})`;
  const started = run.startedAt.slice(0, 19).replace('T', ' ');
  const verdict = run.conclusion === 'violation' ? 'invalid' : run.conclusion;
  return [started, verdict, run.workload, system, run.environment, faults, run.id].map((cell) =>
    cell === '' ? '-' : safeLine(shortened(cell, 60)),
  );
}
