// The text of a file may have several readings. `faultline check` checks each, and whatever returns a single history refuses the file.

import { HistoryFileError } from '../history/history-file-error.ts';
import type { LoadedHistory } from '../history/history-reader.ts';
import { type QuestionId, questionOf } from '../readings/questions.ts';
import { Reading } from '../readings/reading.ts';

/** Adds `reread` if the first pass, which gave `loaded`, left questions open. */
export function withRereading(
  loaded: LoadedHistory,
  firstPass: Reading,
  read: (reading: Reading) => LoadedHistory,
): LoadedHistory {
  if (firstPass.open.size === 0) return loaded;
  const reread = (reading: Reading): LoadedHistory => {
    const answers = Array.from(firstPass.open, (id) => reading.assumes(id, firstPass.examples.get(id)));
    const again = answers.includes(true) ? read(reading) : loaded;
    return again.reread?.(reading) ?? again;
  };
  return { ...loaded, reread };
}

/** Throws a HistoryFileError that asks the first open question. `name` is the file name for messages. */
export function requireOneReading(loaded: LoadedHistory, name: string): LoadedHistory {
  const reading = new Reading();
  loaded.reread?.(reading);
  const id = reading.open.values().find((each) => isReadable(loaded, each));
  if (id === undefined) return loaded;
  const { text, fix } = questionOf(id);
  const message = `${reading.examples.get(id)}: ${text} ${fix}, or use faultline check, which tries both`;
  throw new HistoryFileError(name, undefined, message);
}

function isReadable({ reread }: LoadedHistory, alternative: QuestionId): boolean {
  try {
    reread?.(new Reading([alternative]));
    return true;
  } catch (error) {
    if (error instanceof HistoryFileError) return false;
    throw error;
  }
}
