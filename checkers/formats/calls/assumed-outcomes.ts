// No table knows every error that leaves a write's outcome open, so the user can name any error of the file.

import { FAIL } from '../../history/columns.ts';
import { errorFamily, errorSubject } from '../../history/error-meanings.ts';
import type { History } from '../../history/history.ts';
import type { LoadedHistory } from '../../history/history-reader.ts';
import type { OpError } from '../../history/operation.ts';
import { isRead } from '../../history/reads.ts';
import { type Answers, nameOf, type QuestionId, subjectOf } from '../../readings/questions.ts';

/** The word for a failure that was recorded without an error. */
const noError = 'no-error';

export interface FailedWrite {
  /** The index of the completion. */
  readonly end: number;
  readonly error: OpError | undefined;
  /** The word for its error in `--assume`. */
  readonly subject: string;
}

export function failedWrite(history: History, end: number): FailedWrite {
  const error = history.error(end);
  return { end, error, subject: error === undefined ? noError : errorSubject(error, history.key(end)) };
}

export function failedWrites(history: History): FailedWrite[] {
  const { type } = history.raw.columns;
  const failed: FailedWrite[] = [];
  for (let end = 0; end < type.length; end++) {
    if (type[end] === FAIL && !history.isNemesis(end) && !isRead(history.op(history.partner(end))))
      failed.push(failedWrite(history, end));
  }
  return failed;
}

/** Replaces an answer about a family of errors, such as `indefinite:sqlstate-n`, with one for each of its errors in the history. */
export function answersByError(answers: Answers, history: History): Answers {
  const ids = Object.keys(answers) as QuestionId[];
  if (ids.every((id) => subjectOf(id) === undefined)) return answers;
  const families = new Map<string, string>();
  for (const end of history.raw.errors) {
    const [error, key] = [history.error(end) as OpError, history.key(end)];
    families.set(errorSubject(error, key), errorFamily(error, key));
  }
  const resolved: Record<string, boolean | undefined> = {};
  for (const id of ids) {
    const members = [...families.keys()].filter((subject) => families.get(subject) === subjectOf(id));
    if (members.length === 0) resolved[id] = answers[id];
    for (const subject of members) {
      const own: QuestionId = `${nameOf(id)}:${subject}`;
      resolved[own] = answers[own] ?? answers[id];
    }
  }
  return resolved as Answers;
}

/** Applies each answer `indefinite:ERROR`. */
export function withAssumedOutcomes(loaded: LoadedHistory, answers: Answers = {}): LoadedHistory {
  if (!Object.keys(answers).some((id) => nameOf(id as QuestionId) === 'indefiniteTimeouts')) return loaded;
  const { history, notes } = loaded;
  const ends = failedWrites(history).flatMap(({ end, subject }) =>
    answers[`indefiniteTimeouts:${subject}`] === true ? end : [],
  );
  if (ends.length === 0) return loaded;
  const note =
    'a write that failed with an error named in --assume is treated as having an unknown outcome; record it as info';
  return { ...loaded, history: history.withOutcomes(ends, 'info'), notes: [...notes, note] };
}
