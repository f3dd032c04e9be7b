// Results and extra fields of a recording are understood or refused, never ignored.

import { describe, expect, it } from 'vitest';
import { checkText, jsonLines, type Line } from './recorded-file.fixture.ts';

const _ = undefined;
const write = (value: unknown): Line => ['write', value, value];
const read = (value?: unknown): Line => ['read', _, value];

it.each([
  [{}, /^VALID/],
  [{ a: null, b: null }, /^VALID/],
  [{ a: 1 }, /^INVALID/],
])('after null was written to a map, a read of %j is %s', async (result, verdict) => {
  const lines = jsonLines(['write', { a: 1 }], ['write', { a: null }], ['read', ['a', 'b'], result]);
  expect(await checkText(lines, '--model map')).toMatch(verdict);
});

describe('the result of an update', () => {
  it.each<[flags: string, update: Line, observation: Line, before?: Line]>([
    ['--model cas-register', ['cas', [1, 2]], read(2), write(1)],
    ['--model versioned-register --no-versioned', ['cas', [1, 2]], read([2, 2]), write(1)],
    ['--model map', ['cas', { a: [null, 2] }], ['read', ['a'], { a: 2 }], ['write', { a: null }]],
    ['--model mutex', ['lock'], ['unlock']],
    ['--model fenced-lock', ['acquire', 'a'], ['release', 'a']],
    ['--model queue', ['enqueue', 3], ['dequeue', _, 3]],
    ['--workload queue', ['enqueue', 3], ['dequeue', _, 3]],
    ['--model stack', ['push', 3], ['pop', _, 3]],
  ])('%s: false means that it had no effect', async (flags, [f, argument], observation, before) => {
    const verdictWith = (result: unknown) =>
      checkText(jsonLines(...(before ? [before] : []), [f, argument, result], observation), flags);
    expect(await verdictWith(argument)).toMatch(/^VALID/);
    for (const no of [false, 'mismatch', { succeeded: false }])
      expect(await verdictWith(no)).toMatch(/^INVALID/);
  });

  it.each([true, 'OK', 'write_ok', { revision: 9 }, null])('%j acknowledges a write', async (result) => {
    expect(await checkText(jsonLines(['write', 5, result], read(5)))).toMatch(/^VALID/);
  });

  it.each<[flags: string, line: Line]>([
    ['', ['write', 5, 4]],
    ['', ['write', 5, false]],
    ['', ['write', 5, 'timeout']],
    ['', ['write', 5, { prev_kv: 4 }]],
    ['', ['write', 5, { error: 'no leader' }]],
    ['', ['cas', [5, 6], [5, 7]]],
    ['', ['cas', [5, 6], 0]],
    ['--model register --consistency causal', ['write', 5, 4]],
    ['--model mutex', ['acquire', 'a', 'b']],
    ['--model mutex', ['acquire', _, 0]],
    ['--model kv-append', ['append', 'x', 'before']],
    ['--model list', ['append', 7, false]],
    ['--model map', ['write', { a: 1 }, { a: 0 }]],
    ['--model set', ['add', 7, 0]],
    ['--workload g-counter', ['add', 7, false]],
    ['--workload bank', ['transfer', { from: 0, to: 1, amount: 2 }, { from: 0, to: 1, amount: 3 }]],
  ])('%s: %j is refused with its line', async (flags, line) => {
    expect(await checkText(jsonLines(line), flags)).toMatch(
      /^refused: h:2: the \w+ .*returned .*cannot interpret/,
    );
  });

  it('may be the only value in a row of a table', async () => {
    const text =
      'client,op,value,start_ms,end_ms\n0,acquire,true,0,1\n1,acquire,false,2,3\n0,release,true,4,5';
    expect(await checkText(text, '--model mutex')).toMatch(/^VALID/);
  });

  it('must be true or false for a contains', async () => {
    expect(await checkText(jsonLines(['add', 1], ['contains', 1, 1]))).toMatch(/^refused: h:4: the contains/);
  });

  it('is refused if it is OK for some and nil for others', async () => {
    const text = jsonLines(['acquire', 'a', 'OK'], ['acquire', 'b', null]);
    expect(await checkText(text, '--model mutex')).toMatch(
      /^refused: h:4: the acquire returned nothing while/,
    );
  });
});

describe('an extra field', () => {
  const onKey = (field: string, name: unknown, [f, argument, result]: Line): Line => [
    f,
    argument,
    result,
    {},
    { [field]: name },
  ];
  const twoKeys = (field: string) => [
    onKey(field, 'a', write(1)),
    onKey(field, 'b', write(2)),
    onKey(field, 'a', read(1)),
  ];

  it.each<[string, Line[], RegExp]>([
    ['holds the result of a read', [write(1), ['read', _, _, { output: 1 }]], /^VALID/],
    ['holds a wrong result', [write(2), ['read', _, _, { ret: 1 }]], /^INVALID/],
    [
      'holds the result of a cas',
      [write(1), ['cas', [1, 2], [1, 2], { result: false }], read(2)],
      /^INVALID/,
    ],
    [
      'holds a raw response',
      [write(1), ['read', _, _, { response: { v: 1 } }]],
      /^refused: h:4: the read has response/,
    ],
    [
      'says that a cas did not swap',
      [write(1), ['cas', [1, 2], [1, 2], { 'applied?': false }], read(2)],
      /^INVALID/,
    ],
    [
      'is false in all other operations',
      [
        ['write', 1, 1, { swapped: false }],
        ['read', _, 1, { swapped: false }],
      ],
      /^VALID/,
    ],
    [
      'says that a write failed',
      [write(1), ['write', 2, 2, { success: false }], ['read', _, 1]],
      /^UNKNOWN: one write is recorded as ok, but has success false/,
    ],
    [
      'is an error',
      [write(3), ['cas', [1, 2], [1, 2], { error: 'mismatch' }], ['read', _, 3]],
      /^UNKNOWN: one cas is recorded as ok, but has error "mismatch"/,
    ],
    [
      'has an error status',
      [['write', 1, 1, { status: 412 }], write(2), ['write', 3, 3, { status: 412 }], ['read', _, 3]],
      /^UNKNOWN: .* status 412.* valid with --assume first-outcome, and invalid with --assume second-outcome/,
    ],
    [
      'says that a transaction aborted',
      [
        ['txn', [['w', 1, 1]], [['w', 1, 1]], { aborted: true }],
        ['txn', [['r', 1, null]], [['r', 1, 1]]],
      ],
      /^UNKNOWN: one txn is recorded as ok, but has aborted true/,
    ],
    [
      'says that a value was not found',
      [['read', _, 3, { exists: false }]],
      /^refused: h:2: .* exists false/,
    ],
    ['says that a zero was not found', [write(0), ['read', _, 0, { found: false }]], /^INVALID: stale read/],
    [
      'says that a key was not there yet',
      [['read', _, '', { found: false }], write('x'), ['read', _, 'x', { found: true }]],
      /^VALID(?!.*not checked)/,
    ],
    [
      'is a precondition',
      [['write', 1, 1, {}, { expectedVersion: 3 }]],
      /^refused: h:1: the write has expectedVersion 3/,
    ],
    ['is an amount', [['increment', _, _, {}, { by: 3 }]], /^refused: h:1: the increment has by 3/],
    ['is the key', twoKeys('register'), /^VALID[^]*register is read as the key/],
    ['may be the key', twoKeys('path'), /^refused: h:3: the field path .* may be the key/],
    ['is an id that repeats', twoKeys('id'), /^refused: h:3: the field id/],
    ['is the id of a request', [onKey('id', 'r1', write(1)), onKey('id', 'r2', read(1))], /^VALID/],
    [
      'is harmless',
      [
        ['write', 1, 1, { zone: 'x', status: 200, ttl: 0, response: { took: 2 } }],
        ['read', _, 1, { result: 'ok' }],
      ],
      /^VALID.*not checked: field zone \(1 time\)/,
    ],
  ])('that %s', async (_name, lines, expected) => {
    expect(await checkText(jsonLines(...lines))).toMatch(expected);
  });

  it.each([
    ['swapped', 'FALSE', /^INVALID/],
    ['swapped', 'true', /^VALID/],
    ['result', 'false', /^INVALID/],
    ['if_version', '7', /^VALID.*not checked: field if_version/],
    ['ttl', '7', /^refused: h:3: the cas has ttl/],
  ])('in a table: %s is %s', async (column, cell, expected) => {
    const rows = [
      `op,value,${column},start_ms,end_ms`,
      'write,1,,0,1',
      `cas,"[1,2]",${cell},2,3`,
      'read,2,,4,5',
    ];
    expect(await checkText(rows.join('\n'))).toMatch(expected);
  });

  it('in EDN', async () => {
    const op = (process: number, more: string) =>
      `{:type :invoke :process ${process} :f :acquire}\n{:type :ok :process ${process} :f :acquire ${more}}\n`;
    expect(await checkText(op(0, ':acquired? true') + op(1, ':acquired? false'), '--model mutex')).toMatch(
      /^VALID/,
    );
  });
});

describe('a deleted key', () => {
  it.each<[Line]>([[['delete']], [['del', _, true]], [['remove', null]], [['write']]])(
    'is absent after %j',
    async (deletion) => {
      expect(await checkText(jsonLines(read(), write(1), deletion, read(), write(2), read(2)))).toMatch(
        /^VALID/,
      );
      expect(await checkText(jsonLines(write(1), deletion, read(1)))).toMatch(/^INVALID/);
      expect(await checkText(jsonLines(write(1), deletion, write(2), read()))).toMatch(/^INVALID/);
    },
  );

  it.each(['', '--initial 0', '--consistency read-after-write'])(
    'is said to come back with "%s"',
    async (flags) => {
      const text = await checkText(jsonLines(write(1), ['delete'], read(null), read(1)), flags);
      expect(text).toMatch(/^INVALID.*the deleted key came back/);
      expect(text).not.toContain('write of null');
    },
  );

  it('is not assumed if no write has a value', async () => {
    expect(await checkText(jsonLines(['write'], read()), '--model register')).toContain(
      'a write needs a value',
    );
  });
});

it.each<[string, Line, string]>([
  ['register', ['get', _, null], 'put'],
  ['queue', ['dequeue', _, null], 'enqueue'],
  ['stack', ['pop', _, null], 'push'],
  ['list', read(null), 'append'],
  ['set', read(null), 'add'],
])('an empty %s may return null', async (model, line, write) => {
  const seen = ['list', 'set'].includes(model) ? [1] : 1;
  expect(await checkText(jsonLines(line, [write, 1], [line[0], _, seen]), `--model ${model}`)).toMatch(
    /^VALID/,
  );
});
