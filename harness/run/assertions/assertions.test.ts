import { describe, expect, it } from 'vitest';
import { budget } from '../../../checkers/checker.ts';
import { History } from '../../../checkers/history/history.ts';
import { assertionChecker, collectAssertions } from './assertions.ts';

const line = (type: string, condition: boolean, more: object = {}): string =>
  JSON.stringify({
    antithesis_assert: { assert_type: type, message: 'm', condition, hit: true, must_hit: true, ...more },
  });
const collect = (...lines: string[]) => collectAssertions(new Map([['n2', lines.join('\n')]]));
const check = (...lines: string[]) =>
  assertionChecker(collect(...lines).assertions).check(History.of([]), budget({}));

describe('assertions inside a store', () => {
  it('fail at an always that was false once', async () => {
    const failure = line('always', false, {
      location: { file: 'raft.go', begin_line: 7 },
      details: { index: 4 },
    });
    expect(await check(line('always', true), failure)).toMatchObject({
      validity: 'invalid',
      summary: 'n2 failed the assertion "m" (raft.go:7): {"index":4}',
    });
  });

  it.each([true, false])('fail at an unreachable that was hit with the condition %s', async (condition) => {
    expect(await check(line('reachability', condition, { must_hit: false, details: null }))).toMatchObject({
      validity: 'invalid',
      summary: 'n2 reached the unreachable assertion "m"',
    });
  });

  it('do not fail at declarations, or at a sometimes that was never true', async () => {
    const declared = [
      line('always', false, { hit: false }),
      line('reachability', false, { hit: false, must_hit: false }),
    ];
    expect(await check(...declared, line('sometimes', false), line('reachability', true))).toMatchObject({
      validity: 'valid',
      summary: 'no assertion failed; 1 of 2 "sometimes" and "reachable" assertions were covered',
    });
  });

  it('ignore other events and truncated lines, and report a malformed assertion', () => {
    expect(collect('{"antithesis_setup":{}}', line('always', false).slice(0, 40))).toEqual({
      assertions: [],
      malformed: [],
    });
    expect(collect(line('never', false)).malformed).toEqual([
      expect.stringContaining('n2 wrote a malformed assertion (assert_type'),
    ]);
  });
});
