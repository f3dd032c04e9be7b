// Many clients throw when a key is absent or a queue is empty. Such an error is the store's answer, and may be a wrong one.

import { phases } from '../../faults/fault-spans.ts';
import {
  type ErrorMeaning,
  errorText,
  isNotFound,
  mayBeNothing,
  meaningOf,
  refusesValue,
} from '../../history/error-meanings.ts';
import type { History } from '../../history/history.ts';
import type { OpError } from '../../history/operation.ts';
import { completionsWhere } from '../../history/operation-kinds.ts';
import type { Json } from '../../json.ts';
import { errorSubject } from '../../readings/error-subject.ts';
import type { Reading } from '../../readings/reading.ts';
import { plainName } from '../table/table-columns.ts';
import { asAbsentReads } from './absent-reads.ts';
import { withFailedCalls } from './failed-calls.ts';
import type { CallReader } from './known-calls.ts';

interface Query {
  readonly f: string;
  /** The result of a call that found nothing. */
  readonly nothing?: Json;
  /** A definite failure with this meaning can only be an answer. */
  readonly clear?: ErrorMeaning;
}

export function answeringErrors({ f, nothing, clear }: Query): CallReader {
  return (loaded, { reading, skipResults, doubtsErrors }) => {
    if (skipResults === true) return loaded;
    const { history, notes } = loaded;
    const errors = errorsOf(history, f);
    const answers = answersAmong(errors, history, reading, doubtsErrors === true ? undefined : clear);
    const [first] = answers;
    if (first === undefined) return loaded;
    const note = `a ${f} with ${errorText(errors.get(first) as OpError)} is treated as finding nothing; use --assume errors-are-failures to override`;
    return { ...loaded, history: history.withOutcomes(answers, 'ok', nothing), notes: [...notes, note] };
  };
}

/** The completions whose errors mean, under this reading, that the call found nothing. */
function answersAmong(
  errors: ReadonlyMap<number, OpError>,
  history: History,
  reading: Reading,
  clear: Query['clear'],
): number[] {
  const meanings = new Map([...new Set(errors.values())].map((error) => [error, meaningOf(error)]));
  // An adapter returns nothing for an absent key, so its errors mean something else.
  const isFromRun = errors.size > 0 && phases(history).length > 0;
  const candidates = [...errors].filter(
    ([end, error]) =>
      (!isFromRun && mayBeNothing(meanings.get(error))) || isNamedAnswer(reading, history, end, error),
  );
  return candidates.flatMap(([end, error]) => {
    const subject = errorSubject('errorsAreAnswers', reading.settled, history, end, error);
    const isDefinite = history.type(end) === 'fail' && history.error(end) !== undefined;
    const isAnswer =
      isDefinite && meanings.get(error) === clear
        ? reading.answerFor('errorsAreAnswers', subject) !== false
        : reading.assumesFor('errorsAreAnswers', subject, errorText(error));
    return isAnswer ? end : [];
  });
}

/** The user can name any error, whatever its wording. */
function isNamedAnswer({ settled }: Reading, history: History, end: number, error: OpError): boolean {
  return (
    Object.keys(settled).length > 0 &&
    settled[`errorsAreAnswers:${errorSubject('errorsAreAnswers', settled, history, end, error)}`] === true
  );
}

/** One of the `updates` that failed with "key not found" may have seen the key absent, as the query `f` would. `left`: the checker reads errors with this meaning itself. */
export function absentUpdates(
  updates: readonly string[],
  { f: query, left }: { readonly f: string; readonly left?: ErrorMeaning },
): CallReader {
  return (loaded, { reading, skipResults, doubtsErrors }) => {
    if (skipResults === true || doubtsErrors === true) return loaded;
    const { history, notes } = loaded;
    const meanings = new Map<OpError, ErrorMeaning | undefined>();
    const errors = new Map<number, OpError>();
    for (const index of history.raw.errors) {
      if (history.type(index) !== 'fail' || !updates.includes(history.f(index))) continue;
      const error = history.error(index) as OpError;
      if (!meanings.has(error)) meanings.set(error, meaningOf(error));
      if (!isNotFound(meanings.get(error)) && !isNamedAnswer(reading, history, index, error)) continue;
      if (left === undefined || meanings.get(error) !== left) errors.set(index, error);
      else
        reading.answerFor(
          'errorsAreAnswers',
          errorSubject('errorsAreAnswers', reading.settled, history, index, error),
        );
    }
    const completions = answersAmong(errors, history, reading, undefined);
    const [first] = completions;
    if (first === undefined) return loaded;
    const example = errorText(errors.get(first) as OpError);
    return {
      ...loaded,
      history: asAbsentReads(history, completions, query),
      notes: [...notes, `a ${history.f(first)} with ${example} is treated as a read of an absent key`],
    };
  };
}

/** A failed cas was refused if it has a status such as 412 outside its error, and that error has no known meaning. */
export const refusalStatuses: CallReader = (loaded, { skipResults }) => {
  if (skipResults === true) return loaded;
  const { history } = loaded;
  const refused = completionsWhere(history, ({ f, outcome }) => f === 'cas' && outcome === 'fail')
    .filter((end) => meaningOf(history.error(end)) === undefined)
    .filter((end) => errorElsewhere(history, end, refusesValue) !== undefined);
  return refused.length === 0 ? loaded : { ...loaded, history: withFailedCalls(history, [...refused]) };
};

/** By completion: why a call of `f` did not succeed. */
function errorsOf(history: History, f: string): ReadonlyMap<number, OpError> {
  const errors = new Map<number, OpError>();
  for (const index of completionsWhere(history, (kind) => kind.f === f && kind.outcome !== 'ok')) {
    const error =
      history.error(index) ?? errorElsewhere(history, index, (each) => mayBeNothing(meaningOf(each)));
    if (error !== undefined) errors.set(index, error);
  }
  return errors;
}

const errorFields =
  /(?:^|_)(?:err|error|errno|exception|status|code|reason|cause|message|msg|details?|result|response)$/;

/** Some recorders put the error in place of the result, or in a field such as `status`. */
function errorElsewhere(
  history: History,
  completion: number,
  isWanted: (error: OpError) => boolean,
): OpError | undefined {
  const { columns, ext } = history.raw;
  const hasResult = columns.value[completion] !== columns.value[history.partner(completion)];
  if (!hasResult && !ext.has(completion)) return undefined;
  const fields = Object.entries(ext.get(completion) ?? {}).filter(([name]) =>
    errorFields.test(plainName(name)),
  );
  return [...fields.map(([, value]) => value), hasResult ? history.value(completion) : null]
    .map((value = null) => ({ code: typeof value === 'string' ? value : JSON.stringify(value) }))
    .find(isWanted);
}
