// Checks a file under each plausible reading of its text and its fields, such as of its order or its cells. The calls may then raise more questions.

import { HistoryFileError } from '../../checkers/history/history-file-error.ts';
import type { LoadedHistory } from '../../checkers/history/history-reader.ts';
import { decideReadings } from '../../checkers/readings/decide-readings.ts';
import { Reading } from '../../checkers/readings/reading.ts';
import { UsageError } from '../core/errors.ts';
import type { TestRun } from '../run-directory/finished-run.ts';
import type { CheckFileOptions, CheckListener } from './check-file-options.ts';
import { checkLoadedHistory } from './check-loaded-history.ts';

type Note = Parameters<CheckListener['note']>;

export async function checkEachText(
  path: string,
  reread: (reading: Reading) => LoadedHistory,
  options: CheckFileOptions,
  listener: CheckListener,
  check: (loaded: LoadedHistory, listener: CheckListener) => Promise<TestRun>,
): Promise<TestRun> {
  const byDefault = new Reading([], options.assume);
  const loaded = reread(byDefault);
  if (byDefault.open.size === 0) return check(loaded, listener);
  const { run, result, notes } = await decideReadings(async (reading) => {
    const isDefault = reading.assumed.length === 0;
    const notes: Note[] = [];
    const orders = isDefault ? listener.orders : undefined;
    try {
      const run = await check(reread(reading), { ...listener, orders, note: (...note) => notes.push(note) });
      return { run, result: run.result, notes };
    } catch (error) {
      const isRefusal = error instanceof HistoryFileError || error instanceof UsageError;
      if (isDefault || !isRefusal) throw error;
      return 'contradicted';
    }
  }, options.assume);
  for (const note of notes) listener.note(...note);
  // The text's question comes before any that its calls raise.
  if (result === run.result || result.validity !== 'unknown') return run;
  const undecided = { history: run.history, format: loaded.format, notes: [] };
  // The first item is the checker's.
  const question = { name: run.verdict.checklist?.[0]?.name ?? '', check: async () => result };
  return checkLoadedHistory(path, undecided, question, run.plan.model ?? '', options, listener);
}
