// The HTTP API of the register, which docs/reference/register-api.md describes. Pure: parses requests and formats replies. A KEY is percent-encoded, and
// `definite` in an error refers to this request only, not to an earlier one with the same sequence number.

import type { RegisterCommand, Transaction } from '../../state-machine/command.ts';
import type { OperationResult } from '../../state-machine/operation.ts';
import { errorKinds, isDefinite } from '../client-errors.ts';
import type { HttpReply, HttpRequest } from '../host.ts';
import type { Consistency, Reply, Request } from '../request.ts';
import {
  addBody,
  casBody,
  membershipChangeOf,
  parseAs,
  parseBody,
  Refusal,
  rejectLongKey,
  sessionBody,
  snapshotBody,
  transactionOf,
  transferBody,
} from './request-body.ts';

type ParsedRequest =
  | { readonly kind: 'status' }
  | { readonly kind: 'metrics' }
  | { readonly kind: 'ping' }
  | { readonly kind: 'snapshot'; readonly keepEntries?: number }
  | { readonly kind: 'request'; readonly request: Request }
  | { readonly kind: 'refused'; readonly reply: Reply };

/** Never throws: an invalid request gives a refusal, which is definite. */
export function parseHttpRequest(http: HttpRequest): ParsedRequest {
  try {
    return parsePath(http);
  } catch (error) {
    if (error instanceof Refusal) return { kind: 'refused', reply: error.reply };
    throw error;
  }
}

export function formatReply(reply: Reply): HttpReply {
  if (reply.kind === 'error') {
    const { code, message } = reply;
    const error = { code, message, definite: isDefinite(code) };
    return { status: errorKinds[code].status, body: JSON.stringify({ error }) };
  }
  return { status: 200, body: JSON.stringify(bodyOf(reply)) };
}

function bodyOf(reply: Exclude<Reply, { kind: 'error' }> | OperationResult): unknown {
  switch (reply.kind) {
    case 'found':
      return reply.found;
    case 'written':
      return { written: true };
    case 'deleted':
      return { deleted: true };
    case 'swapped':
      return { swapped: true };
    case 'mismatch':
      return { swapped: false, found: reply.found };
    case 'appended':
      return { appended: true, length: reply.length };
    case 'no-list':
      return { appended: false, found: reply.found };
    case 'added':
      return { added: true, value: reply.value };
    case 'no-integer':
      return { added: false, found: reply.found };
    case 'list-full':
      return { appended: false };
    case 'transacted':
      return { branch: reply.branch, results: reply.results.map(bodyOf) };
    case 'session-opened':
      return { session: reply.session };
    case 'session-closed':
      return { closed: true };
    case 'membership':
      return { membership: reply.membership };
    case 'transferred':
      return { transferred: true };
    default:
      return reply satisfies never;
  }
}

const paths =
  'paths are /registers/KEY, /registers/KEY/cas, /registers/KEY/append, /registers/KEY/add, /txn, /sessions, ' +
  '/sessions/SESSION, /status, /metrics, /ping, /membership, /transfer, /snapshot';

function parsePath(http: HttpRequest): ParsedRequest {
  switch (http.path) {
    case '/status':
      return allow(http, 'GET') && { kind: 'status' };
    case '/metrics':
      return allow(http, 'GET') && { kind: 'metrics' };
    case '/ping':
      return allow(http, 'GET') && { kind: 'ping' };
    case '/snapshot':
      return allow(http, 'POST') && { kind: 'snapshot', ...parseAs(http, snapshotBody) };
    default:
      return { kind: 'request', request: parseRequest(http) };
  }
}

function parseRequest(http: HttpRequest): Request {
  const [, name = '', rest, queryText = ''] = /^\/(\w+)(?:\/([^?]*))?(?:\?(.*))?$/.exec(http.path) ?? [];
  const hasQuery = http.path.includes('?');
  if (name === 'registers' && rest !== undefined)
    return parseRegisterRequest(http, rest, parseQuery(queryText));
  if (name === 'txn' && rest === undefined) return parseTransaction(http, parseQuery(queryText));
  if (name === 'sessions' && /^\d{1,15}$/.test(rest ?? '') && !hasQuery) {
    return allow(http, 'DELETE') && { op: 'close-session', session: Number(rest) };
  }
  if (rest === undefined && !hasQuery) {
    if (name === 'sessions')
      return allow(http, 'POST') && { op: 'open-session', ...parseAs(http, sessionBody) };
    if (name === 'membership') return allow(http, 'POST') && membershipChangeOf(http);
    if (name === 'transfer') return allow(http, 'POST') && { op: 'transfer', ...parseAs(http, transferBody) };
  }
  throw new Refusal('not-found', paths);
}

function parseRegisterRequest(http: HttpRequest, rest: string, query: Query): Request {
  const [, segment, action] = /^([^/]+)(?:\/(cas|append|add))?$/.exec(rest) ?? [];
  if (segment === undefined) throw new Refusal('not-found', paths);
  const key = parseKey(segment);
  allow(http, ...(action === undefined ? ['GET', 'PUT'] : ['POST']));
  switch (action) {
    case 'cas':
      return inSession({ op: 'cas', key, ...parseAs(http, casBody) }, query);
    case 'append':
      return inSession({ op: 'append', key, value: parseBody(http) }, query);
    case 'add':
      return inSession({ op: 'add', key, amount: parseAs(http, addBody) }, query);
    case undefined:
    default:
      if (http.method === 'PUT') return inSession({ op: 'write', key, value: parseBody(http) }, query);
      return readWith({ key }, query);
  }
}

/** Returns true, or throws Refusal. */
function allow({ method, path }: HttpRequest, ...allowed: readonly string[]): true {
  if (allowed.includes(method)) return true;
  throw new Refusal('method-not-allowed', `${method} ${path}; allowed: ${allowed.join(', ')}`);
}

interface Query {
  readonly consistency?: Consistency;
  readonly session?: number;
  readonly sequence?: number;
}

/** Throws Refusal, as for an unknown path if a parameter is unknown. */
function parseQuery(text: string): Query {
  if (text === '') return {};
  const query: { -readonly [Name in keyof Query]: Query[Name] } = {};
  const seen = new Set<string>();
  for (const [name, value] of new URLSearchParams(text)) {
    if (seen.has(name)) throw new Refusal('bad-request', `${name} appears twice`);
    seen.add(name);
    if (name === 'consistency') {
      if (value === 'lease' || value === 'stale') query.consistency = value;
      else if (value !== 'linearizable')
        throw new Refusal('bad-request', 'consistency must be linearizable, lease or stale');
    } else if (name === 'session' || name === 'sequence') {
      if (!/^\d{1,15}$/.test(value))
        throw new Refusal('bad-request', `${name} must be a non-negative integer of at most 15 digits`);
      query[name] = Number(value);
    } else {
      const unknown = JSON.stringify(name.slice(0, 40));
      throw new Refusal('not-found', `parameters are consistency, session and sequence, not ${unknown}`);
    }
  }
  return query;
}

function readWith(what: { readonly key: string } | { readonly txn: Transaction }, query: Query): Request {
  const { consistency, session, sequence } = query;
  if (session !== undefined || sequence !== undefined) {
    throw new Refusal('bad-request', 'a read takes no session and no sequence');
  }
  return { op: 'read', ...what, ...(consistency !== undefined && { consistency }) };
}

function inSession(command: RegisterCommand, { consistency, session, sequence }: Query): Request {
  if (consistency !== undefined) throw new Refusal('bad-request', 'only a read takes a consistency');
  if (session === undefined && sequence === undefined) return command;
  if (session === undefined || sequence === undefined) {
    throw new Refusal('bad-request', 'session and sequence must be given together');
  }
  return { op: 'once', session, sequence, command };
}

function parseTransaction(http: HttpRequest, query: Query): Request {
  allow(http, 'POST');
  const txn = transactionOf(http);
  const onlyReads = [...txn.then, ...txn.else].every(({ op }) => op === 'read');
  const isRead = onlyReads && query.session === undefined && query.sequence === undefined;
  return isRead ? readWith({ txn }, query) : inSession(txn, query);
}

function parseKey(segment: string): string {
  try {
    const key = decodeURIComponent(segment);
    rejectLongKey(key);
    return key;
  } catch (error) {
    if (error instanceof Refusal) throw error;
    throw new Refusal('bad-request', `the key ${segment} is not percent-encoded UTF-8`);
  }
}
