// Formats values and operations as short labels, such as `write 2 → ok` or `cas 1 ⇒ 2 → found 3`.

import type { Call, Operation, Outcome } from '../../checkers/history/operation.ts';
import { canonicalJson, type Json } from '../../checkers/json.ts';
import { readableJson } from '../../checkers/readable-json.ts';
import { kvArgumentText, kvReplyText } from './kv-text.ts';
import { safeText, shortened, withoutMiddle } from './safe-text.ts';

/** A value as JSON with at most about `limit` characters. `undefined` is an absent key. */
export function valueText(value: Json | undefined, limit = 40): string {
  if (value === undefined) return 'absent';
  // Shortened before quoting, so that the quotes are balanced and the displayed length is the string's.
  if (typeof value === 'string') {
    const short = shortened(value, limit);
    if (short === value) return safeText(JSON.stringify(value));
    const cut = short.lastIndexOf('…');
    return safeText(`${JSON.stringify(value.slice(0, cut))}${short.slice(cut)}`);
  }
  return safeText(shortened(readableJson(value), limit));
}

/** Lists of keys have room for this many characters of each. */
export const maxListedKeyLength = 200;

/** A key within a sentence: without quotes if it is a plain word, and without its middle if it is long. */
export function keyText(key: string, limit = 40): string {
  const short = withoutMiddle(key, limit);
  return /^[\w.:/-]+$/.test(key) ? short : safeText(JSON.stringify(short));
}

export type DescribedOperation = Pick<Operation, 'call' | 'result'>;

export function callText(call: Call, limit?: number): string {
  const f = safeText(shortened(call.f, 40));
  if (call.value === undefined) return f;
  const argument = kvArgumentText(call);
  if (argument !== undefined) return `${f} ${safeText(shortened(argument, limit ?? 40))}`;
  const steps = stepsOf(call.value);
  if (call.f === 'txn' && steps !== undefined) return `txn ${shortened(steps, limit ?? 40)}`;
  const pair =
    call.f === 'cas' && Array.isArray(call.value) && call.value.length === 2 ? call.value : undefined;
  if (pair === undefined) return `${f} ${valueText(call.value, limit)}`;
  return `${f} ${valueText(pair[0] as Json, limit)} ⇒ ${valueText(pair[1] as Json, limit)}`;
}

/** The result: `ok`, the value read, `found 3` for a cas that did not match, or `unknown`. */
export function answerText(operation: DescribedOperation, limit?: number): string {
  const { call, result } = operation;
  if (result === undefined) return 'unknown';
  if (result.untold === true) return 'failed';
  if (result.mismatch === true) return `found ${valueText(result.value, limit)}`;
  if ((call.f === 'dequeue' || call.f === 'pop') && (result.value ?? call.value) === undefined)
    return 'empty';
  if (call.f !== 'read' && (result.value === undefined || sameText(result.value, call.value))) return 'ok';
  const reply = kvReplyText(call.f, result.value);
  return reply === undefined ? valueText(result.value, limit) : safeText(shortened(reply, 2 * (limit ?? 40)));
}

function sameText(a: Json, b: Json | undefined): boolean {
  return b !== undefined && canonicalJson(a) === canonicalJson(b);
}

/** The steps of a transaction, as `r x → 5, w y 1`; undefined for values of another form. */
function stepsOf(value: Json): string | undefined {
  const steps = Array.isArray(value) ? (value as readonly Json[]) : [];
  if (steps.length === 0 || !steps.every((step) => Array.isArray(step) && step.length === 3))
    return undefined;
  const stepTexts = (steps as readonly (readonly Json[])[]).map(([name, key = null, value = null]) => {
    // EDN histories have keywords.
    const f = partText(name ?? null).replace(/^:/, '');
    const rest = value === null ? '' : `${f === 'r' ? ' →' : ''} ${partText(value)}`;
    return `${f} ${partText(key)}${rest}`;
  });
  return safeText(stepTexts.join(', '));
}

/** A long list is cut to its last elements, since earlier reads show the others. */
function partText(value: Json): string {
  if (typeof value === 'string') return value;
  if (!Array.isArray(value) || value.length <= 4) return readableJson(value);
  return `[…,${readableJson(value.slice(-3) as Json).slice(1)}`;
}

/** The result of a transaction repeats its steps with the values read, so only the result is shown. */
export function operationText(operation: DescribedOperation, limit?: number): string {
  const { call, result } = operation;
  if (call.f === 'txn' && result?.value !== undefined && stepsOf(result.value) !== undefined)
    return `${callText({ ...call, value: result.value }, limit)} → ok`;
  return `${callText(operation.call, limit)} → ${answerText(operation, limit)}`;
}

/** The outcome that selects shape and color. A cas that did not match counts as failed. */
export function outcomeOf(operation: DescribedOperation): Outcome['type'] {
  if (operation.result === undefined) return 'info';
  const { mismatch, untold } = operation.result;
  return mismatch === true || untold === true ? 'fail' : 'ok';
}
