import { describe, expect, test } from 'vitest';
import { errorKinds, type ServerErrorCode } from '../client-errors.ts';
import { errorReply, type Request } from '../request.ts';
import { formatReply, parseHttpRequest } from './api.ts';

function parse(method: string, path: string, body: string | Uint8Array = '', tooLarge = false) {
  return parseHttpRequest({ method, path, body: Buffer.from(body as string), tooLarge });
}

function refusalOf(asked: ReturnType<typeof parse>): string {
  return asked.kind === 'refused' && asked.reply.kind === 'error' ? asked.reply.code : `taken: ${asked.kind}`;
}

describe('the HTTP API', () => {
  test('parses each request', () => {
    expect(parse('GET', '/status')).toEqual({ kind: 'status' });
    expect(parse('GET', '/ping')).toEqual({ kind: 'ping' });
    expect(parse('GET', '/registers/a%2Fb%20%C3%BC')).toEqual({
      kind: 'request',
      request: { op: 'read', key: 'a/b ü' },
    });
    expect(parse('PUT', '/registers/a', ' {"x": [1, null]} ')).toEqual({
      kind: 'request',
      request: { op: 'write', key: 'a', value: { x: [1, null] } },
    });
    expect(parse('POST', '/registers/a/cas', '{"to":2,"from":null}')).toEqual({
      kind: 'request',
      request: { op: 'cas', key: 'a', from: null, to: 2 },
    });
    const requests: readonly (readonly [string, string, string, Request])[] = [
      ['POST', '/registers/a/append', '[1]', { op: 'append', key: 'a', value: [1] }],
      ['POST', '/registers/a/add', '-3', { op: 'add', key: 'a', amount: -3 }],
      ['GET', '/registers/a?consistency=linearizable', '', { op: 'read', key: 'a' }],
      ['GET', '/registers/a?consistency=lease', '', { op: 'read', key: 'a', consistency: 'lease' }],
      ['GET', '/registers/a?consistency=stale', '', { op: 'read', key: 'a', consistency: 'stale' }],
      [
        'PUT',
        '/registers/a?session=3&sequence=7',
        '1',
        { op: 'once', session: 3, sequence: 7, command: { op: 'write', key: 'a', value: 1 } },
      ],
      [
        'POST',
        '/txn',
        '{"if":[{"key":"a","absent":true}],"then":[{"op":"add","key":"a","amount":1}]}',
        {
          op: 'txn',
          if: [{ key: 'a', absent: true }],
          then: [{ op: 'add', key: 'a', amount: 1 }],
          else: [],
        },
      ],
      [
        'POST',
        '/txn?consistency=lease',
        '{"then":[{"op":"read","key":"a"}]}',
        {
          op: 'read',
          txn: { op: 'txn', if: [], then: [{ op: 'read', key: 'a' }], else: [] },
          consistency: 'lease',
        },
      ],
      ['POST', '/sessions', '', { op: 'open-session', idleMs: 60_000 }],
      ['POST', '/sessions', '{"idleMs":500}', { op: 'open-session', idleMs: 500 }],
      ['DELETE', '/sessions/12', '', { op: 'close-session', session: 12 }],
      ['POST', '/transfer', '', { op: 'transfer' }],
      ['POST', '/transfer', '{"to":"n2"}', { op: 'transfer', to: 'n2' }],
      [
        'POST',
        '/membership',
        '{"add":"n4","address":"[::1]:7"}',
        { op: 'add-node', node: 'n4', address: '[::1]:7' },
      ],
      ['POST', '/membership', '{"remove":"n4"}', { op: 'remove-node', node: 'n4' }],
      ['POST', '/membership', '{"remove":"n4","joined":7}', { op: 'remove-node', node: 'n4', joined: 7 }],
      ['POST', '/membership', '{"voters":["a","b"]}', { op: 'set-voters', voters: ['a', 'b'] }],
    ];
    for (const [method, path, body, request] of requests) {
      expect(parse(method, path, body), `${method} ${path}`).toEqual({ kind: 'request', request });
    }
    expect([parse('GET', '/metrics'), parse('POST', '/snapshot')]).toEqual([
      { kind: 'metrics' },
      { kind: 'snapshot' },
    ]);
    expect(parse('POST', '/snapshot', '{"keepEntries":0}')).toEqual({ kind: 'snapshot', keepEntries: 0 });
  });

  test('refuses invalid requests definitely', () => {
    const refused: readonly (readonly [string, ReturnType<typeof parse>])[] = [
      ['not-found', parse('GET', '/')],
      ['not-found', parse('GET', '/registers/')],
      ['not-found', parse('GET', '/registers/a/b')],
      ['not-found', parse('GET', '/registers/a?stale=true')],
      ['not-found', parse('GET', 'http://elsewhere/status')],
      ['not-found', parse('PUT', '/registers/a?sesion=1', '1')],
      ['not-found', parse('GET', '/sessions/1x')],
      ['method-not-allowed', parse('GET', '/sessions')],
      ['method-not-allowed', parse('GET', '/sessions/1')],
      ['method-not-allowed', parse('GET', '/snapshot')],
      ['bad-request', parse('POST', '/snapshot', '{"keepEntries":-1}')],
      ['bad-request', parse('POST', '/snapshot', '{"keepEntries":1,"now":true}')],
      ['bad-request', parse('POST', '/snapshot', '[]')],
      ['bad-request', parse('GET', '/registers/a?consistency=eventual')],
      ['bad-request', parse('PUT', '/registers/a?consistency=stale', '1')],
      ['bad-request', parse('PUT', '/registers/a?session=1', '1')],
      ['bad-request', parse('PUT', '/registers/a?session=1&sequence=-1', '1')],
      ['bad-request', parse('PUT', '/registers/a?session=1&session=2&sequence=1', '1')],
      ['bad-request', parse('GET', '/registers/a?session=1&sequence=1')],
      ['bad-request', parse('POST', '/registers/a/add', '1.5')],
      ['bad-request', parse('POST', '/registers/a/add', '"1"')],
      ['method-not-allowed', parse('GET', '/txn')],
      ['bad-request', parse('POST', '/txn', '[]')],
      ['bad-request', parse('POST', '/txn', '{"op":"txn"}')],
      ['bad-request', parse('POST', '/txn', '{"unless":[]}')],
      ['bad-request', parse('POST', '/txn', '{"then":[{"op":"add","key":"a"}]}')],
      ['bad-request', parse('POST', '/txn', '{"then":[{"op":"read","key":""}]}')],
      ['bad-request', parse('POST', '/txn?consistency=stale', '{"then":[{"op":"delete","key":"a"}]}')],
      ['too-large', parse('POST', '/txn', `{"then":[{"op":"read","key":"${'k'.repeat(1025)}"}]}`)],
      [
        'too-large',
        parse('POST', '/txn', `{"if":[${'{"key":"a","value":1},'.repeat(128)}{"key":"a","value":1}]}`),
      ],
      ['bad-request', parse('POST', '/sessions', '{"idleMs":0}')],
      ['bad-request', parse('POST', '/sessions', '{"idleMs":50,"name":"x"}')],
      ['bad-request', parse('POST', '/transfer', '{"to":""}')],
      ['bad-request', parse('POST', '/transfer', '["n2"]')],
      ['bad-request', parse('POST', '/membership', '{"add":"n4"}')],
      ['bad-request', parse('POST', '/membership', '{"remove":"n4","joined":-1}')],
      ['bad-request', parse('POST', '/membership', '{"promote":"n4","joined":7}')],
      ['bad-request', parse('POST', '/membership', '{"remove":"n4","promote":"n5"}')],
      ['bad-request', parse('PUT', '/registers/a', '['.repeat(90) + ']'.repeat(90))],
      ['bad-request', parse('PUT', '/registers/a', '['.repeat(30_000) + ']'.repeat(30_000))],
      ['too-large', parse('POST', '/sessions', '', true)],
      ['method-not-allowed', parse('POST', '/status')],
      ['method-not-allowed', parse('PUT', '/ping', '1')],
      ['method-not-allowed', parse('DELETE', '/registers/a')],
      ['method-not-allowed', parse('PUT', '/registers/a/cas', '{"from":1,"to":2}')],
      ['bad-request', parse('GET', '/registers/%ff')],
      ['bad-request', parse('GET', '/registers/%')],
      ['bad-request', parse('PUT', '/registers/a', '')],
      ['bad-request', parse('PUT', '/registers/a', '{')],
      ['bad-request', parse('PUT', '/registers/a', 'NaN')],
      ['bad-request', parse('PUT', '/registers/a', '1e999')],
      ['bad-request', parse('PUT', '/registers/a', '[[1e999]]')],
      ['bad-request', parse('PUT', '/registers/a', Buffer.from('"\xff"', 'latin1'))],
      ['bad-request', parse('POST', '/registers/a/cas', '{"from":1}')],
      ['bad-request', parse('POST', '/registers/a/cas', '{"from":1,"to":2,"if":3}')],
      ['bad-request', parse('POST', '/registers/a/cas', '[1,2]')],
      ['bad-request', parse('POST', '/registers/a/cas', 'null')],
      ['too-large', parse('PUT', '/registers/a', '', true)],
      ['too-large', parse('GET', `/registers/${'k'.repeat(1025)}`)],
    ];
    for (const [code, asked] of refused) expect(refusalOf(asked)).toBe(code);
  });

  test('stores values with the type that was sent', () => {
    const stored = (body: string) => parse('PUT', '/registers/a', body);
    for (const [body, value] of [
      ['3', 3],
      ['"3"', '3'],
      ['[3]', [3]],
      ['3.0', 3],
      ['null', null],
      ['""', ''],
    ] as const) {
      expect(stored(body)).toStrictEqual({ kind: 'request', request: { op: 'write', key: 'a', value } });
    }
  });

  test('distinguishes absent from null', () => {
    expect(formatReply({ kind: 'found', found: {} })).toEqual({ status: 200, body: '{}' });
    expect(formatReply({ kind: 'found', found: { value: null } }).body).toBe('{"value":null}');
    expect(formatReply({ kind: 'mismatch', found: {} }).body).toBe('{"swapped":false,"found":{}}');
  });

  test('reports the results of append and add', () => {
    const bodies = [
      formatReply({ kind: 'appended', length: 2 }),
      formatReply({ kind: 'no-list', found: { value: 1 } }),
      formatReply({ kind: 'added', value: 3 }),
      formatReply({ kind: 'no-integer', found: { value: [] } }),
    ].map(({ status, body }) => `${status} ${body}`);
    expect(bodies).toEqual([
      '200 {"appended":true,"length":2}',
      '200 {"appended":false,"found":{"value":1}}',
      '200 {"added":true,"value":3}',
      '200 {"added":false,"found":{"value":[]}}',
    ]);
  });

  test('errors have their code, message and whether they are definite', () => {
    for (const [code, kind] of Object.entries(errorKinds)) {
      if (!('status' in kind)) continue;
      const { status, body } = formatReply(errorReply(code as ServerErrorCode));
      expect(status).toBe(kind.status);
      expect(status).toBeGreaterThanOrEqual(400);
      expect(JSON.parse(body)).toEqual({
        error: { code, message: kind.sentence, definite: kind.definite },
      });
    }
  });
});
