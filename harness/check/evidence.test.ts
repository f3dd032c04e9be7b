// A history is valid only if a read could have shown one of its writes, and the verdict counts the others.

import { expect, it } from 'vitest';
import { checkText, jsonLines, type Line } from './recorded-file.fixture.ts';

const _ = undefined;
const query = (f: string, result?: unknown, argument?: unknown): Line => [f, argument, result];
const timedOut = ([f, argument, , , before = {}]: Line, type = 'info'): Line => [
  f,
  argument,
  _,
  { type, error: 'timeout' },
  before,
];
const having = (fields: object, [f, argument, result, after = {}, before]: Line): Line => [
  f,
  argument,
  result,
  after,
  { ...before, ...fields },
];
const txn = (...ops: unknown[]): Line => ['txn', ops, ops];
const onKey = (line: Line): Line => having({ key: 'k' }, line);
const transfer = (amount: number): Line => ['transfer', { from: 'a', to: 'b', amount }];

it.each<[flags: string, first: Line, read: Line, second: Line]>([
  ['--model register', ['write', 1], query('read', 1), ['write', 2]],
  ['--model register --consistency causal', ['write', 1], query('read', 1), ['write', 2]],
  ['--model kv-append', ['append', 'a'], query('get', 'a'), ['append', 'b']],
  ['--model map', ['write', { a: 1 }], query('read', { a: 1 }, ['a']), ['write', { a: 2 }]],
  ['--model counter', ['add', 1], query('read', 1), ['add', 2]],
  ['--model list', ['append', 1], query('read', [1]), ['append', 2]],
  ['--model stack', ['push', 1], query('pop', 1), ['push', 2]],
  ['--model kv', onKey(['put', 1]), onKey(query('get', 1)), onKey(['put', 2])],
  ['--model kv', onKey(['put', 1]), having({ key: '' }, query('list', ['k'])), onKey(['put', 2])],
  ['--workload set', ['add', 1], query('read', [1]), ['add', 2]],
  ['--workload queue', ['enqueue', 1], query('dequeue', 1), ['enqueue', 2]],
  ['--workload counter', ['add', 1], query('read', 1), ['add', 2]],
  ['--workload bank --initial {"a":5,"b":0}', transfer(1), query('read', { a: 4, b: 1 }), transfer(2)],
  ['--workload log', ['send', 7, 0], ['poll', 0, [[0, 7]]], ['send', 8, 1]],
  ['--workload append', txn(['append', 1, 1]), txn(['r', 1, [1]]), txn(['append', 1, 2])],
])('with %s', async (flags, first, read, second) => {
  const verdictOf = async (...lines: Line[]) => (await checkText(jsonLines(...lines), flags)).split('\n')[0];
  expect(await verdictOf(first, read)).toMatch(/^VALID(?!.*later read)/);
  expect(await verdictOf(first, read, second)).toMatch(/^VALID.*; 1 write unchecked by a later read/);
  expect(await verdictOf(first, second)).toMatch(/^UNKNOWN: nothing to check/);
  expect(await verdictOf(first, second, timedOut(read))).toMatch(/^UNKNOWN: nothing to check/);
  const nothing = await verdictOf(timedOut(first), timedOut(read));
  expect(nothing?.match(/^UNKNOWN|no operation succeeded/g)).toEqual(['UNKNOWN', 'no operation succeeded']);
});

it.each<[string, Line, Line, Line]>([
  ['--model register', ['write', 1], ['delete', _], query('read', 1)],
  ['--workload kv', ['put', 'a'], ['delete', _], query('get', { value: 'a' })],
])(
  'with %s, a store that keeps nothing does not pass behind a delete',
  async (flags, write, remove, read) => {
    const check = (...lines: Line[]) => checkText(jsonLines(...lines.map(onKey)), flags);
    expect(await check(write, remove, query(read[0]))).toMatch(/^UNKNOWN: nothing to check/);
    expect(await check(write, read, remove, query(read[0]))).toMatch(/^VALID/);
  },
);

it.each<[flags: string, write: (key: string) => Line, read: (key: string) => Line]>([
  ['--model register', (key) => having({ key }, ['write', 1]), (key) => having({ key }, query('read', 1))],
  ['--model kv', (key) => having({ key }, ['put', 1]), (key) => having({ key }, query('get', 1))],
  ['--model map', (key) => ['write', { [key]: 1 }], (key) => query('read', { [key]: 1 }, [key])],
  ['--workload wr', (key) => txn(['w', key, 1]), (key) => txn(['r', key, 1])],
])(
  'with %s, unchecked writes count only if they are the majority and their reads failed',
  async (flags, write, read) => {
    const check = (answered: string[], failed: string[]) =>
      checkText(
        jsonLines(
          ...['a', 'b', 'c'].map(write),
          ...answered.map(read),
          ...failed.map((key) => timedOut(read(key), 'fail')),
        ),
        flags,
      );
    expect(await check(['a'], ['b', 'c'])).toMatch(/^UNKNOWN: too little was checked: .* 2 of 3/);
    expect(await check(['a'], [])).toMatch(/^VALID/);
    expect(await check(['a', 'b'], ['c'])).toMatch(/^VALID/);
  },
);

const added: Line[] = [['add', 1], query('read', [1]), ['add', 2], ['add', 3]];
const finalRead = (fields: object, result?: unknown): Line =>
  having({ 'final?': true, ...fields }, query('read', result));

it('concurrent transactions that write the same keys test write conflicts without a read', async () => {
  const [a, b, c, d] = jsonLines(txn(['w', 1, 1], ['w', 2, 1]), txn(['w', 1, 2], ['w', 2, 2])).split('\n');
  expect(await checkText([a, b, c, d, ''].join('\n'))).toMatch(/^UNKNOWN: nothing to check/);
  expect(await checkText([a, c, b, d, ''].join('\n'), '--assume line-order')).toMatch(
    /^VALID.*4 writes unchecked/,
  );
});

it.each<[name: string, flags: string, lines: Line[], expected: RegExp]>([
  [
    'a read of another key',
    '',
    [onKey(['write', 1]), having({ key: 'other' }, query('read'))],
    /^UNKNOWN: nothing/,
  ],
  [
    'a read of another member',
    '--model map',
    [['write', { a: 1 }], query('read', {}, ['b'])],
    /^UNKNOWN: nothing/,
  ],
  [
    'a lookup of another element',
    '--model set',
    [['add', 1], query('contains', false, 2)],
    /^UNKNOWN: nothing/,
  ],
  ['an unknown read', '--nil-reads unknown', [['write', 1], query('read')], /^UNKNOWN: nothing/],
  ['a read before the write in a transaction', '', [txn(['r', 1, null], ['w', 1, 1])], /^UNKNOWN: nothing/],
  ['an unanswered add of zero', '', [timedOut(['add', 0]), query('read', 0)], /^UNKNOWN: nothing/],
  ['an increment that returns its count', '--model counter', [query('increment', 1)], /^VALID/],
  ['one acquire', '--model mutex', [['acquire', 'a']], /^UNKNOWN: nothing/],
  [
    'a failed final read of a set',
    '--workload set',
    [...added, timedOut(query('read'), 'fail')],
    /^UNKNOWN: too little was checked: .* 2 of 3 acknowledged writes/,
  ],
  [
    'a run whose final read failed',
    '--workload set',
    [
      ['add', 1],
      query('read', [1]),
      ['add', 2],
      ['phase', 'final', { status: 'applied' }, { type: 'info' }, { process: 'nemesis' }],
      timedOut(query('read')),
    ],
    /^UNKNOWN: the final read failed, which leaves 1 write/,
  ],
  ['no final read of a set', '--model set', added, /^UNKNOWN: too little/],
  [
    'no final read of a counter',
    '--workload counter',
    [['add', 1], query('read', 1), ['add', 2], ['add', 3]],
    /^UNKNOWN: too little/,
  ],
  [
    'a failed drain',
    '--workload queue',
    [['enqueue', 1], ['enqueue', 2], ['enqueue', 3], query('dequeue', 1), timedOut(query('drain'))],
    /^UNKNOWN: too little/,
  ],
  [
    'one read of a bank',
    '--workload bank',
    [transfer(1), query('read', { a: 0, b: 0 })],
    /^UNKNOWN: .*--initial/,
  ],
  ...[false, [], ''].map((value): [string, string, Line[], RegExp] => [
    `a stored ${JSON.stringify(value)}`,
    '',
    [['write', value], query('read', value), ['delete'], query('read')],
    /^VALID/,
  ]),
  [
    'a node without a final read',
    '--workload g-set',
    [having({ node: 'n2' }, ['add', 1]), finalRead({ node: 'n1' }, [1])],
    /^UNKNOWN: .*no final read succeeded for n2 \(/,
  ],
  [
    'a client whose final read failed',
    '',
    [['broadcast', 1], finalRead({}, [1]), timedOut(finalRead({}))],
    /^UNKNOWN: .*no final read succeeded for process 2 \(/,
  ],
  [
    'a client that repeats its final read',
    '--workload g-set',
    [['add', 1], timedOut(finalRead({})), finalRead({}, [1])],
    /^VALID: all nodes converged/,
  ],
])('%s', async (_name, flags, lines, expected) => {
  expect(await checkText(jsonLines(...lines), flags)).toMatch(expected);
});
