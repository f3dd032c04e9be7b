// Translates calls to requests of the register's HTTP API, and replies to outcomes: ok (happened), fail (did not happen),
// info (unknown). Pure.

import type { Call, Outcome } from '../../../checkers/history/operation.ts';
import { canonicalJson, isJsonObject, type Json, sameValue } from '../../../checkers/json.ts';
import { type ErrorCode, errorKinds, isDefinite } from '../server/client-errors.ts';
import type { Consistency } from '../server/request.ts';
import { type JsonObject, parseObject } from './json-object.ts';
import { onlyReads, transactionBody, transactionOutcome } from './transaction-call.ts';

export interface ApiRequest {
  readonly method: 'GET' | 'PUT' | 'POST';
  readonly path: string;
  readonly body?: string;
}

/** Throws TypeError if the register has no such call or JSON cannot represent its value. */
export function requestOf(call: Call, reads?: Consistency): ApiRequest {
  if (call.f === 'txn') {
    const path = reads !== undefined && onlyReads(call) ? `/txn?consistency=${reads}` : '/txn';
    return { method: 'POST', path, body: canonicalJson(transactionBody(call.value)) };
  }
  if (call.key === undefined || call.key === '') throw new TypeError(`a ${call.f} needs a key`);
  const path = `/registers/${encodeURIComponent(call.key)}`;
  switch (call.f) {
    case 'read':
      return { method: 'GET', path: reads === undefined ? path : `${path}?consistency=${reads}` };
    case 'write':
      if (call.value === undefined) throw new TypeError('a write needs a value');
      return { method: 'PUT', path, body: canonicalJson(call.value) };
    case 'delete':
      return {
        method: 'POST',
        path: '/txn',
        body: canonicalJson({ then: [{ op: 'delete', key: call.key }] }),
      };
    case 'cas': {
      const [from, to, ...rest] = Array.isArray(call.value) ? (call.value as readonly Json[]) : [];
      if (from === undefined || to === undefined || rest.length > 0) {
        throw new TypeError('a cas needs a value of the form [from, to]');
      }
      return {
        method: 'POST',
        path: `${path}/cas`,
        body: `{"from":${canonicalJson(from)},"to":${canonicalJson(to)}}`,
      };
    }
    case 'append':
      if (call.value === undefined) throw new TypeError('an append needs a value');
      return { method: 'POST', path: `${path}/append`, body: canonicalJson(call.value) };
    case 'add':
      if (!Number.isSafeInteger(call.value)) throw new TypeError('an add needs an integer');
      return { method: 'POST', path: `${path}/add`, body: canonicalJson(call.value as Json) };
    default:
      throw new TypeError(`the register does not support ${call.f}`);
  }
}

/** A reply that is not clearly understood gives `info`, never a guess. */
export function outcomeOf(call: Call, status: number, body: string): Outcome {
  const reply = parseObject(body);
  if (reply === undefined) return failure(call, 'unintelligible', `status ${status}: ${excerpt(body)}`);
  const outcome = status === 200 ? successOutcome(call, reply) : errorOutcome(call, reply);
  return outcome ?? failure(call, 'unintelligible', `status ${status}: ${excerpt(body)}`);
}

/** The outcome of a call with this error: `fail` if the error is definite or the call is a read, else `info`. */
export function failure(call: Call, code: ErrorCode, detail?: string): Outcome {
  const { sentence } = errorKinds[code];
  return failedOutcome(
    call,
    code,
    detail === undefined ? sentence : `${sentence}: ${detail}`,
    isDefinite(code),
  );
}

/** For errors that are not in the table, such as errors from other stores. */
export function failedOutcome(call: Call, code: string, message: string, definite: boolean): Outcome {
  return { type: definite || onlyReads(call) ? 'fail' : 'info', error: { code, message } };
}

function casMismatch(found: { readonly value?: Json }): Outcome {
  const error = { code: 'cas-mismatch', message: errorKinds['cas-mismatch'].sentence };
  return { type: 'fail', error, found };
}

function successOutcome(call: Call, reply: JsonObject): Outcome | undefined {
  switch (call.f) {
    case 'read': {
      const found = foundOf(reply);
      return found && { type: 'ok', ...found };
    }
    case 'write':
      return reply['written'] === true ? { type: 'ok' } : undefined;
    case 'delete':
      return sameValue(reply['results'], [{ deleted: true }]) ? { type: 'ok' } : undefined;
    case 'cas': {
      if (reply['swapped'] === true) return { type: 'ok' };
      const found = isJsonObject(reply['found']) ? foundOf(reply['found']) : undefined;
      if (reply['swapped'] !== false || found === undefined) return undefined;
      return casMismatch(found);
    }
    case 'append':
      if (reply['appended'] === true) return { type: 'ok' };
      return reply['appended'] === false ? failure(call, 'no-list') : undefined;
    case 'add': {
      const { value } = reply;
      if (reply['added'] === true && Number.isSafeInteger(value)) return { type: 'ok', value: value as Json };
      return reply['added'] === false ? failure(call, 'no-integer') : undefined;
    }
    case 'txn':
      return transactionOutcome(call, reply);
    default:
      return undefined;
  }
}

/** Only `{}` and `{value}` are valid: an unexpected object without `value` must not be read as "absent". */
function foundOf(object: JsonObject): { readonly value?: Json } | undefined {
  const { value, ...rest } = object;
  if (Object.keys(rest).length > 0) return undefined;
  return value === undefined ? {} : { value };
}

/** Definite only if both the server and the table of errors say so. */
function errorOutcome(call: Call, reply: JsonObject): Outcome | undefined {
  const error = reply['error'];
  if (!isJsonObject(error)) return undefined;
  const { code, message, definite } = error;
  if (typeof code !== 'string' || typeof message !== 'string') return undefined;
  return failedOutcome(call, code, message, definite === true && isDefinite(code));
}

function excerpt(body: string): string {
  return JSON.stringify(body.length > 100 ? `${body.slice(0, 100)}…` : body);
}
