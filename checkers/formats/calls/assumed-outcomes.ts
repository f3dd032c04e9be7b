// No table knows every error that leaves a write's outcome open, so the user can name any error of the file.

import type { History } from '../../history/history.ts';
import type { LoadedHistory } from '../../history/history-reader.ts';
import type { OpError } from '../../history/operation.ts';
import { completionsWhere } from '../../history/operation-kinds.ts';
import { isRead } from '../../history/reads.ts';
import { errorSubject } from '../../readings/error-subject.ts';
import { type Answers, nameOf, type QuestionId } from '../../readings/questions.ts';

/** The word for a failure that was recorded without an error. */
const noError = 'no-error';

export interface FailedWrite {
  /** The index of the completion. */
  readonly end: number;
  readonly error: OpError | undefined;
  /** The word for its error in `--assume`. */
  readonly subject: string;
}

export function failedWrite(history: History, end: number, answers: Answers): FailedWrite {
  const error = history.error(end);
  return {
    end,
    error,
    subject: error === undefined ? noError : errorSubject('indefiniteTimeouts', answers, history, end, error),
  };
}

export function failedWriteCompletions(history: History): number[] {
  const ends = completionsWhere(history, ({ outcome }) => outcome === 'fail');
  return [...ends].filter(
    (end) => !isRead({ f: history.f(end), value: history.value(history.partner(end)) ?? null }),
  );
}

/** Applies each answer `indefinite:ERROR`. */
export function withAssumedOutcomes(loaded: LoadedHistory, answers: Answers = {}): LoadedHistory {
  if (!Object.keys(answers).some((id) => nameOf(id as QuestionId) === 'indefiniteTimeouts')) return loaded;
  const { history, notes } = loaded;
  const ends = failedWriteCompletions(history).filter(
    (end) => answers[`indefiniteTimeouts:${failedWrite(history, end, answers).subject}`] === true,
  );
  if (ends.length === 0) return loaded;
  const note =
    'a write that failed with an error named in --assume is treated as having an unknown outcome; record it as info';
  return { ...loaded, history: history.withOutcomes(ends, 'info'), notes: [...notes, note] };
}
