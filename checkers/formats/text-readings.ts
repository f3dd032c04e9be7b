// The text of a file may have several readings. `faultline check` checks each, and whatever returns a single history needs an answer.

import { HistoryFileError } from '../history/history-file-error.ts';
import type { LoadedHistory, ReadOptions } from '../history/history-reader.ts';
import { quoted } from '../json-errors.ts';
import { parseAnswers } from '../readings/parse-answers.ts';
import { type Answers, type QuestionId, questionOf } from '../readings/questions.ts';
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

/** The reading that the answers select. Throws a HistoryFileError that asks the first question left open. `name` is the file name for messages. */
export function assumedReading(loaded: LoadedHistory, name: string, settled: Answers): LoadedHistory {
  const reading = new Reading([], settled);
  const read = loaded.reread?.(reading) ?? loaded;
  const id = reading.open.values().find((each) => isReadable(loaded, new Reading([each], settled)));
  if (id === undefined) return read;
  const { text, answers } = questionOf(id);
  const message = `${reading.examples.get(id)}: ${text} Assume ${answers.join(' or ')}, or use faultline check, which tries both`;
  throw new HistoryFileError(name, undefined, message);
}

/** Throws a HistoryFileError for a word that answers no question, or none that `isAsked`. */
export function readAnswers(
  words: readonly string[],
  name: string,
  isAsked?: (id: QuestionId) => boolean,
): Answers {
  const error = (message: string): Error => new HistoryFileError(name, undefined, message);
  const unknown = (word: string, allowed: readonly string[]): Error =>
    error(`cannot assume ${quoted(word)}; allowed: ${allowed.join(', ')}`);
  return parseAnswers(words, { unknown, contradictory: error }, isAsked);
}

/** Like {@link assumedReading}, where only the questions about the text can be answered. Throws a HistoryFileError. */
export function assumedText(
  loaded: LoadedHistory,
  name: string,
  { assume = [] }: ReadOptions,
): LoadedHistory {
  return assumedReading(
    loaded,
    name,
    readAnswers(assume, name, (id) => questionOf(id).isAboutText === true),
  );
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
