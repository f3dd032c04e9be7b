// The operations within a transaction, as Jepsen and Elle write them: ["r", key, result], ["append", key, element] or
// ["w", key, value].

import { type Json, sameValue } from '../json.ts';
import { readableJson } from '../readable-json.ts';
import type { DataType } from './transaction-table.ts';

export interface MicroOperation {
  readonly name: 'r' | 'append' | 'w';
  readonly key: Json;
  readonly value: Json;
}

/** A transaction that cannot be checked. */
export class TransactionError extends Error {
  override name = 'TransactionError';
  /** The index of its event in the history. */
  readonly event: number;

  constructor(event: number, message: string) {
    super(message);
    this.event = event;
  }
}

/** The accepted names, without the colon of an EDN keyword. */
const names = { r: 'r', read: 'r', append: 'append', w: 'w', write: 'w' } as const;
const namesBySpelling = new Map<Json | undefined, MicroOperation['name']>(
  Object.entries(names).flatMap(([spelling, name]) => [
    [spelling, name],
    [`:${spelling}`, name],
  ]),
);

/** Whether a value consists of micro-operations. An empty list may be anything. */
export function isTransaction(value: Json | undefined): boolean {
  return (
    Array.isArray(value) &&
    value.length > 0 &&
    value.every((item: Json) => {
      const [name, key, , ...rest] = Array.isArray(item) ? (item as readonly Json[]) : [];
      return nameOf(name) !== undefined && key !== undefined && rest.length === 0;
    })
  );
}

/** The micro-operations of an event's value. Throws a TransactionError. */
export function microOperations(value: Json | undefined, event: number): MicroOperation[] {
  if (!Array.isArray(value)) {
    const found = value === undefined ? 'nothing' : shortText(value);
    throw new TransactionError(event, `its value is ${found}; ${allowed}`);
  }
  const operations: MicroOperation[] = [];
  // Iterators and callbacks are slow on the frozen arrays of a history.
  for (let at = 0; at < value.length; at++) {
    const item = value[at] as Json;
    const parts = Array.isArray(item) ? (item as readonly Json[]) : [];
    const { 0: name, 1: key, 2: result } = parts;
    const known = nameOf(name);
    if (known === undefined || key === undefined || parts.length > 3) {
      throw new TransactionError(event, `it has the operation ${operationText(item)}; ${allowed}`);
    }
    if (known !== 'r' && (result === undefined || result === null)) {
      throw new TransactionError(event, `it writes no value in ${operationText(item)}; ${allowed}`);
    }
    operations.push({ name: known, key, value: result ?? null });
  }
  return operations;
}

/** How a reply differs from its request, apart from the results of reads; undefined if it does not. */
export function findReplyMismatch(request: readonly Json[], reply: Json | undefined): string | undefined {
  if (!Array.isArray(reply))
    return `the reply is ${reply === undefined ? 'missing' : shortText(reply)}, not a list of micro-operations`;
  if (reply.length !== request.length) {
    const count = `${reply.length} micro-operation${reply.length === 1 ? '' : 's'}`;
    return `the reply has ${count}, but the request has ${request.length}`;
  }
  const at = request.findIndex((item, i) => !isReplyTo(item, reply[i] as Json));
  if (at === -1) return undefined;
  return `the reply has ${operationText(reply[at] as Json)} where the request has ${operationText(request[at] as Json)}`;
}

function isReplyTo(request: Json, reply: Json): boolean {
  if (!Array.isArray(request) || !Array.isArray(reply) || reply.length > 3) return false;
  const name = nameOf(request[0] as Json);
  return (
    name === nameOf(reply[0] as Json) &&
    sameValue(request[1] as Json, reply[1] as Json) &&
    (name === 'r' || sameValue(request[2] as Json, reply[2] as Json))
  );
}

function nameOf(name: Json | undefined): MicroOperation['name'] | undefined {
  return namesBySpelling.get(name);
}

const allowed = 'expected a list of ["r", key, result], ["append", key, element] or ["w", key, value]';

/** Formats a micro-operation without the colon that its name has in EDN and in memory. */
function operationText(item: Json): string {
  if (!Array.isArray(item) || typeof item[0] !== 'string') return shortText(item);
  return shortText([item[0].replace(/^:/, ''), ...(item as readonly Json[]).slice(1)]);
}

function shortText(value: Json): string {
  const text = readableJson(value);
  return text.length > 80 ? `${text.slice(0, 80)}…` : text;
}

/** The data type that an operation implies; undefined for a read without a result. */
export function dataTypeOf({ name, value }: MicroOperation): DataType | undefined {
  if (name === 'append') return 'lists';
  if (name === 'w') return 'registers';
  if (value === null) return undefined;
  return Array.isArray(value) ? 'lists' : 'registers';
}
