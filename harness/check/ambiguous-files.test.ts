// What a history file leaves open makes its verdict unknown, and what it settles does not.

import { expect, it } from 'vitest';
import { checkText, jsonLines, type Line } from './recorded-file.fixture.ts';

const _ = undefined;
const read = (value?: unknown): Line => ['read', _, value];
const failing = (f: string, error: string, type = 'fail'): Line => [f, _, _, { type, error }];
const on = (key: string, f: string, argument?: unknown, result?: unknown, after = {}): Line => [
  f,
  argument,
  result,
  after,
  { key },
];
const unanswered = (f: string, value: unknown): Line => [f, value, _, { type: 'info' }];
const txn = (...ops: unknown[]): Line => ['txn', ops, ops];
const timedOut = { type: 'fail', error: 'i/o timeout' };

it.each<[name: string, flags: string, lines: Line[]]>([
  ['a vague error', '', [['write', 4], read(4), failing('read', 'sql: no rows in result set')]],
  ['an indeterminate error', '', [['write', 4], read(4), failing('read', 'NoNode', 'info')]],
  ['a wrapped error', '', [['write', 4], read(4), failing('read', 'leader lookup: not found')]],
  [
    'a wrapped error of an update',
    '--model kv',
    [
      on('k', 'put', 4, { version: 1 }),
      on('k', 'get', _, 4),
      on('k', 'update', { value: 5, ifVersion: 1 }, _, { type: 'fail', error: 'shard: not found' }),
    ],
  ],
  ['a first read of zero', '', [read(0), ['cas', [0, 3]], read(3)]],
  ['a first count', '--model counter', [read(7), ['add', 1], read(8)]],
  [
    'a start of its own for each key',
    '',
    [on('a', 'read', _, 1), on('b', 'read', _, 2), on('a', 'write', 3), on('a', 'read', _, 3)],
  ],
  [
    'a start under a weaker guarantee',
    '--model register --consistency sequential',
    [read(0), ['write', 3], read(3)],
  ],
  ['a start of transactions', '', [txn(['r', 1, 0], ['w', 1, 1]), txn(['r', 1, 1], ['r', 2, 0])]],
  ...['', '(nil)', '<nil>', 'NOT_FOUND'].map((marker): [string, string, Line[]] => [
    `the result "${marker}"`,
    '',
    [['write', 'x'], read('x'), ['delete'], read(marker)],
  ]),
  [
    'an empty string in a kv',
    '--model kv',
    [on('k', 'get', _, { value: '' }), on('k', 'put', 'x'), on('k', 'get', _, { value: 'x' })],
  ],
  ['a failed timeout', '', [['write', 1], ['write', 2, _, timedOut], read(2)]],
  [
    'a failed timeout of a transaction',
    '',
    [txn(['append', 1, 1]), ['txn', [['append', 1, 2]], _, timedOut], txn(['r', 1, [1, 2]])],
  ],
  ['a miss', '', [['write', 4], read(4), failing('read', 'memcache: cache miss')]],
  ['an error in a field', '', [['write', 4], read(4), ['read', _, _, { type: 'fail', httpStatus: 404 }]]],
  ['an error in a result', '', [['write', 4], read(4), ['read', _, { err: 'NoSuchKey' }, { type: 'fail' }]]],
  ['an error of a cas', '', [['write', 4], read(4), ['cas', [4, 5], _, { type: 'fail', error: 'NoNode' }]]],
  ['an error of a delete', '', [['write', 4], read(4), failing('delete', 'NoNode')]],
  ['a nested count', '', [['write', 4], ['write', 5, { meta: { changes: 0 } }], read(4)]],
  ['a count of insertions', '--workload set', [['add', 4], ['add', 5, { nInserted: 0 }], read([4])]],
  ['an error of a set', '--workload set', [['add', 4], read([4]), failing('read', 'not found')]],
  [
    'an error of a kv',
    '--model kv',
    [
      on('k', 'put', 4),
      on('k', 'get', _, 4),
      on('k', 'get', _, _, { type: 'fail', error: 'k does not exist' }),
    ],
  ],
  ['a count in a result', '', [['write', 4], ['write', 5, { rowCount: 0 }], read(4)]],
  ['a count in a field', '', [['write', 4], ['write', 5, _, { rows_affected: 0 }], read(5)]],
  [
    'push and pop',
    '',
    [
      ['push', 4],
      ['push', 5],
      ['pop', _, 4],
    ],
  ],
  [
    'a constant version',
    '',
    [
      on('k', 'put', 4, _, { version: 2 }),
      on('k', 'put', 5, _, { version: 2 }),
      on('k', 'get', _, 5, { version: 2 }),
    ],
  ],
  [
    'a poll without a result',
    '--workload kafka',
    [
      ['send', [['send', 'k', 4]], [['send', 'k', [0, 4]]]],
      ['poll', [['poll']], [['poll', { k: [[0, 4]] }]]],
      ['send', [['send', 'k', 5]], [['send', 'k', [1, 5]]]],
      ['assign', ['k'], ['k'], {}, { process: 9, 'seek-to-beginning?': true }],
      ['poll', [['poll']], [['poll']], {}, { process: 9 }],
    ],
  ],
])('%s is unknown, and each flag gives the verdict that it promises', async (_name, flags, lines) => {
  const text = jsonLines(...lines);
  const [verdict = ''] = (await checkText(text, flags)).split('\n');
  expect(verdict).toMatch(/^UNKNOWN: .*\?/);
  const offers = [...verdict.matchAll(/(\w+) with (--\w+ [\w-]+)/g)];
  expect(new Set(offers.map(([, validity]) => validity))).toEqual(new Set(['invalid', 'valid']));
  for (const [, validity = '', flag] of offers)
    expect(await checkText(text, `${flags} ${flag}`)).toMatch(new RegExp(`^${validity.toUpperCase()}`));
});

const repeatedKey = [
  on('a9', 'put', 1),
  on('a10', 'put', 1),
  on('', 'list', { after: 'a10' }, ['a10', 'a9']),
];

it.each<[name: string, flags: string, lines: Line[], expected: RegExp]>([
  ['a clear error', '', [['write', 4], failing('read', 'NoNode')], /^INVALID: stale read/],
  [
    'an overruled error',
    '--assume errors-are-failures',
    [['write', 4], read(4), failing('read', 'NoNode')],
    /^VALID.*error NoNode/,
  ],
  ['an empty stack', '', [['push', 4], failing('pop', 'EmptyStackException')], /^INVALID/],
  ['a harmless error', '', [failing('read', 'no rows'), ['write', 4], read(4)], /^VALID/],
  [
    'a network error',
    '',
    [['write', 4], read(4), failing('read', 'dial: no such peer')],
    /^VALID.*not checked: error/,
  ],
  ['a cas that matched nothing', '', [['write', 4], ['cas', [5, 6], { affectedRows: 0 }], read(4)], /^VALID/],
  ['a DNS error', '', [['write', 4], read(4), failing('read', 'getaddrinfo ENOTFOUND n1')], /^VALID/],
  ['a delete of an absent key', '', [failing('delete', 'NoNode'), ['write', 4], read(4)], /^VALID/],
  ['only additions of zero', '--workload g-counter', [['add', 0], read(0)], /^UNKNOWN: nothing to check/],
  ['zero as an element', '--workload g-set', [['add', 0], read([0])], /^VALID/],
  [
    'a slow broadcast',
    '',
    [['broadcast', 4], ['read', _, [], {}, { process: 2 }], read([4])],
    /^VALID[^]*--workload broadcast/,
  ],
  ['a broadcast without final reads', '', [['broadcast', 4], read([4]), ['broadcast', 5]], /^VALID/],
  ['an invented broadcast', '', [['broadcast', 4], read([4, 5])], /^INVALID/],
  ['an upsert', '', [['write', 4, { matchedCount: 0, upsertedCount: 1 }], read(4)], /^VALID/],
  [
    'a correct stack',
    '',
    [
      ['push', 4],
      ['push', 5],
      ['pop', _, 5],
    ],
    /^VALID/,
  ],
  [
    'a lost value',
    '',
    [on('k', 'put', 4, { etag: 'e' }), on('k', 'get', _, { value: 4 }), on('k', 'get', _, { etag: 'e' })],
    /^INVALID/,
  ],
  ['a repeated key', '', repeatedKey, /^INVALID: unexpected key/],
  ['a repeated key in any order', '--assume unsorted-pages', repeatedKey, /^INVALID: unexpected key/],
  [
    'a request ID',
    '',
    [on('k', 'put', 4, { revision: 1, requestId: 'r' }), on('k', 'get', _, 4)],
    /^VALID.*member requestId/,
  ],
  [
    'the version of a delete',
    '--model kv',
    [on('k', 'put', 4), on('k', 'get', _, 4), on('k', 'delete', _, _, { version: 7 }), on('k', 'get')],
    /^VALID.*field version/,
  ],
  ['a lost document', '', [['write', { body: 4, rev: 1 }], read()], /^INVALID/],
  ['no acknowledged write', '', [unanswered('write', 4), read()], /^UNKNOWN: nothing to check/],
  ['a write that only a read confirms', '', [unanswered('write', 4), read(4)], /^VALID/],
  [
    'no committed write',
    '',
    [unanswered('txn', [['append', 1, 4]]), txn(['r', 1, []])],
    /^UNKNOWN: nothing to check/,
  ],
  [
    'one fitting workload',
    '',
    [
      ['generate', _, 4],
      ['generate', _, 4],
    ],
    /^INVALID[^]*--workload ids/,
  ],
  ['only reads of an empty list', '', [read([]), read([])], /^UNKNOWN: nothing to check/],
  ['only reads of loaded data', '--initial 7', [read(7)], /^VALID/],
  [
    'a transaction that reads from thin air',
    '',
    [txn(['r', 1, 5]), txn(['w', 1, 1], ['r', 1, 1])],
    /^INVALID/,
  ],
  ['an explicit start', '--initial 1', [read(0), ['write', 3], read(3)], /^INVALID/],
  [
    'a stale read after another start',
    '',
    [read(0), ['write', 3], read(3), read(0)],
    /^INVALID: stale read.*initial value is 0/,
  ],
  ['a marker that is also written', '', [['write', ''], ['delete'], read('')], /^INVALID/],
  ['a lost write behind a marker', '', [['write', 'x'], read('')], /^INVALID/],
  ['a harmless failed timeout', '', [['write', 1], ['write', 2, _, timedOut], read(1)], /^VALID/],
  [
    'a refused write that took effect',
    '',
    [['write', 1], ['write', 2, _, { type: 'fail', error: 'connect timeout' }], read(2)],
    /^INVALID/,
  ],
  [
    'the history of a run',
    '',
    [
      ['phase', 'main', { status: 'applied' }, { type: 'info' }, { process: 'nemesis' }],
      read(0),
      ['write', 3],
      read(3),
    ],
    /^INVALID/,
  ],
  [
    'money that stays lost',
    '',
    [read({ a: 9 }), read({ a: 8 }), ['transfer', { from: 'a', to: 'b', amount: 1 }], read({ a: 7, b: 1 })],
    /^INVALID: wrong total: the reads disagree, with a total of 9 in 1 read and 8 in 2 reads/,
  ],
  ['an answer about another error', '--assume answer:no-rows', [['write', 4], read(4)], /^VALID/],
  ['two starts', '--initial 0 --assume starts-empty', [read()], /^refused: .*contradict/],
  ["Elle's name for transactions", '--model list-append', [txn(['r', 1, []])], /^refused: .*need no model/],
  ['threads for transactions', '--threads 0', [txn(['w', 1, 1], ['r', 1, 1])], /^VALID/],
  ['an unknown answer', '--assume sorted-page', [read()], /^refused: --assume: .*sorted-pages/],
  ['both answers', '--assume sorted-pages,unsorted-pages', [read()], /^refused: .*contradict/],
])('%s', async (_name, flags, lines, expected) => {
  expect(await checkText(jsonLines(...lines), flags)).toMatch(expected);
});

it.each([
  '--workload set',
  '--workload g-set',
  '--model set',
  '--model set --consistency eventual',
  '--model set --consistency causal',
])('--allow duplicated waives only duplicates with %s', async (flags) => {
  const check = (elements: number[]) =>
    checkText(jsonLines(['add', 4], read(elements)), `${flags} --allow duplicated`);
  expect(await check([4, 4])).toMatch(/^VALID/);
  expect(await check([4, 4, 5])).toMatch(/^INVALID/);
});

it('each error gets its own question and its own answer', async () => {
  const text = jsonLines(
    ['write', 4],
    failing('read', 'region 7 not found'),
    read(4),
    failing('read', 'no rows'),
  );
  const verdictWith = async (answers: string) =>
    (await checkText(text, `--assume ${answers}`)).split('\n')[0];
  expect(await checkText(text)).toMatch(/^UNKNOWN: the errors "region 7 not found" and "no rows"/);
  expect(await verdictWith('failure:region-n-not-found')).toMatch(
    /^UNKNOWN: the error "no rows".*answer:no-rows/,
  );
  expect(await verdictWith('failure:region-n-not-found,answer:no-rows')).toMatch(/^INVALID/);
  expect(await verdictWith('failure:region-n-not-found,failure:no-rows')).toMatch(/^VALID/);
  expect(await verdictWith('errors-are-failures')).toMatch(/^VALID/);
  expect(await verdictWith('errors-are-failures,answer:no-rows')).toMatch(/^INVALID/);
});

it('the answer about a vague error does not dismiss a clear one', async () => {
  const lines: Line[] = [failing('read', 'NoNode'), ['write', 4], read(4), failing('read', 'no rows')];
  expect(await checkText(jsonLines(...lines))).toMatch(/^UNKNOWN: .*valid with --assume failure:no-rows,/);
});

it('many distinct errors share a question', async () => {
  const errors = 'abcdefghijklmnopqrstuvwxyz'
    .split('')
    .map((name) => failing('read', `table ${name} not found`));
  const text = jsonLines(...errors.slice(0, -1), ['write', 4], read(4), ...errors.slice(-1));
  expect(await checkText(text)).toMatch(/^UNKNOWN: .*invalid with --assume answer:other-errors/);
});

it.each([
  ['200', '502', /^VALID/],
  ['200', '404', /^INVALID: stale read/],
  ['503', '404', /^UNKNOWN: nothing to check/],
])('a table has the HTTP status %s for a write and %s for a read', async (written, last, expected) => {
  const first = written === '200' ? 'GET,1,200,5E-01,1' : 'GET,,404,5E-01,1';
  const rows = ['op,value,status,start_ms,end_ms', `PUT,1,${written},0,2.5E-01`, first, `GET,,${last},2,3`];
  expect(await checkText(rows.join('\n'))).toMatch(expected);
});

it('an ordinary verdict is not cut, although it has a hint', async () => {
  const text = await checkText(jsonLines(on('orders/1234', 'write', 4), on('orders/1234', 'read', null)));
  expect(text).toMatch(/^INVALID: stale read.*--nil-reads unknown does the same/);
  expect(text).not.toContain('In full');
});

it('a verdict stays short, and the lines below it have the rest', async () => {
  const errors = Array.from({ length: 36 }, (_each, n) =>
    failing('read', `shard ${'ghijklmnopqr'[n % 12]} moved to port ${7000 + n}`),
  );
  const key = 'k'.repeat(250);
  const [verdict = '', ...below] = (
    await checkText(jsonLines(...errors, on(key, 'write', 4), on(key, 'read')))
  ).split('\n');
  expect(verdict).toMatch(/^INVALID: stale read.*not checked/);
  expect(verdict.length).toBeLessThan(400);
  expect(below.filter((line) => line.endsWith('moved to port N (3 times)'))).toHaveLength(12);
  expect(below.join('\n')).toMatch(/In full: .*missed the write of 4/);
});

it('a long integer in an unused field is only named', async () => {
  const text = jsonLines(['write', 4, _, { span: 77 }], read(4)).replace('77', '9007199254740993');
  expect(await checkText(text)).toMatch(/^VALID.*field span/);
});

it.each([
  ['no rows', /^UNKNOWN: the error "no rows"/],
  ['timeout', /^VALID/],
  ['nil', /^VALID/],
])('a table has %s in place of the result of a failed read', async (cell, expected) => {
  const rows = [
    'f,value,type,start_ms,end_ms',
    'write,x,ok,0,1',
    'read,x,ok,2,3',
    `read,${cell},fail,4,5`,
    '',
  ];
  expect(await checkText(rows.join('\n'))).toMatch(expected);
});
