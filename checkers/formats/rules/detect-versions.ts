// Detects whether the values of a history have versions. `[nil 7]` may be a 7 with an unknown version, or a list. The results
// of calls show which. If they do not, the history is ambiguous, which is an error.

import { type History, HistoryError } from '../../history/history.ts';
import { isPair } from '../../history/keys.ts';
import { type Json, sameValue } from '../../json.ts';
import { argumentOf, isNothing, isUnwritten, textOf } from './versioned-values.ts';

/** Why the values have versions, as a clause; undefined if they have none. Throws a HistoryError for an ambiguous history. */
export function whyVersioned(history: History): string | undefined {
  const { fitting, other, write, read, nothing, whole } = signsOf(history);
  if (other !== undefined) {
    if (write === undefined) return undefined;
    throw new HistoryError(
      other,
      `its value is ${textOf(history.value(other))}, but ${clause(history, write)}; either every call or none must have a [version value] pair (--no-versioned)`,
    );
  }
  const sign = write ?? nothing ?? (fitting === undefined ? undefined : read);
  if (whole === undefined && sign !== undefined) return clause(history, sign);
  const isList = whole !== undefined && sign === undefined;
  if (fitting === undefined || isList) return undefined;
  throw new HistoryError(
    fitting,
    `its value ${textOf(history.value(fitting))} could be a [version value] pair or a list; pass --versioned or --no-versioned`,
  );
}

/** The first write or cas, if the values of all of them look like `[key [version value]]`. */
export function keyedVersion(history: History): number | undefined {
  let first: number | undefined;
  for (let index = 0; index < history.length; index++) {
    if (!isClientCall(history, index) || history.f(index) === 'read') continue;
    if (history.key(index) !== undefined) return undefined;
    const value = history.value(index);
    if (!isPair(value) || value[0] === null || argumentOf(history.f(index), value[1]) === undefined) {
      return undefined;
    }
    first ??= index;
  }
  return first;
}

/** The index of the first call of each kind. */
interface Signs {
  /** A write or cas that has the form `[nil value]`. */
  fitting?: number;
  /** A write or cas without this form. */
  other?: number;
  /** A write of `[nil 7]` that returned `[4 7]`. */
  write?: number;
  /** A read that returned `[4 7]`, although only lists are written. */
  read?: number;
  /** A read with `[nil nil]`, or one that returned that nothing was written. */
  nothing?: number;
  /** A call that returned `[4 [nil 7]]`: the list is the value. */
  whole?: number;
}

function signsOf(history: History): Signs {
  const signs: Signs = {};
  for (let index = 0; index < history.length; index++) {
    if (!isClientCall(history, index)) continue;
    const value = history.value(index);
    const result = resultOf(history, index);
    const f = history.f(index);
    if (f === 'read') {
      if (isNothing(value) || isUnwritten(result)) signs.nothing ??= index;
      if (isPlain(result)) signs.read ??= index;
    } else {
      const argument = argumentOf(f, value);
      if (argument === undefined) signs.other ??= index;
      else signs.fitting ??= index;
      // A cas looks the same in both forms: [nil [7 8]] may go from nil to the list.
      if (
        f === 'write' &&
        argument !== undefined &&
        isPair(result) &&
        result[0] !== null &&
        sameValue(result[1], argument)
      ) {
        signs.write ??= index;
      }
    }
    if (isPair(result) && result[0] !== null && isPair(result[1]) && result[1][0] === null)
      signs.whole ??= index;
  }
  return signs;
}

/** Whether this is a pair of a version and a value that is neither a pair nor nil. */
function isPlain(result: Json | undefined): boolean {
  return isPair(result) && !isPair(result[1]) && result[1] !== null;
}

function isClientCall(history: History, index: number): boolean {
  return history.type(index) === 'invoke' && !history.isNemesis(index);
}

function resultOf(history: History, index: number): Json | undefined {
  const completion = history.partner(index);
  return completion !== -1 && history.type(completion) === 'ok' ? history.value(completion) : undefined;
}

function clause(history: History, index: number): string {
  const value = history.value(index);
  const result = resultOf(history, index);
  const of = value === undefined ? '' : ` of ${textOf(value)}`;
  return `operation ${index} is a ${history.f(index)}${of}${result === undefined ? '' : ` that returned ${textOf(result)}`}`;
}
