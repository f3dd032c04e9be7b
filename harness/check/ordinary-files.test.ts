// Files as recorders, data frames and people write them.

import { expect, it } from 'vitest';
import { checkText, jsonLines, type Line } from './recorded-file.fixture.ts';

const _ = undefined;
/** The rows follow each other in time. */
const table = (header: string, ...rows: string[]): string =>
  [`${header},start_ms,end_ms`, ...rows.map((row, i) => `${row},${2 * i},${2 * i + 1}`), ''].join('\n');
const records = (...calls: object[]): string =>
  calls.map((call, i) => `${JSON.stringify({ ...call, call: 2 * i, return: 2 * i + 1 })}\n`).join('');
const outputs = (...rows: string[]): string => table('op,value,output', ...rows);
const keyed = (...rows: string[]): string => table('f,key,value,type', ...rows);
const put = (value: unknown): object => ({ op: 'put', value, output: '' });
const get = (output: unknown): object => ({ op: 'get', value: '', output });
const read = (value?: unknown, after = {}): Line => ['read', _, value, after];
const correct = jsonLines(['write', 1], read(1));

it.each<[name: string, text: string, expected: RegExp, flags?: string]>([
  ['an unused empty string', records(get(''), put('a'), get('a')), /^VALID/],
  ['a stored empty string', records(put('a'), get('a'), put(''), get('')), /^VALID/],
  ['a lost write in the output', records(put('a'), get('a'), get('')), /^INVALID/],
  ['an unused zero', outputs('write,7,', 'read,0,7'), /^VALID/],
  ['an unused output', outputs('write,7,0', 'read,0,7'), /^VALID/],
  ['a stale output', outputs('write,7,', 'write,0,', 'read,0,7'), /^INVALID: stale read/],
  ['a random argument', outputs('write,7,', 'read,3,7'), /^VALID/],
  ['a raw output beside real values', outputs('write,7,', 'read,7,VALUE 7 END'), /^VALID.*field output/],
  ['a length beside real values', outputs('write,abc,', 'read,abc,3'), /^VALID.*field output/],
  ['a return code beside real values', table('op,value,ret', 'write,7,0', 'read,7,0'), /^refused/],
  ['a stale output beside the expected value', outputs('write,7,', 'write,8,', 'read,8,7'), /^INVALID/],
  ['outputs that only a cas has', outputs('write,0,', 'read,0,', 'cas,"[0,1]",true'), /^VALID/],
  ['an unused zero in an event', jsonLines(['write', 7], read(0, { output: 7 })), /^VALID/],
  [
    'a rejected write',
    keyed('write,a,x,ok', 'read,a,x,ok', 'write,b,y,fail', 'read,b,y,ok'),
    /^INVALID(?!.*--initial)/,
  ],
  ['a rejected add', jsonLines(['add', 5, _, { type: 'fail' }], read([5])), /^INVALID/, '--model set'],
  ['the value of another key', keyed('write,a,x,ok', 'read,b,x,ok'), /^INVALID/],
  [
    'a zero that is written later',
    keyed('read,a,0,ok', 'write,a,0,ok', 'read,a,0,ok'),
    /^UNKNOWN: .*--initial 0/,
  ],
  [
    'a partly loaded store',
    keyed('read,a,,ok', 'read,b,5,ok', 'write,b,6,ok', 'read,b,6,ok'),
    /^UNKNOWN: .*valid with --initial unknown/,
  ],
  ['the status 404.0', table('f,value,status', 'put,1,200.0', 'get,,404.0'), /^INVALID: stale read/],
  [
    'a commit hash',
    table('f,key,value,revision', 'put,k,1,0c4f1ab', 'get,k,1,0c4f1ab'),
    /^VALID.*field revision/,
  ],
  ['comments before JSON', `\ufeff# Zürich, run 7\r\n#\n\n#again\n${correct}`, /^VALID/],
  ['a mistake after a comment', `# run 7\n${correct}{]\n{}\n`, /^refused: h:6/],
  ['a comment before a table', `# size,"large\n${outputs('write,7,', 'read,,7')}`, /^VALID/],
  [
    'a weaker guarantee',
    jsonLines(['write', 1], ['write', 2], read(1)),
    /^VALID/,
    '--consistency sequential',
  ],
  ['a repeated broadcast', jsonLines(['broadcast', 1], read([1, 1])), /^INVALID.*--allow duplicated/],
  ['an allowed repetition', jsonLines(['broadcast', 1], read([1, 1])), /^VALID/, '--allow duplicated'],
])('%s', async (_name, text, expected, flags) => {
  expect(await checkText(text, flags)).toMatch(expected);
});

it.each([
  ...[
    'ECONNRESET',
    'write: broken pipe',
    'unexpected EOF',
    'socket hang up',
    '502 Bad Gateway',
    'ETIMEDOUT',
    'ConnectionResetError',
    'ConnectionLoss',
    'Lost connection to MySQL server during query',
    'SocketTimeoutException',
    'timed out with no data',
  ].map((error) => [error, 'UNKNOWN']),
  ...['dial tcp: connection refused', 'not leader', 'temporarily-unavailable', 'over quota'].map((error) => [
    error,
    'INVALID',
  ]),
])('a write that failed with %s, and is then read, is %s', async (error, verdict) => {
  const text = jsonLines(['write', 1], ['write', 2, _, { type: 'fail', error }], read(2));
  expect(await checkText(text)).toMatch(new RegExp(`^${verdict}`));
});

it.each([
  ...['412', 'precondition failed', 'An error occurred (PreconditionFailed)'].map((error) => [
    error,
    'INVALID',
  ]),
  ['not leader', 'VALID'],
  ['cas failed: connection refused', 'VALID'],
  ['cas failed: context deadline exceeded', 'VALID'],
  ['cas failed: expected 1', 'INVALID'],
])('a strict cas of the stored value that failed with %s is %s', async (error, verdict) => {
  const text = jsonLines(['write', 1], ['cas', [1, 2], _, { type: 'fail', error }], read(1));
  expect(await checkText(text, '--model strict-cas-register')).toMatch(new RegExp(`^${verdict}`));
});

it.each([
  [1, { value: false }, '', 'INVALID: spurious cas failure'],
  [1, { value: false }, '--initial unknown', 'INVALID'],
  [3, { value: false }, '', 'VALID'],
  [1, { value: false }, '--model weak-cas-register', 'VALID'],
  [1, { type: 'fail' }, '', 'VALID'],
  [1, { type: 'fail', error: 'not leader' }, '', 'VALID'],
  [1, { type: 'info', error: 412 }, '', 'VALID'],
  [1, { type: 'fail', error: 412 }, '', 'INVALID: spurious cas failure.*--model weak-cas-register'],
  [1, { type: 'fail', error: 'precondition failed' }, '', 'INVALID: spurious cas failure'],
  [1, { type: 'fail', error: 'version conflict' }, '', 'VALID'],
  [1, { type: 'fail', error: 'BadVersion' }, '', 'VALID'],
  [1, { type: 'fail', status: 412 }, '', 'INVALID: spurious cas failure'],
  [3, { type: 'fail', error: 412 }, '', 'VALID'],
  [1, { type: 'fail', error: 412 }, '--model weak-cas-register', 'VALID'],
])(
  'a cas from %i while the value is 1, which ends with %j, is with %j %s',
  async (from, end, flags, verdict) => {
    const text = jsonLines(['write', 1], ['cas', [from, 2], _, end], read(1));
    expect(await checkText(text, flags)).toMatch(new RegExp(`^${verdict}`));
  },
);

it.each([
  ['412,', 'INVALID: spurious cas failure'],
  ['412,the tag differs', 'INVALID: spurious cas failure'],
  ['fail,', 'VALID'],
])('a cas of the stored value whose row has the type and error %s is %s', async (cells, verdict) => {
  const rows = ['write,1,0,1,200,', `cas,"[1,2]",2,3,${cells}`, 'read,1,4,5,200,'];
  const text = ['f,value,start_ms,end_ms,type,error', ...rows].join('\n');
  expect(await checkText(text)).toMatch(new RegExp(`^${verdict}`));
});

it.each([
  ['no messages before the timeout', 'UNKNOWN'],
  ['empty response', 'VALID'],
  ['timeout', 'VALID'],
])('a dequeue of a full queue that failed with %s is %s', async (error, verdict) => {
  const text = jsonLines(['enqueue', 1], ['dequeue', _, _, { type: 'fail', error }], ['dequeue', _, 1]);
  expect(await checkText(text)).toMatch(new RegExp(`^${verdict}`));
});
