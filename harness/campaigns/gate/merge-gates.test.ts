import { mkdir, mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { notShown } from '../../../checkers/checklist.ts';
import { concludeGate } from './conclude-gate.ts';
import { attempt, gateOf, testCase } from './gate.fixture.ts';
import type { Gate } from './gate.ts';
import { mergedGate, resultDirectories } from './merge-gates.ts';

const tests = [testCase('a'), testCase('b'), testCase('c')];

function shard(
  index: number,
  names: readonly string[],
  changes: Partial<Gate> = {},
): readonly [string, Gate] {
  const outcomes = tests.map(
    (each) => [each, names.includes(each.name) ? attempt('valid') : undefined] as const,
  );
  return [`shard-${index}`, gateOf(outcomes, { shard: { index, count: 2 }, ...changes })];
}

function verdictOf(...gates: readonly (readonly [string, Gate])[]): string {
  return concludeGate(mergedGate(gates), '2026-05-01').sentence;
}

describe('mergedGate', () => {
  it('joins the results of all shards', () => {
    expect(verdictOf(shard(1, ['a', 'c']), shard(2, ['b']))).toBe(
      'VALID: 3 tests: 3 valid (system: the built-in register)',
    );
  });

  it('is not valid if a shard is missing, even if the others had a budget', () => {
    const budget = { ended: 'budget' } as const;
    expect(verdictOf(shard(1, ['a'], budget))).toBe(
      'UNKNOWN: 3 tests: 1 valid, 2 not run (system: the built-in register)',
    );
    // This shard was killed.
    expect(verdictOf(shard(1, ['a'], budget), shard(2, ['b']))).toMatch(/^UNKNOWN/);
    const closed = { verdict: { conclusion: 'valid', sentence: '', reason: '' } } as const;
    expect(verdictOf(shard(1, ['a'], budget), shard(2, ['b'], closed))).toMatch(
      /^VALID: .* \(skipped by --budget\) \(system/,
    );
  });

  it.each([
    ['a stall', 'stall', /^UNKNOWN/],
    ['bad luck', undefined, /^VALID/],
  ] as const)('lets another run of a test make up only for bad luck: %s', (_, obstacle, verdict) => {
    const checklist = [notShown({ kind: 'run', name: 'some goal' }, 'not shown', obstacle)];
    const runs = [attempt('unknown', { checklist }), attempt('valid')];
    expect(verdictOf(...runs.map((run) => ['gate', gateOf([[testCase('a'), run]])] as const))).toMatch(
      verdict,
    );
  });

  it('rejects gates with different tests', () => {
    const other = gateOf([[testCase('x'), undefined]]);
    expect(() => mergedGate([shard(1, []), ['other', other]])).toThrow(
      'merge: other has different tests or requirements than shard-1',
    );
  });
});

it('resultDirectories ignores symlinks that a CI server has turned into copies', async () => {
  const place = await mkdtemp(join(tmpdir(), 'faultline-merge-'));
  for (const name of ['2026-05-01', 'latest']) {
    await mkdir(join(place, 'shard-1', name), { recursive: true });
    await writeFile(join(place, 'shard-1', name, 'gate.json'), '{}');
  }
  expect(await resultDirectories(place)).toEqual([join(place, 'shard-1/2026-05-01')]);
  await rm(place, { recursive: true });
});
