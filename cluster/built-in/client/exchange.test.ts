import { describe, expect, test } from 'vitest';
import type { Call } from '../../../checkers/history/operation.ts';
import { errorKinds, isDefinite } from '../server/client-errors.ts';
import { failure, outcomeOf, requestOf } from './exchange.ts';

const read: Call = { f: 'read', key: 'a' };
const write: Call = { f: 'write', key: 'a', value: 1 };
const cas: Call = { f: 'cas', key: 'a', value: [1, 2] };

function error(code: string, definite: boolean): string {
  return JSON.stringify({ error: { code, message: 'm', definite } });
}

describe('requestOf', () => {
  test('makes one request for each call', () => {
    expect(requestOf(read)).toEqual({ method: 'GET', path: '/registers/a' });
    expect(requestOf(write)).toEqual({ method: 'PUT', path: '/registers/a', body: '1' });
    expect(requestOf(cas)).toEqual({ method: 'POST', path: '/registers/a/cas', body: '{"from":1,"to":2}' });
  });

  test('adds the consistency of reads if it is not the default', () => {
    const read = { f: 'read', key: 'a' };
    expect(requestOf(read, 'stale').path).toBe('/registers/a?consistency=stale');
    expect(requestOf(read, 'lease').path).toBe('/registers/a?consistency=lease');
    expect(requestOf({ f: 'write', key: 'a', value: 1 }, 'stale').path).toBe('/registers/a');
  });

  test('append and add are single requests, and their replies give the outcome', () => {
    const append: Call = { f: 'append', key: 'a', value: [1] };
    const add: Call = { f: 'add', key: 'a', value: -2 };
    expect(requestOf(append)).toEqual({ method: 'POST', path: '/registers/a/append', body: '[1]' });
    expect(requestOf(add)).toEqual({ method: 'POST', path: '/registers/a/add', body: '-2' });
    expect(() => requestOf({ ...add, value: 1.5 })).toThrow('an add needs an integer');
    expect(() => requestOf({ f: 'append', key: 'a' })).toThrow('an append needs a value');
    expect(outcomeOf(append, 200, '{"appended":true,"length":3}')).toEqual({ type: 'ok' });
    expect(outcomeOf(add, 200, '{"added":true,"value":5}')).toEqual({ type: 'ok', value: 5 });
    for (const [call, body, code] of [
      [append, '{"appended":false,"found":{"value":1}}', 'no-list'],
      [add, '{"added":false,"found":{"value":[]}}', 'no-integer'],
    ] as const) {
      expect(outcomeOf(call, 200, body)).toMatchObject({ type: 'fail', error: { code } });
    }
    for (const body of ['{}', '{"added":true}', '{"added":true,"value":"5"}', '{"appended":1}']) {
      expect(outcomeOf(add, 200, body), body).toMatchObject({ type: 'info' });
      expect(outcomeOf(append, 200, body), body).toMatchObject({ type: 'info' });
    }
  });

  test('txn takes micro-operations, and returns what they read', () => {
    const micro = [
      ['append', 'x', 1],
      ['r', 'x', null],
      ['r', 3, null],
    ];
    const call: Call = { f: 'txn', value: micro };
    expect(requestOf(call)).toEqual({
      method: 'POST',
      path: '/txn',
      body: '{"then":[{"key":"x","op":"append","value":1},{"key":"x","op":"read"},{"key":"3","op":"read"}]}',
    });
    const reply = '{"branch":"then","results":[{"appended":true,"length":1},{"value":[1],"version":7},{}]}';
    expect(outcomeOf(call, 200, reply)).toEqual({
      type: 'ok',
      value: [
        ['append', 'x', 1],
        ['r', 'x', [1]],
        ['r', 3, null],
      ],
    });
    expect(outcomeOf(call, 200, '{"branch":"then","results":[]}')).toMatchObject({ type: 'info' });
    expect(() => requestOf({ f: 'txn', value: [['read', 'x']] })).toThrow(
      'not a micro-operation: ["read","x"]',
    );
  });

  test('txn takes a transaction with conditions, and returns branch and results', () => {
    const call: Call = { f: 'txn', value: { if: [{ key: 'a', value: 1 }], then: [] } };
    expect(requestOf(call).body).toBe('{"if":[{"key":"a","value":1}],"then":[]}');
    expect(outcomeOf(call, 200, '{"branch":"else","results":[]}')).toEqual({
      type: 'ok',
      value: { branch: 'else', results: [] },
    });
  });

  test('transactions that only read are requested with their consistency, and fail without a result', () => {
    const call: Call = { f: 'txn', value: [['r', 'x', null]] };
    expect(requestOf(call, 'lease').path).toBe('/txn?consistency=lease');
    expect(failure(call, 'timeout').type).toBe('fail');
  });

  test('a key may contain any character', () => {
    expect(requestOf({ f: 'read', key: 'a/b?c %ü' }).path).toBe('/registers/a%2Fb%3Fc%20%25%C3%BC');
  });

  test('values keep their types, and values that JSON cannot represent are refused', () => {
    const bodyOf = (value: NonNullable<Call['value']> | null) => requestOf({ ...write, value }).body;
    expect(bodyOf('3')).toBe('"3"');
    expect(bodyOf(3.0)).toBe('3');
    expect(bodyOf([3])).toBe('[3]');
    expect(bodyOf(-0)).toBe('0');
    expect(bodyOf(null)).toBe('null');
    for (const value of [Number.NaN, Number.POSITIVE_INFINITY, [Number.NaN]]) {
      expect(() => bodyOf(value)).toThrow('not a JSON value');
    }
    expect(() => requestOf({ f: 'write', key: 'a' })).toThrow('a write needs a value');
    expect(() => requestOf({ f: 'cas', key: 'a', value: [1] })).toThrow('of the form [from, to]');
  });
});

describe('outcomeOf', () => {
  test('successful calls are ok', () => {
    expect(outcomeOf(read, 200, '{"value":7}')).toEqual({ type: 'ok', value: 7 });
    expect(outcomeOf(write, 200, '{"written":true}')).toEqual({ type: 'ok' });
    expect(outcomeOf(cas, 200, '{"swapped":true}')).toEqual({ type: 'ok' });
  });

  test('an absent key is not null', () => {
    expect(outcomeOf(read, 200, '{}')).toEqual({ type: 'ok' });
    expect(outcomeOf(read, 200, '{"value":null}')).toEqual({ type: 'ok', value: null });
  });

  test('a mismatched cas is a definite fail with the value that was found', () => {
    const mismatch = (found: string) => outcomeOf(cas, 200, `{"swapped":false,"found":${found}}`);
    expect(mismatch('{"value":3}')).toMatchObject({
      type: 'fail',
      error: { code: 'cas-mismatch' },
      found: { value: 3 },
    });
    expect(mismatch('{}')).toMatchObject({ type: 'fail', found: {} });
    expect(mismatch('3')).toMatchObject({ type: 'info', error: { code: 'unintelligible' } });
  });

  test('a write completes without a value, whatever the reply contains', () => {
    expect(outcomeOf(write, 200, '{"written":true,"value":99,"revision":5}')).toEqual({ type: 'ok' });
  });

  test('values in replies keep their types', () => {
    for (const [text, value] of [
      ['3', 3],
      ['3.0', 3],
      ['"3"', '3'],
      ['[3]', [3]],
      ['-0', 0],
    ] as const) {
      expect(outcomeOf(read, 200, `{"value":${text}}`)).toStrictEqual({ type: 'ok', value });
    }
    expect(outcomeOf(write, 200, '{"value":1e999}')).toMatchObject({ type: 'info' });
  });

  test('after an unknown server error, writes and cas are info', () => {
    for (const call of [write, cas]) {
      for (const body of ['', 'Internal Server Error', '{}', '{"error":{}}', '[]', 'null', '{"error":"x"}']) {
        const outcome = outcomeOf(call, 500, body);
        expect(outcome, body).toMatchObject({ type: 'info', error: { code: 'unintelligible' } });
      }
    }
  });

  test('an unclear success is info, never ok', () => {
    for (const body of ['', '{}', '{"written":false}', '{"written":1}', '{"written":true', '{"swapped":1}']) {
      expect(outcomeOf(write, 200, body), body).toMatchObject({ type: 'info' });
      expect(outcomeOf(cas, 200, body), body).toMatchObject({ type: 'info' });
    }
    expect(outcomeOf(read, 200, '{"written":true}')).toMatchObject({ type: 'fail' });
    expect(outcomeOf(write, 503, '{"written":true}')).toMatchObject({ type: 'info' });
  });

  test('failed reads are always fail', () => {
    for (const code of Object.keys(errorKinds)) {
      expect(outcomeOf(read, 503, error(code, false)).type, code).toBe('fail');
    }
    expect(outcomeOf(read, 500, 'garbage').type).toBe('fail');
  });

  test('refusals by followers are definite, those by deposed leaders are not', () => {
    expect(outcomeOf(write, 503, error('not-leader', true)).type).toBe('fail');
    expect(outcomeOf(write, 503, error('no-leader', true)).type).toBe('fail');
    expect(outcomeOf(write, 503, error('abandoned', false)).type).toBe('info');
  });

  test('an abandoned request is info, even if the server calls it definite', () => {
    expect(outcomeOf(write, 503, error('abandoned', true)).type).toBe('info');
    expect(outcomeOf(cas, 503, error('forward-lost', true)).type).toBe('info');
  });

  test('an unknown error code is info', () => {
    for (const code of ['brand-new', 'toString', '__proto__', '']) {
      expect(outcomeOf(write, 503, error(code, true)), code).toMatchObject({ type: 'info', error: { code } });
      expect(isDefinite(code), code).toBe(false);
    }
  });

  test('listed errors are fail if they are definite, and info otherwise', () => {
    for (const [code, { definite, sentence }] of Object.entries(errorKinds)) {
      expect(outcomeOf(write, 503, error(code, definite)).type, code).toBe(definite ? 'fail' : 'info');
      expect(sentence, code).not.toBe('');
    }
    expect(failure(write, 'connection-lost', 'ECONNRESET')).toEqual({
      type: 'info',
      error: {
        code: 'connection-lost',
        message: 'the connection ended after the request had been sent: ECONNRESET',
      },
    });
  });
});
