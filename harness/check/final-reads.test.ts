// What `check` concludes from marked final reads, from writes that timed out, and from error codes.

import { describe, expect, it } from 'vitest';
import { errorFamily } from '../../checkers/history/error-words.ts';
import { verdictText } from '../../reports/model/verdict/verdict-text.ts';
import { checkOptionsOf } from '../cli/arguments/check-argument.ts';
import { checkSyntax } from '../cli/arguments/check-arguments.ts';
import { parseArgs } from '../plan/flags/parse-args.ts';
import { checkRecording } from './check-recording.ts';
import { jsonLines, type Line, temporaryFile } from './recorded-file.fixture.ts';

async function printed(lines: readonly Line[], ...flags: string[]): Promise<string> {
  const path = await temporaryFile('h', jsonLines(...lines));
  const options = await checkOptionsOf(parseArgs(checkSyntax, [path, ...flags]));
  return verdictText(await checkRecording(path, options, { note: () => {} }), undefined);
}

const read = (value: unknown): Line => ['read', undefined, value];
const finalRead = (node: unknown, value: unknown): Line => [
  'read',
  undefined,
  value,
  {},
  { node, 'final?': true },
];
const sequential = ['--consistency', 'sequential'];
const regular = ['--consistency', 'read-after-write'];

describe.each<[string, string, unknown, unknown, string[]]>([
  ['a set', 'add', [1], [1, 2], ['--model', 'set', ...sequential]],
  ['a set that may be stale', 'add', [1], [1, 2], ['--workload', 'set', '--allow', 'stale']],
  ['a list', 'append', [1], [1, 2], sequential],
  ['a register', 'write', 1, 2, sequential],
])('the final reads of %s', (_, f, old, current, flags) => {
  const verdictWith = (...reads: Line[]) => printed([[f, 1], [f, 2], ...reads], ...flags);

  it.each([
    ['n1', 'n2', 'n2'],
    [1, 2, 'node 2'],
  ])('convict a replica that is behind, among %j and %j', async (first, second, name) => {
    expect(await verdictWith(finalRead(second, old), finalRead(first, current))).toMatch(
      new RegExp(`^INVALID: ${name} did not catch up: .* ${f} of 2`),
    );
  });

  it('accept one that catches up', async () => {
    const reads = [finalRead('n2', old), finalRead('n1', current), finalRead('n2', current)];
    expect(await verdictWith(...reads)).toMatch(/^VALID(?![^]*never agree)/);
  });

  it('find a write that no node has', async () => {
    // The set's own checker calls it lost only if it is still gone after another write.
    const headline = flags.includes('stale') ? /^INVALID: missing element/ : /^INVALID: lost/;
    expect(await verdictWith(finalRead('n1', null), finalRead('n2', null))).toMatch(headline);
  });
});

it.each<[Line]>([[['write', null]], [['delete']], [['cas', [1, null]]]])(
  'a register that was deleted by %j has lost nothing',
  async (deletion) => {
    const lines: Line[] = [['write', 1], read(1), deletion, finalRead('n1', null)];
    expect(await printed(lines, ...regular)).toMatch(/^VALID/);
  },
);

it('transactions may number their nodes', async () => {
  const txn = (op: unknown[], fields = {}): Line => ['txn', [op], [op], {}, fields];
  const final = (node: number, list: number[]) => txn(['r', 'k', list], { node, 'final?': true });
  const lines = [txn(['append', 'k', 1]), final(2, []), final(1, [1])];
  expect(await printed(lines, '--consistency', 'serializable')).toMatch(/^INVALID: lost write.* at 2/);
});

describe('a write that timed out', () => {
  const start: Line[] = [
    ['write', 1, undefined, { type: 'info' }],
    ['write', 2],
  ];

  it('does not make read-after-write the advice for a stale read', async () => {
    const text = await printed([...start, read(1), read(2), read(1)]);
    expect(text).toMatch(/^INVALID/);
    expect(text).not.toMatch(/--consistency|Still holds: [^.]*read-after-write/);
  });

  it('is listed with the reads that only it explains, once it has been overtaken', async () => {
    expect(await printed([...start, read(1), read(2), read(1)], ...regular)).toMatch(
      /^VALID[^]*Excused:\n.*2 reads are legal only because of 1 write with an unknown outcome/,
    );
  });

  it('makes those reads no evidence', async () => {
    expect(await printed([...start, read(1)], ...regular)).toMatch(
      /^UNKNOWN: too little was checked: 1 read/,
    );
  });

  it('may be read once and then not', async () => {
    const lines = [...start.toReversed(), read(1), read(2)];
    expect(await printed(lines, ...regular)).toMatch(/^VALID(?![^]*Excused)/);
  });

  it('is listed if the nodes never agree on it', async () => {
    const lines = [...start.toReversed(), finalRead('n1', 1), finalRead('n2', 2)];
    expect(await printed(lines, ...regular)).toMatch(
      /^VALID[^]*never agree on 1 register: n1 read 1, and n2 read 2/,
    );
  });
});

describe.each([
  ['SQLSTATE 40003', 'SQLSTATE 40001'],
  ['ERROR 1213 (40001): no, never', 'ERROR 1205 (40001): no, never'],
  ['pq: 40P01', 'pq: 40P02'],
  ['commit failed with 40003', 'commit failed with 40001'],
  ['proxy said 597', 'proxy said 401'],
  ['ORA-00060', 'ORA-00061'],
])('the errors %j and %j', (first, second) => {
  const append = (key: string, after = {}): Line => [
    'txn',
    [['append', key, 1]],
    [['append', key, 1]],
    after,
  ];
  const reads = ['a', 'b', 'c'].map((key) => ['r', key, [1]]);
  const lines: Line[] = [
    append('a', { type: 'fail', error: first }),
    append('b', { type: 'fail', error: second }),
    append('c'),
    ['txn', reads, reads],
  ];

  it('are assumed one by one', async () => {
    expect(await printed(lines, '--assume', `indefinite:${first}`)).toMatch(
      /^INVALID: aborted read.* read b/,
    );
    expect(await printed(lines, '--assume', `indefinite:${first},indefinite:${second}`)).toMatch(/^VALID/);
  });

  it('keep their own answer beside one for all numbers', async () => {
    const answers = `indefinite:${errorFamily({ code: first })},definite:${second}`;
    expect(await printed(lines, '--assume', answers)).toMatch(/^INVALID: aborted read.* read b/);
  });

  it('are not both named for one write', async () => {
    expect(await printed(lines)).toContain(`failed with the error ${JSON.stringify(first)}: if such`);
  });

  it('share a word without the codes', async () => {
    const word = errorFamily({ code: 'error', message: first });
    expect(word).not.toMatch(/\d/);
    expect(await printed(lines, '--assume', `indefinite:${word}`)).toMatch(/^VALID/);
  });
});

it('a complete cas may have a further condition, but no other expected value', async () => {
  const cas = (fields: object): Line[] => [['write', 1], ['cas', [1, 2], undefined, {}, fields], read(1)];
  expect(await printed(cas({ 'expected-version': 4 }))).toMatch(
    /^INVALID.*not checked: field expected-version/,
  );
  await expect(printed(cas({ expected: 4 }))).rejects.toThrow('the cas has expected 4');
});
