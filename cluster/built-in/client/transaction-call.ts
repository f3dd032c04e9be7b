// The call `txn`. Its value is a list of micro-operations as in Jepsen's histories, `["r", KEY, null]`, `["w", KEY, VALUE]`,
// `["append", KEY, VALUE]` and `["add", KEY, NUMBER]`, which the outcome repeats with the values that were read. Or it is a
// transaction with conditions as in the HTTP API, and the outcome has the branch and the results.

import type { Call, Outcome } from '../../../checkers/history/operation.ts';
import type { Json } from '../../../checkers/json.ts';
import { isJsonObject } from '../../../checkers/json.ts';
import { type JsonObject } from './json-object.ts';

const operations: Readonly<Record<string, (key: string, value: Json | undefined) => JsonObject>> = {
  r: (key) => ({ op: 'read', key }),
  w: (key, value) => ({ op: 'write', key, value }),
  append: (key, value) => ({ op: 'append', key, value }),
  add: (key, amount) => ({ op: 'add', key, amount }),
};

/** The request body. Throws TypeError if the value is not a transaction. */
export function transactionBody(value: Json | undefined): Json {
  if (isJsonObject(value)) return value;
  if (!Array.isArray(value)) throw new TypeError('a txn needs a list of micro-operations, or a transaction');
  return { then: value.map(operationOf) };
}

function operationOf(micro: Json): JsonObject {
  const [f, key, value] = Array.isArray(micro) ? (micro as readonly Json[]) : [];
  const make = typeof f === 'string' && Object.hasOwn(operations, f) ? operations[f] : undefined;
  if (make === undefined || (typeof key !== 'string' && typeof key !== 'number')) {
    throw new TypeError(`not a micro-operation: ${JSON.stringify(micro)}`);
  }
  return make(String(key), value);
}

/** `undefined` if the reply does not fit the call. */
export function transactionOutcome({ value }: Call, { branch, results }: JsonObject): Outcome | undefined {
  if ((branch !== 'then' && branch !== 'else') || !Array.isArray(results)) return undefined;
  if (!Array.isArray(value)) return { type: 'ok', value: { branch, results } };
  if (results.length !== value.length || !results.every((result: Json) => isJsonObject(result)))
    return undefined;
  const read = (micro: readonly Json[], { value: found = null }: JsonObject): Json =>
    micro[0] === 'r' ? ['r', micro[1] ?? null, found] : micro;
  return {
    type: 'ok',
    value: value.map((micro: readonly Json[], i) => read(micro, results[i] as JsonObject)),
  };
}

/** Whether the call has no effect, so that it can be recorded as not executed if there is no result. */
export function onlyReads({ f, value }: Call): boolean {
  if (f === 'read') return true;
  return (
    f === 'txn' &&
    Array.isArray(value) &&
    value.every((micro: Json) => Array.isArray(micro) && micro[0] === 'r')
  );
}
