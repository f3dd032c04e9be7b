// What a word, a status or a flag says about the outcome of a call, in any format.

import { mayBeNothing, meaningOf } from '../../history/error-meanings.ts';
import type { Op, OpType } from '../../history/operation.ts';
import type { Json } from '../../json.ts';
import { plainName } from '../table/table-columns.ts';
import {
  conditionalCalls,
  readCalls,
  reportsError,
  reportsNoEffect,
  roleOf,
  saysUnanswered,
} from './field-roles.ts';

/** These do not say whether the call took effect. */
export const vagueFailures: readonly string[] = ['false', 'failed', 'failure', 'error', 'err'];

/** Maps the words that tables use for outcomes to op types. */
export const outcomes: ReadonlyMap<string, OpType> = new Map([
  ...['invoke', 'ok', 'fail', 'info'].map((type) => [type, type as OpType] as const),
  ...['success', 'true', 'succeeded', 'completed', 'committed', 'value', 'found'].map(
    (word) => [word, 'ok'] as const,
  ),
  ...[
    'unknown',
    'timeout',
    'timed_out',
    'indeterminate',
    'ambiguous',
    'uncertain',
    'pending',
    ...vagueFailures,
  ].map((word) => [word, 'info'] as const),
]);

/** The outcome that a status implies. Only "not found" and "precondition failed" rule out an effect, and 202 promises none yet. */
export function statusOutcome(status: string): OpType | undefined {
  if (/^(?:not[-_ ]?found|(?:cas[-_ ])?mismatch)$/.test(status)) return 'fail';
  if (!/^[2-5]\d\d$/.test(status)) return undefined;
  if (status === '404' || status === '412') return 'fail';
  return status.startsWith('2') && status !== '202' ? 'ok' : 'info';
}

/** `error`: the call did not succeed, which agrees with both fail and info. */
type Statement = OpType | 'error';

/** The outcome that a further field of a completion states, if that disagrees with the completion's own. */
export function otherOutcome(
  { f, type, error }: Pick<Op, 'f' | 'type' | 'error'>,
  name: string,
  value: Json,
): OpType | undefined {
  const stated = statementOf(name, value, { f, type });
  if (stated === 'error') return type === 'ok' ? 'info' : undefined;
  if (type === 'fail' && stated === 'ok') {
    // A request that succeeds may bring the answer "not found" or "no match".
    const isAnswer = mayBeNothing(meaningOf(error)) || meaningOf(error) === 'rejected';
    const isRefusal = conditionalCalls.has(f) && roleOf(name) !== 'result';
    if (isAnswer || isRefusal || (typeof value === 'number' && readCalls.has(f))) return undefined;
  }
  return stated === type || stated === 'invoke' ? undefined : stated;
}

function statementOf(name: string, value: Json, { f, type }: Pick<Op, 'f' | 'type'>): Statement | undefined {
  const role = roleOf(name);
  if (role === 'success') {
    const isGeneral = /^(?:is_|was_)?(?:ok|succe)/.test(plainName(name));
    if (value === true) return isGeneral ? 'ok' : undefined;
    // For a conditional call, false is the result.
    if (!reportsNoEffect(name, value, f) || conditionalCalls.has(f)) return undefined;
    return isGeneral ? 'error' : 'fail';
  }
  if (saysUnanswered(name, value) && role !== undefined) return 'error';
  if (role === 'failure') return reportsError(name, value, f) ? errorStatement(name) : undefined;
  if (typeof value === 'object' || (role !== 'status' && role !== 'result')) return undefined;
  const word = plainName(String(value));
  if (role === 'result')
    return /^(?:ok|fail|info)$/.test(word) && isUpdate(f) ? outcomes.get(word) : undefined;
  const status = statusOutcome(word);
  // "Not found" and "not modified" are answers.
  if (status !== undefined && !isUpdate(f) && /[34]04|found/.test(word)) return undefined;
  if (status === 'info' || (status === 'fail' && type === 'info') || vagueFailures.includes(word))
    return 'error';
  return status ?? outcomes.get(word) ?? (reportsError(name, value, f) ? errorStatement(word) : undefined);
}

/** Whether the call needs no key to find, and returns no data. */
const isUpdate = (f: string): boolean =>
  !readCalls.has(f) && !/^(?:delete|del|remove|dequeue|pop|list)$/.test(f);

export function errorStatement(text: string): 'fail' | 'error' {
  return /abort|reject|rolled|mismatch|precondition/i.test(text) ? 'fail' : 'error';
}
