// Each flag of `faultline check` has an effect, causes a note or is refused.

import { describe, expect, it } from 'vitest';
import { checkText, jsonLines, type Line, temporaryFile } from './recorded-file.fixture.ts';

const _ = undefined;
const read = (value?: unknown): Line => ['read', _, value];
const appends: Line = ['txn', [['append', 1, 1]], [['append', 1, 1]]];

it.each<[flags: string, lines: Line[], expected: RegExp]>([
  ['--workload bank --initial 10', [read([12, 9, 9])], /^VALID/],
  ['--workload bank --initial 10', [read([12, 9, 10])], /^INVALID.* add up to 30 \(3 accounts of 10\)/],
  [
    '--workload bank --initial 10',
    [['transfer', { from: 'a', to: 'b', amount: 10 }], read({ b: 20 })],
    /^VALID/,
  ],
  ['--workload bank --initial {"a":7}', [read({ a: 3, b: 5 })], /^INVALID.* add up to 7/],
  ['--workload bank --initial "x"', [read([1])], /^refused: --initial: a bank cannot start/],
  ['--workload counter --initial 4', [read(4)], /^refused: --initial: .* use --model counter/],
  ['--workload g-set --initial [4]', [read([4])], /^refused: --initial: /],
  ['--initial [4]', [appends], /^refused: --initial: lists/],
  ['--workload set --nil-reads unknown', [['add', 1], read(), read([1])], /^VALID/],
  ['--workload ids --nil-reads unknown', [['generate', _, 1]], /^VALID/],
  ['--workload ids --algorithm search', [['generate', _, 1]], /^VALID/],
  ['--workload append', [read()], /^refused: --workload: h has no transactions/],
])('%s', async (flags, lines, expected) => {
  expect(await checkText(jsonLines(...lines), flags)).toMatch(expected);
});

describe('revisions', () => {
  const writes = (...revisions: number[]) =>
    revisions.map((revision, n): Line => ['write', n + 70, [revision, n + 70]]);

  it.each([[[0, 1, 2]], [[4, 9, 30]]])('%j need the model revision-register', async (revisions) => {
    const text = jsonLines(...writes(...revisions));
    expect(await checkText(text, '--model revision-register')).toMatch(/^VALID/);
    expect(await checkText(text, '--model versioned-register')).toMatch(
      /^INVALID.*use --model revision-register/,
    );
  });

  it.each<[string, Line[]]>([
    ['decrease', writes(4, 3)],
    ['repeat', writes(4, 4)],
    ['change without a write', [['write', 70], read([5, 70]), read([6, 70])]],
    ['leave no room for a write between them', [...writes(4), ['write', 8], ['write', 9, [5, 9]]]],
  ])('must not %s', async (_name, lines) => {
    expect(await checkText(jsonLines(...lines), '--model revision-register')).toMatch(/^INVALID/);
    expect(await checkText(jsonLines(...lines), '--model versioned-register')).not.toContain(
      'revision-register',
    );
  });
});

describe('--model FILE', () => {
  const toggle = `export default (initial) => ({
    init: () => initial ?? false,
    step: (on, call, result) => call.f === 'flip' ? { ok: true, state: !on }
      : result === undefined || result.value === on ? { ok: true, state: on } : { ok: false, why: () => 'it saw the other state' },
  });`;

  it('checks with the model in the file', async () => {
    const flags = `--model ${await temporaryFile('toggle.mjs', toggle)}`;
    expect(await checkText(jsonLines(['flip'], read(true)), flags)).toMatch(/^VALID/);
    expect(await checkText(jsonLines(['flip'], read(false)), flags)).toMatch(/^INVALID/);
    expect(await checkText(jsonLines(['flip'], read(false)), `${flags} --initial true`)).toMatch(/^VALID/);
  });

  it("passes Porcupine's Input and Output as the values of call and result", async () => {
    const source = `export default { keyed: true, init: () => '', step: (state, { value: input }, result) =>
      input.Op === 1 ? { ok: true, state: input.Value } : { ok: result.value.Value === state, state } };`;
    const flags = `--model ${await temporaryFile('porcupine.mjs', source)}`;
    const reading = (Key: string) =>
      JSON.stringify([
        { ClientId: 0, Input: { Op: 1, Key: 'x', Value: 'a' }, Call: 0, Output: {}, Return: 5 },
        { ClientId: 1, Input: { Op: 0, Key }, Call: 6, Output: { Value: 'a' }, Return: 9 },
      ]);
    expect(await checkText(reading('x'), flags)).toMatch(/^VALID/);
    expect(await checkText(reading('y'), flags)).toMatch(/^INVALID/);
  });

  it.each([
    (old: number) =>
      ['invoke', 'ok']
        .map((type) => JSON.stringify({ type, process: 0, f: 'bump', oldValue: old }))
        .join('\n'),
    (old: number) => `process,f,oldValue,start_ms,end_ms\n0,bump,${old},0,1\n`,
    (old: number) => JSON.stringify([{ process: 0, f: 'bump', oldValue: old, start: 0, end: 1 }]),
  ])('passes fields that built-in models refuse (%#)', async (text) => {
    const source =
      'export default { init: () => 7, step: (state, call) => ({ ok: call.oldValue === state, state }) };';
    const flags = `--model ${await temporaryFile('fields.mjs', source)}`;
    expect(await checkText(text(7), flags)).toMatch(/^VALID/);
    expect(await checkText(text(8), flags)).toMatch(/^INVALID/);
  });

  it.each([
    [
      'export default { init: () => [], step: (all) => ({ ok: all.push(1) > 0, state: all }) };',
      '',
      'step changed its state',
    ],
    ['export default { step() {} };', '', 'must be an object with the functions init()'],
    ['export default { init() {}, step() {} };', '--initial 1', 'has its own init'],
  ])('refuses %s %s', async (source, flags, expected) => {
    expect(
      await checkText(jsonLines(read()), `--model ${await temporaryFile('bad.mjs', source)} ${flags}`),
    ).toContain(expected);
  });
});
