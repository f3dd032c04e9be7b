// The text of a file may have several readings. `faultline check` checks each, and whatever returns a single history needs an answer.

import { HistoryFileError } from '../history/history-file-error.ts';
import type { LoadedHistory, ReadOptions } from '../history/history-reader.ts';
import { quoted } from '../json-errors.ts';
import { type Answers, assumeWords, questionOf } from '../readings/questions.ts';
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

/** The reading that `assume` selects. Throws a HistoryFileError that asks the first question left open. `name` is the file name for messages. */
export function assumedReading(
  loaded: LoadedHistory,
  name: string,
  { assume = [] }: ReadOptions,
): LoadedHistory {
  const settled = answersOf(assume, name);
  const reading = new Reading([], settled);
  const read = loaded.reread?.(reading) ?? loaded;
  const id = reading.open.values().find((each) => isReadable(loaded, new Reading([each], settled)));
  if (id === undefined) return read;
  const { text, answers } = questionOf(id);
  const message = `${reading.examples.get(id)}: ${text} Assume ${answers.join(' or ')}, or use faultline check, which tries both`;
  throw new HistoryFileError(name, undefined, message);
}

function answersOf(words: readonly string[], name: string): Answers {
  const known = new Map(
    assumeWords()
      .entries()
      .filter(([, [id]]) => questionOf(id).isAboutText),
  );
  const answers = words.map((word) => {
    const answer = known.get(word);
    if (answer !== undefined) return answer;
    const message = `cannot assume ${quoted(word)}; allowed: ${[...known.keys()].join(', ')}`;
    throw new HistoryFileError(name, undefined, message);
  });
  return Object.fromEntries(answers);
}

function isReadable({ reread }: LoadedHistory, alternative: Reading): boolean {
  try {
    reread?.(alternative);
    return true;
  } catch (error) {
    if (error instanceof HistoryFileError) return false;
    throw error;
  }
}
