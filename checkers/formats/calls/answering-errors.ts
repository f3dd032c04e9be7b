// Many clients throw when a key is absent or a queue is empty. Such an error is the store's answer, and may be a wrong one.

import { phases } from '../../faults/fault-spans.ts';
import { errorName, mayMeanNothing } from '../../history/error-meanings.ts';
import type { OpError } from '../../history/operation.ts';
import type { Json } from '../../json.ts';
import { quoted } from '../../json-errors.ts';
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
    for (const index of history.raw.errors) {
      if (history.f(index) !== f || history.isNemesis(index)) continue;
      const [type, error] = [history.type(index), history.error(index) as OpError];
      if (type !== 'fail' && type !== 'info') continue;
      const meaning = meanings.get(error) ?? {
        isPossible: mayMeanNothing(error),
        isCertain: doubtsErrors !== true && isClear?.(error) === true,
      };
      meanings.set(error, meaning);
      if (meaning.isPossible) (meaning.isCertain && type === 'fail' ? clear : unclear).push(index);
    }
    // An adapter returns nothing for an absent key, so its errors mean something else.
    if (clear.length + unclear.length === 0 || phases(history).length > 0) return loaded;
    if (reading.settled.errorsAreAnswers === false) return loaded;
    const example = ([first = -1]: readonly number[]): string =>
      `the error ${quoted(errorName(history.error(first) as OpError))}`;
    const areAllAnswers = unclear.length > 0 && reading.assumes('errorsAreAnswers', example(unclear));
    const answers = areAllAnswers ? clear.concat(unclear) : clear;
    if (answers.length === 0) return loaded;
    const note = `a ${f} with ${example(answers)} is treated as finding nothing; use --assume errors-are-failures to override`;
    return { ...loaded, history: history.withOutcomes(answers, 'ok', nothing), notes: [...notes, note] };
  };
}
