// Detects whether the values of a history have versions. `[nil 7]` may be a 7 with an unknown version, or a list. The results
// of calls show which. If they do not, the history is ambiguous, which is an error.

import { type History, HistoryError } from '../../history/history.ts';
import { isPair } from '../../history/keys.ts';
import { type Json, sameValue } from '../../json.ts';
import { argumentOf, isNilPair, isUnwritten, textOf } from './versioned-values.ts';

/** Why the values have versions, as a clause; undefined if they have none. Throws a HistoryError for an ambiguous history. */
export function whyVersioned(history: History): string | undefined {
  const { versionedArgument, plainArgument, write, read, nilRead, listResult } = collectEvidence(history);
  if (plainArgument !== undefined) {
    if (write === undefined) return undefined;
    throw new HistoryError(
      plainArgument,
      `its value is ${textOf(history.value(plainArgument))}, but ${describeCall(history, write)}; either every call or none must have a [version value] pair (--no-versioned)`,
    );
  }
  const proof = write ?? nilRead ?? (versionedArgument === undefined ? undefined : read);
  if (listResult === undefined && proof !== undefined) return describeCall(history, proof);
  const isList = listResult !== undefined && proof === undefined;
  if (versionedArgument === undefined || isList) return undefined;
  throw new HistoryError(
    versionedArgument,
    `its value ${textOf(history.value(versionedArgument))} could be a [version value] pair or a list; pass --versioned or --no-versioned`,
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
interface Evidence {
  /** A write or cas that has the form `[nil value]`. */
  versionedArgument?: number;
  /** A write or cas without this form. */
  plainArgument?: number;
  /** A write of `[nil 7]` that returned `[4 7]`. */
  write?: number;
  /** A read that returned `[4 7]`, although only lists are written. */
  read?: number;
  /** A read invoked with `[nil nil]`, or one that found the key unwritten. */
  nilRead?: number;
  /** A call that returned `[4 [nil 7]]`: the list is the value. */
  listResult?: number;
}

function collectEvidence(history: History): Evidence {
  const evidence: Evidence = {};
  for (let index = 0; index < history.length; index++) {
    if (!isClientCall(history, index)) continue;
    const value = history.value(index);
    const result = resultOf(history, index);
    const f = history.f(index);
    if (f === 'read') {
      if (isNilPair(value) || isUnwritten(result)) evidence.nilRead ??= index;
      if (isPlain(result)) evidence.read ??= index;
    } else {
      const argument = argumentOf(f, value);
      if (argument === undefined) evidence.plainArgument ??= index;
      else evidence.versionedArgument ??= index;
      // A cas looks the same in both forms: [nil [7 8]] may go from nil to the list.
      if (
        f === 'write' &&
        argument !== undefined &&
        isPair(result) &&
        result[0] !== null &&
        sameValue(result[1], argument)
      ) {
        evidence.write ??= index;
      }
    }
    if (isPair(result) && result[0] !== null && isPair(result[1]) && result[1][0] === null)
      evidence.listResult ??= index;
  }
  return evidence;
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

function describeCall(history: History, index: number): string {
  const value = history.value(index);
  const result = resultOf(history, index);
  const of = value === undefined ? '' : ` of ${textOf(value)}`;
  return `operation ${index} is a ${history.f(index)}${of}${result === undefined ? '' : ` that returned ${textOf(result)}`}`;
}
