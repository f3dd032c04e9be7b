// Operations as text.

import type { History } from '../../history/history.ts';
import type { Operation } from '../../history/operation.ts';
import type { Json } from '../../json.ts';
import { operationRef } from '../../operation-reference.ts';
import { readableJson } from '../../readable-json.ts';

/** Nanoseconds since the start of the history as `12.304 s`. */
export function seconds(ns: number): string {
  return `${(ns / 1e9).toFixed(3)} s`;
}

/** Long lists are shortened to their first and last values. */
const MAX_VALUE_LENGTH = 100;
const VALUES_PER_END = 4;

export function valueText(value: Json | undefined): string {
  if (value === undefined) return 'absent';
  const text = readableJson(value);
  if (text.length <= MAX_VALUE_LENGTH || !Array.isArray(value) || value.length <= 2 * VALUES_PER_END)
    return text;
  const joinValues = (values: readonly Json[]): string => values.map(readableJson).join();
  return `[${joinValues(value.slice(0, VALUES_PER_END))},…,${joinValues(value.slice(-VALUES_PER_END))}] (${value.length} values)`;
}

/** `the write of 2`. */
export function callNoun({ call, result }: Pick<Operation, 'call' | 'result'>): string {
  const { f, value } = call;
  if (f === 'cas') return `the cas ${fromTo(value)}`;
  if (value !== undefined) return `the ${f} of ${valueText(value)}`;
  return result?.value === undefined || f === 'delete'
    ? `the ${f}`
    : `the ${f} of ${valueText(result.value)}`;
}

/** `the write of 2 (operation 118)`. */
export function noun(operation: Operation): string {
  return `${callNoun(operation)} (${operationRef(operation.id)})`;
}

function fromTo(value: Json | undefined): string {
  const [from, to] = Array.isArray(value) ? (value as readonly Json[]) : [];
  return to === undefined ? valueText(value) : `from ${valueText(from)} to ${valueText(to)}`;
}

/** Verbs for known functions; others become `called …`. The call's value follows `as`. */
const pastTense: ReadonlyMap<string, string> = new Map([
  ['acquire', 'acquired the lock as'],
  ['add', 'added'],
  ['append', 'appended'],
  ['cas', 'changed the value'],
  ['contains', 'looked for'],
  ['decrement', 'decremented the counter'],
  ['dequeue', 'dequeued'],
  ['enqueue', 'enqueued'],
  ['generate', 'generated'],
  ['get', 'got'],
  ['increment', 'incremented the counter'],
  ['poll', 'polled'],
  ['pop', 'popped'],
  ['push', 'pushed'],
  ['put', 'put'],
  ['read', 'read'],
  ['release', 'released the lock as'],
  ['remove', 'removed'],
  ['send', 'sent'],
  ['transfer', 'transferred'],
  ['write', 'wrote'],
]);

/** The call and its result, as a clause after a process or node name: `read 1`, `changed the value from 1 to 2`. */
export function did({ call, result }: Operation): string {
  const { f, value } = call;
  if (f === 'delete' && value === undefined && result?.value === undefined) return 'deleted the key';
  const verb = pastTense.get(f) ?? `called ${f}`;
  const returned = result?.value;
  if (f === 'cas' && result?.mismatch === true) {
    return result.untold === true
      ? `failed the cas ${fromTo(value)}`
      : `failed the cas ${fromTo(value)} because it found ${valueText(returned)}`;
  }
  if (f === 'cas') return `${verb} ${fromTo(value)}`;
  if (f === 'contains' && typeof returned === 'boolean') {
    return `${returned ? 'found' : 'did not find'} ${valueText(value)}`;
  }
  const resultClause = returned === undefined ? '' : ` and got ${valueText(returned)}`;
  if (value !== undefined) return `${verb} ${valueText(value)}${resultClause}`;
  if (verb.includes(' ')) return `${verb.replace(/ as$/u, '')}${resultClause}`;
  if (returned !== undefined) return `${verb} ${valueText(returned)}`;
  return f === 'read' || f === 'get' ? 'found the key absent' : `found nothing to ${f}`;
}

/** One operation with its times: `12.280 s to 12.291 s: process 1 (at n2) wrote 2 (operation 118)`. */
export function observation(history: History, operation: Operation, describe = did): string {
  const { invokedAt, completedAt, id, process, node, result } = operation;
  const by = `process ${process}${node === undefined ? '' : ` (at ${node})`}`;
  const from = seconds(history.time(invokedAt));
  return completedAt === Infinity || result === undefined
    ? `from ${from} on: ${by} began ${callNoun(operation)}, and its outcome is unknown (${operationRef(id)})`
    : `${from} to ${seconds(history.time(completedAt))}: ${by} ${describe(operation)} (${operationRef(id)})`;
}

export function list(items: readonly string[]): string {
  return items.length < 2 ? (items[0] ?? '') : `${items.slice(0, -1).join(', ')} and ${items.at(-1)}`;
}

/** Lists at most five operations, since a value may have hundreds of writers. */
export function numbered(operations: readonly Operation[]): string {
  const shown = operations.slice(0, 5).map(({ id }) => operationRef(id));
  const more = operations.length - shown.length;
  return list(more > 0 ? [...shown, `${more} more`] : shown);
}
