// What `check` says about writes that were not acknowledged, not read, or recorded as failed.

import { describe, expect, it } from 'vitest';
import { verdictText } from '../../reports/model/verdict/verdict-text.ts';
import { checkOptionsOf } from '../cli/arguments/check-argument.ts';
import { checkSyntax } from '../cli/arguments/check-arguments.ts';
import { parseArgs } from '../plan/flags/parse-args.ts';
import { checkRecording } from './check-recording.ts';
import { checkText, jsonLines, type Line, temporaryFile } from './recorded-file.fixture.ts';

async function printed(lines: readonly Line[], ...flags: string[]): Promise<string> {
  const path = await temporaryFile('h', jsonLines(...lines));
  const options = await checkOptionsOf(parseArgs(checkSyntax, [path, ...flags]));
  return verdictText(await checkRecording(path, options, { note: () => {} }), undefined);
}

const read = (value: unknown): Line => ['read', undefined, value];
const txn = (op: unknown[], after = {}): Line => ['txn', [op], [op], after];
const failed = (error?: string) => ({ type: 'fail', error });

describe('an element that timed out, and was read once', () => {
  const lines: Line[] = [
    ['add', 5],
    ['add', 6, undefined, { type: 'info' }],
    read([5, 6]),
    read([5]),
    read([5]),
  ];

  it.each([
    ['--workload', 'set'],
    ['--model', 'set'],
  ])('is not called acknowledged with %s, and the advice works', async (...flags) => {
    const text = await printed(lines, ...flags);
    expect(text).toMatch(/^INVALID.*use --consistency read-after-write.*\n.*Still holds: .*read-after-write/);
    expect(text).not.toContain('Acknowledged data');
    expect(await printed(lines, ...flags, '--consistency', 'read-after-write')).toMatch(/^VALID/);
  });

  it('does not hide the loss of an acknowledged one', async () => {
    const both: Line[] = [lines[1]!, ['add', 5], read([5, 6]), read([])];
    expect(await printed(both, '--workload', 'set')).toContain('Acknowledged data was missing');
    expect(await printed([...both, ['add', 7], read([7])], '--workload', 'set')).toContain(
      'Acknowledged data was lost',
    );
    expect(await printed(both, '--consistency', 'read-after-write')).toMatch(
      /^INVALID: lost element.*add of 5/,
    );
  });

  it('gets no advice that --allow rules out', async () => {
    expect(await printed(lines, '--workload', 'set', '--allow', 'stale')).not.toContain('--consistency');
  });

  it('has no such level in a list', async () => {
    expect(await checkText(jsonLines(['append', 1], read([1])), '--consistency read-after-write')).toMatch(
      /^refused: .* is for registers and sets/,
    );
  });
});

describe('a last read that is not marked as final', () => {
  const appends = [txn(['append', 'x', 1]), txn(['append', 'x', 2])];

  it.each<[string, Line[], string, string]>([
    ['transactions', [...appends, txn(['r', 'x', [1]])], 'serializable', '2 to x'],
    ['a set', [['add', 1], ['add', 2], read([1])], 'sequential', '2'],
    ['a register', [['write', 1], ['write', 2], read(1)], 'causal', '2'],
  ])('keeps the verdict of %s, and lists what it lacks', async (_, lines, level, write) => {
    const text = await printed(lines, '--consistency', level);
    expect(text).toMatch(/^VALID.*Excused:\n {2}- 1 acknowledged write is missing/s);
    expect(text).toContain(`may be lost: ${write} (`);
  });

  it('excuses nothing that the level forbids', async () => {
    expect(await printed([...appends, txn(['r', 'x', [1]])])).not.toContain('Excused');
  });
});

it('counts the writes that a failed read left unchecked, and no others', async () => {
  const lines: Line[] = [['add', 1], ['add', 2], read([1, 2]), ['add', 3]];
  expect(await printed([...lines, ['read', undefined, undefined, failed('bad checksum')]])).toMatch(
    /^VALID.*a failed read left 1 of 3 acknowledged writes unchecked/,
  );
  expect(await printed(lines)).not.toContain('a failed read');
});

describe('a violation that rests on a failed write', () => {
  const deposed = failed('Deposed in term 7');
  const register: Line[] = [['write', 1], ['write', 2, 2, deposed], read(2)];

  it.each<[string, Line[], string[]]>([
    ['a register', register, []],
    ['a weaker level', register, ['--consistency', 'read-after-write']],
    ['a repeated value', [['write', 2], ...register], []],
    ['a set', [['add', 1], ['add', 2, 2, deposed], read([1, 2])], ['--workload', 'set']],
    [
      'a counter',
      [['add', 1], ['add', 2, 2, deposed], ['add', 9, 9, failed('disk full')], read(3)],
      ['--workload', 'counter', '--assume', 'starts-empty'],
    ],
    [
      'transactions',
      [txn(['append', 'x', 1]), txn(['append', 'x', 2], deposed), txn(['r', 'x', [1, 2]])],
      [],
    ],
  ])('names the flag that settles it, for %s', async (_, lines, flags) => {
    const [, answers = ''] =
      /^INVALID.*rests on a write .* --assume (\S+)\.$/ms.exec(await printed(lines, ...flags)) ?? [];
    expect(answers).toMatch(/^(?:starts-empty,)?indefinite:deposed-in-term-7$/);
    expect(await printed(lines, ...flags.slice(0, 2), '--assume', answers)).toMatch(/^VALID/);
  });

  it('names the word for all numbers if they vary widely', async () => {
    const others = [1, 2, 3, 4, 5].map((term): Line => ['write', 9, 9, failed(`Deposed in term ${term}`)]);
    expect(await printed([...register, ...others])).toContain('--assume indefinite:deposed-in-term-n');
  });

  it('keeps an error code beside a number that varies widely', async () => {
    const others = [1, 2, 3, 4, 5, 6].map((id): Line => ['write', 9, 9, failed(`Said 401 in txn ${id}`)]);
    const lines: Line[] = [['write', 1], ['write', 2, 2, failed('Said 597 in txn 7')], read(2), ...others];
    expect(await printed(lines)).toContain('--assume indefinite:said-597-in-txn-n');
  });

  it('accepts the text of the error, and a failure without one', async () => {
    expect(await printed(register, '--assume', 'indefinite:Deposed in term 7')).toMatch(/^VALID/);
    const lines: Line[] = [['write', 1], ['write', 2, 2, failed()], read(2)];
    expect(await printed(lines, '--assume', 'indefinite:no-error')).toMatch(/^VALID/);
  });

  it.each(['timeouts-are-indefinite', 'indefinite:disk-full', 'definite:deposed-in-term-n'])(
    'stands with --assume %s',
    async (answer) => {
      expect(await printed(register, '--assume', answer)).toMatch(/^INVALID/);
    },
  );

  it('is not claimed of another violation', async () => {
    expect(await printed([['write', 1], ['write', 2, 2, deposed], ['write', 3], read(1)])).toMatch(
      /^INVALID(?!.*rests on)/s,
    );
  });
});

it('--assume accepts any error of a read as an answer', async () => {
  const text = jsonLines(['write', 1], read(1), ['read', undefined, undefined, failed('tombstone')]);
  expect(await checkText(text, '--assume answer:tombstone')).toMatch(/^INVALID: stale read/);
});
