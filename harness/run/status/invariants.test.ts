import { describe, expect, it } from 'vitest';
import { budget } from '../../../checkers/checker.ts';
import { History } from '../../../checkers/history/history.ts';
import { brokenInvariants, invariantChecker } from './invariants.ts';
import type { StatusLine, StatusSample } from './status-file.ts';

type Fields = Partial<StatusSample>;

/** One a second, of n1 in its first life unless the fields say otherwise. */
const samplesOf = (all: readonly Fields[]): StatusSample[] =>
  all.map((fields, i) => ({ time: i * 1e9, node: 'n1', generation: 1, incarnation: 1, ...fields }));
const check = (lines: readonly StatusLine[]) => invariantChecker(lines).check(History.of([]), budget({}));

const workingInTerm3 = [1, 2, 3].map((appliedIndex) => ({ term: 3, appliedIndex }));

describe('the invariants of status samples', () => {
  it.each<[string, Fields[]]>([
    [
      'two-leaders',
      [
        { term: 2, role: 'leader' },
        { node: 'n2', term: 2, role: 'Leader' },
      ],
    ],
    [
      'diverged',
      [
        { hash: 'a', hashAt: '4' },
        { node: 'n2', hash: 'b', hashAt: '4' },
      ],
    ],
    [
      'diverged',
      [
        { hash: 'a', hashAt: '4' },
        { incarnation: 2, hash: 'b', hashAt: '4' },
      ],
    ],
    ['term-decreased', [{ term: 2 }, { term: 1 }]],
    ['commitIndex-decreased', [{ commitIndex: 9 }, { term: 1 }, { commitIndex: 8 }]],
    ['appliedIndex-decreased', [{ appliedIndex: 9 }, { appliedIndex: 8 }]],
    ['term-lost', [...workingInTerm3, { term: 4 }, { incarnation: 2, term: 2 }]],
  ])('find %s', (expected, fields) => {
    expect(brokenInvariants(samplesOf(fields)).map(({ invariant }) => invariant)).toEqual([expected]);
  });

  it.each<[string, Fields[]]>([
    [
      'a deposed leader',
      [
        { node: 'n2', term: 3, role: 'leader' },
        { term: 2, role: 'leader' },
      ],
    ],
    [
      'different hashes at different indexes',
      [
        { hash: 'a', hashAt: '4' },
        { node: 'n2', hash: 'b', hashAt: '5' },
      ],
    ],
    [
      'indexes that fall at a restart',
      [
        { commitIndex: 9, appliedIndex: 9 },
        { incarnation: 2, commitIndex: 0, appliedIndex: 0 },
      ],
    ],
    [
      'the loss of a term that may not have been synced',
      [...workingInTerm3, { term: 4 }, { incarnation: 2, term: 3 }],
    ],
    ['term 0 after a wipe', [...workingInTerm3, { generation: 2, incarnation: 2, term: 0 }]],
  ])('accept %s', (_, fields) => {
    expect(brokenInvariants(samplesOf(fields))).toEqual([]);
  });

  it('name both samples of a violation', async () => {
    expect(await check(samplesOf([{ commitIndex: 9 }, { commitIndex: 8 }]))).toMatchObject({
      validity: 'invalid',
      summary: "n1's commit index decreased without a restart, from 9 at 0.00 s to 8 at 1.00 s",
    });
  });

  it('claim only what was compared', async () => {
    const { summary } = await check(samplesOf([{ term: 1, hash: 'a', hashAt: '1' }, { term: 1 }]));
    expect(summary).toBe('2 status samples: no regression of term');
  });

  it('are unknown if no node ever answered', async () => {
    expect(await check([{ time: 0, node: 'n1', error: 'HTTP 404' }])).toEqual({
      validity: 'unknown',
      summary: 'status never returned a result: HTTP 404',
    });
  });
});
