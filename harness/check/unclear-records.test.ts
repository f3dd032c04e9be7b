// Records whose fields could be taken for something that they are not.

import { expect, it } from 'vitest';
import { checkText } from './recorded-file.fixture.ts';

/** One record for each call, one after another. */
const records = (...calls: object[]) =>
  JSON.stringify(calls.map((call, at) => ({ ...call, call: 10 * at + 10, return: 10 * at + 15 })));
const put = (value: unknown, more = {}) => ({ op: 'put', key: 'x', value, ...more });
const get = (value: unknown, more = {}) => ({ op: 'get', key: 'x', value, ...more });
const nested = (op: string | number, input: object, output: unknown, more = {}) => ({
  Input: { Op: op, Key: 'x', ...input },
  Output: output,
  ...more,
});
const events = (...all: object[]) => all.map((event) => `${JSON.stringify(event)}\n`).join('');
const pair = (id: number, call: object, end: object) => [
  { kind: 'call', id, ...call },
  { kind: 'return', id, ...end },
];
const document = (name: string) => ({ value: 1, status: 'ok', name });

it.each<[string, string, RegExp]>([
  ['req is a number', records(put(1, { req: 3 }), put(2, { req: 2 }), get(1, { req: 1 })), /^INVALID/],
  [
    'type is the function',
    records({ type: 'write', kind: 'a', value: 1 }, { type: 'read', value: 1 }),
    /^VALID/,
  ],
  [
    'kind is the function',
    records({ kind: 'write', type: 'ok', value: 1 }, { kind: 'read', type: 'ok' }),
    /^INVALID/,
  ],
  [
    'only reads have success',
    records(put(1), get(1, { success: true }), get(0, { success: false })),
    /^VALID/,
  ],
  ['only writes have acked', records(put(1, { acked: true }), put(2, { acked: true }), get(1)), /^INVALID/],
  [
    'pending is a count',
    records(put(1, { pending: 0 }), put(2, { pending: 1 }), get(1, { pending: 2 })),
    /^INVALID/,
  ],
  ['a write is null too', records(put('', { is_null: true }), get('', { is_null: true })), /^VALID/],
  [
    'a reply has a status',
    records(
      put(1, { status: 'ok', response: { status: 200 } }),
      get(1, { status: 'ok', response: { status: 200 } }),
    ),
    /^VALID/,
  ],
  [
    'a write of "" follows a read of it',
    records(get(''), put('a'), put(''), get('')),
    /^UNKNOWN.*--initial '""'/,
  ],
  ['a deleted key is 0', records(put(1), { op: 'delete', key: 'x' }, get(0)), /^UNKNOWN.*markers-are-absent/],
  [
    'an add returns nothing',
    records(nested('increment', { Value: 1 }, { Value: 0 }), nested('read', {}, { Value: 1 })),
    /^VALID/,
  ],
  [
    'a document is returned',
    records(nested('put', { Value: document('a') }, null), nested('get', {}, document('a'))),
    /^VALID/,
  ],
  [
    'a document is the input',
    records(
      { op: 'put', input: document('a') },
      { op: 'put', input: document('b') },
      { op: 'get', output: document('a') },
    ),
    /^INVALID/,
  ],
  [
    'a cas that matched has ok false',
    records(
      nested('put', { Value: 'a' }, { Ok: true }),
      nested('cas', { Old: 'a', New: 'b' }, { Ok: false }),
      nested('get', {}, { Value: 'a', Ok: true }),
    ),
    /^UNKNOWN.*invalid with --assume false-is-answer/,
  ],
  [
    'a cas that matched has the status mismatch',
    records(
      put(1, { status: 'ok' }),
      { op: 'cas', key: 'x', value: [1, 2], status: 'mismatch' },
      get(1, { status: 'ok' }),
    ),
    /^INVALID/,
  ],
  [
    'no cas says whether it was refused',
    records(put('a'), { op: 'cas', key: 'x', expected: 'b', value: 'c' }, get('a')),
    /^UNKNOWN/,
  ],
  [
    'an output is missing',
    records(nested('put', { Value: 'a' }, {}), nested('get', {}, null), nested('get', {}, { Value: 'a' })),
    /^UNKNOWN.*valid with --assume fields-mark-timeouts/,
  ],
  [
    'the metadata marks a timeout',
    records(put('a'), put('b', { Metadata: { timeout: true } }), get('a')),
    /^UNKNOWN: the field Metadata/,
  ],
  [
    'a numbered function has a second argument',
    records(
      nested(1, { Value: 'a' }, {}),
      nested(2, { Value: 'a', Value2: 'b' }, {}),
      nested(0, {}, { Value: 'b' }),
    ),
    /^refused: h:1: Op does not name/,
  ],
  [
    'the values are words for outcomes',
    'op,value,result,start_ms,end_ms\nwrite,pending,ok,1,2\nwrite,completed,ok,3,4\nread,,pending,5,6\n',
    /^INVALID: stale read/,
  ],
  [
    'a return has zero values',
    events(
      ...pair(1, { client: 1, op: 'put', key: 7, val: 1 }, { client: 0, key: 0, val: 0 }),
      ...pair(2, { client: 2, op: 'get', key: 7, val: 0 }, { client: 0, key: 0, val: 1 }),
    ),
    /^VALID: linearizable: 1 key/,
  ],
  [
    'logs of events were joined',
    events(
      ...pair(1, { client: 1, op: 'get', t_ns: 30 }, { client: 1, val: 1, t_ns: 40 }),
      ...pair(1, { client: 2, op: 'put', val: 1, t_ns: 10 }, { client: 2, t_ns: 20 }),
    ),
    /^UNKNOWN.*valid with --assume time-order/,
  ],
])('if %s', async (_, text, verdict) => {
  expect(await checkText(text)).toMatch(verdict);
});
