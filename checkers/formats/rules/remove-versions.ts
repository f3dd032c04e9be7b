// Jepsen's etcd test records each register value as `[version value]`, with nil for an unknown version: a write of `[nil
// 7]` returns `[4 7]`. The versioned-register model expects arguments without a version, and results with one.

import { type History, HistoryError } from '../../history/history.ts';
import { HistoryFileError } from '../../history/history-file-error.ts';
import type { LoadedHistory, ReadOptions } from '../../history/history-reader.ts';
import { isPair } from '../../history/keys.ts';
import type { Op } from '../../history/operation.ts';
import { type Json, sameValue } from '../../json.ts';
import { keyedVersion, whyVersioned } from './detect-versions.ts';
import { argumentOf, isUnwritten, textOf } from './versioned-values.ts';

/**
 * Returns its input if the values have no versions. `name` is the file name for messages. Throws a
 * HistoryFileError.
 */
export function withoutVersions(
  loaded: LoadedHistory,
  name: string,
  { keyed, versioned }: ReadOptions,
): LoadedHistory {
  if (versioned === undefined || versioned === false) return loaded;
  const { history } = loaded;
  // The ambiguous value was a nil next to a value, which is an unknown version.
  const { ambiguity: _, notes, ...rest } = loaded;
  try {
    const pair = keyed === undefined ? keyedVersion(history) : undefined;
    if (pair !== undefined) {
      const value = textOf(history.value(pair));
      throw new HistoryError(
        pair,
        `its value ${value} could be a [key [version value]] pair; pass --keyed or --no-keyed`,
      );
    }
    if (versioned === true)
      return { ...rest, notes, history: history.changed((op) => removeVersion(op, history)) };
    const why = whyVersioned(history);
    if (why === undefined) return withUnwrittenAsAbsent(loaded);
    const note = `${why}, so all values are treated as [version value] pairs; pass --no-versioned if they are not`;
    return { ...rest, notes: [...notes, note], history: history.changed((op) => removeVersion(op, history)) };
  } catch (error) {
    if (!(error instanceof HistoryError)) throw error;
    const { index, message } = error;
    throw new HistoryFileError(name, undefined, `operation ${index} is a ${history.f(index)}: ${message}`);
  }
}

/** In this form only results have versions. A read of a key that was never written may have a marker such as [0 nil] as its value. */
function withUnwrittenAsAbsent(loaded: LoadedHistory): LoadedHistory {
  const { history, notes } = loaded;
  const isUnwrittenRead = ({ type, f, value }: Op) => type === 'ok' && f === 'read' && isUnwritten(value);
  const read = [...history].find(isUnwrittenRead);
  if (read === undefined) return loaded;
  const note = `operation ${history.partner(read.index)} read ${textOf(read.value)}, which is treated as a key that was never written; pass --no-versioned if it is a value`;
  const cleared = history.changed((op) => {
    const { value: _, ...rest } = op;
    return isUnwrittenRead(op) ? rest : op;
  });
  return { ...loaded, history: cleared, notes: [...notes, note] };
}

function removeVersion(op: Op, history: History): Op {
  const { value, found, ...rest } = op;
  const { f, type, index } = op;
  const foundField = found === undefined ? {} : { found: valueField(readResult(index, found.value)) };
  if (f === 'read')
    return { ...rest, ...foundField, ...valueField(type === 'ok' ? readResult(index, value) : undefined) };
  if (type === 'ok')
    return { ...rest, ...valueField(updateResult(op, history.value(history.partner(index)))) };
  const argument = argumentOf(f, value);
  if (argument !== undefined) return { ...rest, ...foundField, value: argument };
  // A completion with an unknown outcome may have an error in place of its value.
  if (type !== 'invoke') return { ...op, ...foundField };
  throw new HistoryError(
    index,
    `its value is ${textOf(value)}; with versioned values, expected [nil value], or [nil [old new]] for a cas, with no other nil`,
  );
}

function valueField(value: Json | undefined): { readonly value?: Json } {
  return value === undefined ? {} : { value };
}

/** The result of a read; undefined if nothing was written. */
function readResult(index: number, value: Json | undefined): Json | undefined {
  if (value === undefined || isUnwritten(value)) return undefined;
  if (isPair(value) && isVersion(value[0]) && value[1] !== null) return value;
  throw new HistoryError(
    index,
    `it saw ${textOf(value)}; with versioned values, expected [version value], or [nil nil] or [0 nil] if nothing was written`,
  );
}

/** The result of a write or a cas: the version that it created, if known, and its argument. */
function updateResult({ index, f, value }: Op, call: Json | undefined): Json | undefined {
  if (value === undefined) return undefined;
  const argument = argumentOf(f, call);
  if (isPair(value) && argument !== undefined && sameValue(value[1], argument)) {
    if (value[0] === null) return undefined;
    if (isVersion(value[0])) return value;
  }
  throw new HistoryError(
    index,
    `it returned ${textOf(value)} for ${textOf(call)}; with versioned values, expected the same value with its version or nil`,
  );
}

function isVersion(version: Json): boolean {
  return typeof version === 'number' && Number.isSafeInteger(version) && version >= 0;
}
