// Go's gob encoding: a plain stream of values, or the calls of net/rpc, which sends a header before each value. Pure.

import { isJsonObject, type Json } from '../../../checkers/json.ts';
import type { Input, Reading } from '../input.ts';
import type { Protocol } from '../protocol.ts';
import { beginsGob } from './gob/first-bytes.ts';
import { ValueReader } from './gob/value-reader.ts';
import { replyLabel } from './rpc-values.ts';

export const gob: Protocol = { name: 'gob', recognizes: beginsGob, decoder: () => readValues };

function* readValues(input: Input): Reading {
  const values = new ValueReader(input);
  for (;;) {
    const value = yield* values.next();
    const header = rpcHeaderOf(value.json);
    if (header === undefined) {
      input.emit({ json: value.json, label: value.typeName });
      continue;
    }
    const { json } = yield* values.next();
    const { name, number, isResponse, hasFailed } = header;
    // The body after an error is a placeholder, which the caller discards.
    if (hasFailed) continue;
    const method = name.slice(name.lastIndexOf('.') + 1);
    input.emit({
      json,
      label: isResponse ? replyLabel(method) : method,
      framing: name,
      exchange: { number, isResponse },
    });
  }
}

interface RpcHeader {
  /** The service and the method. */
  readonly name: string;
  readonly number: number;
  readonly isResponse: boolean;
  readonly hasFailed: boolean;
}

function rpcHeaderOf(json: Json): RpcHeader | undefined {
  if (!isJsonObject(json)) return undefined;
  const { ServiceMethod: name, Seq: number, Error: error } = json;
  if (typeof name !== 'string' || typeof number !== 'number') return undefined;
  const isResponse = error !== undefined;
  // A store's own envelope may have the same names beside its body.
  if (Object.keys(json).length !== (isResponse ? 3 : 2)) return undefined;
  return { name, number, isResponse, hasFailed: Boolean(error) };
}
