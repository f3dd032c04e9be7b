import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { compare } from './compare.ts';
import { knownDifferences } from './known-differences.ts';
import { checkout, suites } from './suites.ts';

const lines = (...results: readonly string[]): string =>
  results.map((each) => `--- ${each} (0.01s)\n`).join('');
const linux = `${lines('PASS: a', 'PASS: b', 'FAIL: c')}FAIL\n`;

describe('the comparison of a suite', () => {
  it('counts only the tests that pass on Linux', () => {
    expect(compare(linux, linux, [])).toEqual({ passedOnLinux: 2, passedOnBoth: 2, problems: [] });
  });

  it.each([
    ['FAIL', ['FAIL: b']],
    ['SKIP', ['SKIP: b']],
    ['FAIL', ['FAIL: b', 'PASS: b']],
    ['not run', []],
  ])('refuses a difference unless it is listed: %s', (outcome, results) => {
    const simulator = `${lines('PASS: a', ...results)}FAIL\n`;
    expect(compare(linux, simulator, []).problems).toEqual([`not listed: b (${outcome})`]);
    expect(compare(linux, simulator, [{ name: 'b' }])).toEqual({
      passedOnLinux: 2,
      passedOnBoth: 1,
      problems: [],
    });
  });

  it.each(['b', 'removed'])('refuses a listed difference that is gone: %s', (test) => {
    expect(compare(linux, linux, [{ name: test }]).problems).toEqual([
      `listed, but no longer differs: ${test}`,
    ]);
  });

  it('accepts that an intermittent difference passes, but not that its test is gone', () => {
    const listed = ['b', 'removed'].map((name) => ({ name, isIntermittent: true }));
    expect(compare(linux, linux, listed).problems).toEqual(['listed, but no longer differs: removed']);
  });

  it('refuses a suite that ends early or tests nothing', () => {
    expect(compare(linux, lines('PASS: a'), [{ name: 'b' }]).problems).toEqual([
      'ended early in the simulator',
    ]);
    expect(compare(lines('PASS: a'), linux, []).problems).toEqual(['ended early on Linux']);
    expect(compare('PASS\n', 'PASS\n', []).problems).toEqual(['no test passed on Linux']);
  });
});

describe('a known difference', () => {
  const manual = ['docs/reference/simulator.md', 'harness/simulator/README.md']
    .map((path) => readFileSync(join(checkout, path), 'utf8'))
    .join('\n');

  it.each(knownDifferences)('has a row in the manual, and suites that are run: $row', ({ row, tests }) => {
    expect(manual).toContain(`\n| ${row}`);
    expect(suites).toEqual(expect.arrayContaining(Object.keys(tests)));
  });
});
