// Many clients throw when a key is absent or a queue is empty. Such an error is the store's answer, and may be a wrong one.

import { phases } from '../../faults/fault-spans.ts';
import { FAIL, INFO } from '../../history/columns.ts';
import { errorName, mayMeanNothing, meaningOf } from '../../history/error-meanings.ts';
import type { History } from '../../history/history.ts';
import type { OpError } from '../../history/operation.ts';
import { ABSENT } from '../../history/value-dictionary.ts';
import type { Json } from '../../json.ts';
import { quoted } from '../../json-errors.ts';
import { plainName } from '../table/table-columns.ts';
import type { CallReader } from './known-calls.ts';

interface Query {
  readonly f: string;
  /** The result of a call that found nothing. */
  readonly nothing?: Json;
  /** Whether a definite failure with this error can only be an answer. */
  readonly isClear?: (error: OpError) => boolean;
}

export function answeringErrors({ f, nothing, isClear }: Query): CallReader {
  return (loaded, { reading, skipResults, doubtsErrors }) => {
    if (skipResults === true) return loaded;
    const { history, notes } = loaded;
    const clear: number[] = [];
    const unclear: number[] = [];
    const meanings = new Map<OpError, { readonly isPossible: boolean; readonly isCertain: boolean }>();
    const errors = errorsOf(history, f);
    for (const [index, error] of errors) {
      const meaning = meanings.get(error) ?? {
        isPossible: mayMeanNothing(error),
        isCertain: doubtsErrors !== true && isClear?.(error) === true,
      };
      meanings.set(error, meaning);
      const isDefinite = history.type(index) === 'fail' && history.error(index) !== undefined;
      if (meaning.isPossible) (meaning.isCertain && isDefinite ? clear : unclear).push(index);
    }
    // An adapter returns nothing for an absent key, so its errors mean something else.
    if (clear.length + unclear.length === 0 || phases(history).length > 0) return loaded;
    if (reading.settled.errorsAreAnswers === false) return loaded;
    const example = ([first = -1]: readonly number[]): string => errorText(errors.get(first) as OpError);
    const areAllAnswers = unclear.length > 0 && reading.assumes('errorsAreAnswers', example(unclear));
    const answers = areAllAnswers ? clear.concat(unclear) : clear;
    if (answers.length === 0) return loaded;
    const note = `a ${f} with ${example(answers)} is treated as finding nothing; use --assume errors-are-failures to override`;
    return { ...loaded, history: history.withOutcomes(answers, 'ok', nothing), notes: [...notes, note] };
  };
}

/** A register's cas or delete that failed with "key not found" may have seen the key absent, as a read would. */
export const absentUpdates: CallReader = (loaded, { reading, skipResults, doubtsErrors }) => {
  if (skipResults === true || doubtsErrors === true) return loaded;
  const { history, notes } = loaded;
  const { columns, dictionary, errors } = history.raw;
  const meanings = new Map<OpError, boolean>();
  const completions = [...errors].filter((index) => {
    if (history.type(index) !== 'fail' || !['cas', 'delete'].includes(history.f(index))) return false;
    const error = history.error(index) as OpError;
    if (!meanings.has(error)) meanings.set(error, meaningOf(error) === 'absent');
    return meanings.get(error);
  });
  const [first] = completions;
  if (first === undefined || phases(history).length > 0) return loaded;
  const example = errorText(history.error(first) as OpError);
  if (!reading.assumes('errorsAreAnswers', example)) return loaded;
  const [f, value] = [columns.f.slice(), columns.value.slice()];
  for (const index of completions.flatMap((end) => [history.partner(end), end])) {
    f[index] = dictionary.intern('read');
    value[index] = ABSENT;
  }
  return {
    ...loaded,
    history: history.withColumns({ f, value }).withOutcomes(completions, 'ok'),
    notes: [...notes, `a ${history.f(first)} with ${example} is treated as a read of an absent key`],
  };
};

function errorText(error: OpError): string {
  return `the error ${quoted(errorName(error))}`;
}

/** By completion: why a call of `f` did not succeed. */
function errorsOf(history: History, f: string): ReadonlyMap<number, OpError> {
  const errors = new Map<number, OpError>();
  const { type } = history.raw.columns;
  for (let index = 0; index < history.length; index++) {
    if (type[index] !== FAIL && type[index] !== INFO) continue;
    if (history.f(index) !== f || history.isNemesis(index)) continue;
    const error = history.error(index) ?? errorElsewhere(history, index);
    if (error !== undefined) errors.set(index, error);
  }
  return errors;
}

const errorFields =
  /(?:^|_)(?:err|error|errno|exception|status|code|reason|cause|message|msg|details?|result|response)$/;

/** Some recorders put the error in place of the result, or in a field such as `status`. */
function errorElsewhere(history: History, completion: number): OpError | undefined {
  const { columns, ext } = history.raw;
  const hasResult = columns.value[completion] !== columns.value[history.partner(completion)];
  const fields = Object.entries(ext.get(completion) ?? {}).filter(([name]) =>
    errorFields.test(plainName(name)),
  );
  return [...fields.map(([, value]) => value), hasResult ? history.value(completion) : null]
    .map((value = null) => ({ code: typeof value === 'string' ? value : JSON.stringify(value) }))
    .find(mayMeanNothing);
}
