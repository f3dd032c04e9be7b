// Jepsen writes the key of an operation into its value, as a pair [key value]. Faultline has a field for the key.

import { importValue } from '../formats/rules/imported-value.ts';
import type { Json } from '../json.ts';
import { bare } from '../json-errors.ts';
import { ABSENT, FAIL, INVOKE, NEMESIS, NO_PAIR } from './columns.ts';
import { HistoryError, otherCallText } from './columns-builder.ts';
import type { History } from './history.ts';
import { KeyNumbers } from './key-numbers.ts';
import type { Dictionary } from './value-dictionary.ts';

type Pair = readonly [Json, Json];

export function isPair(value: Json | undefined): value is Pair {
  return Array.isArray(value) && value.length === 2;
}

/**
 * Moves the key from each client op's value to its `key` field. Throws a HistoryError if a value is not a
 * pair.
 */
export function splitKeys(history: History): History {
  const { columns, dictionary } = history.raw;
  const { type, process, partner } = columns;
  const [key, value] = [columns.key.slice(), columns.value.slice()];
  const keys = new KeyNumbers(dictionary);
  for (let index = 0; index < key.length; index++) {
    if (process[index] === NEMESIS) continue;
    if (key[index] !== ABSENT) {
      const found = `it has the key ${bare(history.key(index) ?? '')} in addition to its value`;
      throw new HistoryError(index, `${found}; expected only a [key value] pair`);
    }
    const first = dictionary.member(value[index]!, 0);
    const name = first === NO_PAIR ? ABSENT : keys.of(first);
    const invokedKey = type[index] === INVOKE ? ABSENT : key[partner[index]!]!;
    const isUnanswered = type[index]! >= FAIL;
    if (name === ABSENT || (isUnanswered && name !== invokedKey)) {
      // A completion with an unknown outcome may have an error in place of its value.
      if (!isUnanswered) throw notAPairError(history, index);
      key[index] = invokedKey;
      continue;
    }
    if (type[index] !== INVOKE && name !== invokedKey)
      throw keyMismatchError(history, index, name, invokedKey);
    key[index] = name;
    value[index] = innerValue(dictionary, dictionary.member(value[index]!, 1));
  }
  return history.withColumns({ key, value });
}

/** Null is an absent value here. */
function innerValue(dictionary: Dictionary, number: number): number {
  // Fast path: most values are numbers, and pairs need no conversion.
  if (number < 0 || dictionary.member(number, 0) !== NO_PAIR) return number;
  return dictionary.intern(importValue(dictionary.get(number) ?? null));
}

function notAPairError(history: History, index: number): HistoryError {
  const value = history.value(index);
  const found = value === undefined ? 'nil' : bare(JSON.stringify(value));
  return new HistoryError(index, `value is ${found}; a multi-key history needs [key value] pairs`);
}

function keyMismatchError(history: History, index: number, name: number, invokedKey: number): HistoryError {
  const invocation = history.partner(index);
  const call = (at: number, key: number) => ({
    f: history.f(at),
    key: history.raw.dictionary.get(key) as string,
  });
  return new HistoryError(
    index,
    otherCallText(history.process(index), call(index, name), invocation, call(invocation, invokedKey)),
  );
}

/** Whether every client op has a key, so that all values can be written as pairs. */
export function isKeyed(history: History): boolean {
  let clients = 0;
  for (let index = 0; index < history.length; index++) {
    if (history.isNemesis(index)) continue;
    if (history.key(index) === undefined) return false;
    clients++;
  }
  return clients > 0;
}
