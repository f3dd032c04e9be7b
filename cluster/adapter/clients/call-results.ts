// Interprets the results of an adapter's functions.

import { reportsNoEffect } from '../../../checkers/formats/fields/field-roles.ts';
import { answersNo, returnedFalse } from '../../../checkers/history/answers-no.ts';
import type { Json } from '../../../checkers/json.ts';
import { withoutStack } from '../../../harness/core/without-stack.ts';

/** The store rejected the call. The connection is still usable. */
export class RefusedError extends Error {
  override name = 'RefusedError';
  readonly status: number | undefined;
  constructor(message: string, status?: number) {
    super(message);
    this.status = status;
  }
}

/** A call returned `false`, which means that it changed nothing. */
export class NoError extends RefusedError {
  readonly definite = true;
}

/** A result that the function must not return: a bug in the adapter, not in the line that detected it. */
export class ResultError extends TypeError {
  override stack = '';
}

/** Throws if the adapter returned an error that it caught, or a promise that it did not await. Neither is a real result. */
export function refuseNoAnswer(answer: unknown, f: string): void {
  if (answer instanceof Error) throw answer;
  if (typeof answer === 'function') throw new ResultError(`${f} returned a function instead of calling it`);
  const parts = typeof answer === 'object' && answer !== null ? Object.values(answer) : [];
  if (parts.some((part) => part instanceof Promise)) {
    throw new ResultError(
      `${f} returned ${Array.isArray(answer) ? 'a list' : 'an object'} that contains a promise; add the missing \`await\``,
    );
  }
}

type Kind = 'a single value' | 'a list' | 'an object';

export function kindOf(value: unknown): Kind {
  if (Array.isArray(value)) return 'a list';
  return typeof value === 'object' && value !== null ? 'an object' : 'a single value';
}

const kindsByStore = new WeakMap<object, Set<Kind>>();

/** The kinds of values that a store's clients write to its registers, as far as they are known. */
export function registerKinds(store: object): Set<Kind> {
  const kinds = kindsByStore.get(store) ?? new Set();
  kindsByStore.set(store, kinds);
  return kinds;
}

const expectedKinds: Readonly<Record<string, Kind>> = {
  'set read': 'a list',
  'log poll': 'a list',
  'append txn': 'a list',
  'wr txn': 'a list',
  'counter read': 'a single value',
};

/**
 * Throws if the object could never hold such a value, as when an error message is returned. `written`: the types of the
 * values written to a register.
 */
export function refuseOtherKind(value: Json, object: string, f: string, written: ReadonlySet<Kind>): void {
  const kind = kindOf(value);
  const expected =
    object === 'register' && f === 'read' ? [...written] : [expectedKinds[`${object} ${f}`] ?? kind];
  if (expected.length > 0 && !expected.includes(kind))
    throw new ResultError(`${f} returned ${describeResult(value)}; it must return ${expected.join(' or ')}`);
}

/**
 * Parses the result of a read. Clients write integers, so a string of digits is read as a number. Throws for results that
 * are not values.
 */
export function valueOf(answer: unknown, f = 'read'): { readonly value?: Json } {
  if (answer === undefined || answer === null) return {};
  const plain = answer instanceof Uint8Array ? Buffer.from(answer).toString() : answer;
  if (typeof plain === 'bigint') return valueOf(String(plain), f);
  if (typeof plain === 'string' && /^-?\d{1,15}$/.test(plain)) return { value: Number(plain) };
  const text = isResponse(plain) || isNoNumber(plain) ? undefined : jsonOf(plain);
  if (text === undefined)
    throw new ResultError(`${f} returned ${describeResult(answer)}, which is not a JSON value`);
  return { value: JSON.parse(text) as Json };
}

/**
 * Parses the result of a call that has its own value, such as a lock's token. Only numbers and lists count; anything else
 * is assumed to be a client library's reply object. Throws RefusedError for `false` and HTTP errors.
 */
export async function valueOfReply(answer: unknown, f: string): Promise<{ readonly value?: Json }> {
  if (answer === false) throw new (answersNo.has(f) ? NoError : RefusedError)(returnedFalse(f));
  if (isResponse(answer)) {
    // Read to the end, so that the connection can be reused.
    if (!answer.bodyUsed) await answer.arrayBuffer();
    if (!answer.ok) throw withoutStack(() => new RefusedError(`${f}: HTTP ${answer.status}`, answer.status));
    return {};
  }
  if (Array.isArray(answer) || f === 'echo') return valueOf(answer, f);
  // The adapter's contract does not say that such a call had no effect, so its outcome is unknown.
  if (answer === 'false' || hasNegativeFlag(answer, f))
    throw new RefusedError(`${f} returned ${describeResult(answer)}`);
  const isNumber = ['number', 'bigint', 'string'].includes(typeof answer) && /^-?\d+$/.test(String(answer));
  return isNumber ? valueOf(answer, f) : {};
}

/** The calls of built-in workloads that have a value. Their checkers need no more of a reply than `valueOfReply` keeps. */
const builtInCalls = new Map([
  ['register', ['write']],
  ['set', ['add']],
  ['counter', ['add']],
  ['queue', ['enqueue']],
  ['lock', ['acquire', 'release']],
  ['fencing', ['acquire', 'release', 'put']],
  ['bank', ['open', 'transfer', 'read']],
  ['log', ['send', 'poll', 'commit', 'committed']],
  ['append', ['txn']],
  ['wr', ['txn']],
]);

const builtInNames: ReadonlySet<string> = new Set([
  'cas',
  'delete',
  ...builtInCalls.values().flatMap((names) => names),
]);

/** Whether the adapter's contract says what a reply to a function of this name means. */
export function isBuiltInCall(f: string, object: string | undefined): boolean {
  return object === 'kv' || builtInNames.has(f);
}

/** The whole reply to a call that no built-in workload makes. */
export function customReply(answer: unknown, object: string, f: string): { readonly value?: Json } {
  return builtInCalls.get(object)?.includes(f) === true ? {} : wholeReply(answer, f);
}

/** Empty if JSON cannot express it. */
export function wholeReply(answer: unknown, f: string): { readonly value?: Json } {
  return isResponse(answer) || isNoNumber(answer) || jsonOf(answer) === undefined ? {} : valueOf(answer, f);
}

/** Whether a client library's reply has a flag such as `success: false`. */
function hasNegativeFlag(answer: unknown, f: string): boolean {
  // Opening accounts that already exist has no effect, and does not count as a failure.
  if (f === 'open' || typeof answer !== 'object' || answer === null || ArrayBuffer.isView(answer))
    return false;
  return Object.entries(answer).some(([name, value]) => value === false && reportsNoEffect(name, value, f));
}

/** A function's result, for a message. */
export function describeResult(answer: unknown): string {
  if (isResponse(answer)) return 'a Response';
  if (typeof answer === 'function' || typeof answer === 'symbol') return `a ${typeof answer}`;
  return (typeof answer === 'object' ? jsonOf(answer) : undefined) ?? String(answer);
}

/** Accepts a response of Node's `fetch`, and of packages such as undici that have their own class. */
export function isResponse(answer: unknown): answer is Response {
  return Object.prototype.toString.call(answer) === '[object Response]';
}

/** JSON would turn these into `null`. */
function isNoNumber(answer: unknown): boolean {
  return typeof answer === 'number' && !Number.isFinite(answer);
}

function jsonOf(answer: unknown): string | undefined {
  try {
    const text: string | undefined = JSON.stringify(answer);
    // A replacer is slow, and a Map or a Set always leaves this trace.
    return text?.includes('{}') ? JSON.stringify(answer, withPlainCollections) : text;
  } catch {
    return undefined;
  }
}

function withPlainCollections(_name: string, value: unknown): unknown {
  if (value instanceof Map) return Object.fromEntries(value);
  return value instanceof Set ? [...value] : value;
}
