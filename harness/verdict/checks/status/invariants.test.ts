import { describe, expect, it } from 'vitest';
import { brokenInvariants, isLeader } from './invariants.ts';
import { type Fields, leading, samplesOf } from './samples.fixture.ts';

/** Samples from pairs of a commit index and an applied index. */
const indexes = (pairs: readonly (readonly [number, number])[], fields: Fields = {}): Fields[] =>
  pairs.map(([commitIndex, appliedIndex]) => ({ commitIndex, appliedIndex, ...fields }));
const committedElsewhere: Fields = { node: 'n2', commitIndex: 99 };
const jump = [
  [5, 5],
  [5, 9],
  [5, 9],
] as const;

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
    [
      'term-lost',
      [
        ...[1, 2, 3].map((commitIndex) => ({ term: 3, commitIndex })),
        { incarnation: 2, term: 2 },
        { incarnation: 2, term: 2 },
      ],
    ],
    ['two-leaders', ['n1', 'n2', 'n3'].map((node) => ({ node, term: 2, role: 'leader' }))],
    ['matchIndex-decreased', [leading(2, 7), leading(2, 7), leading(2, 6)]],
    ['applied-past-commit', indexes(jump)],
    ['applied-past-commit', [committedElsewhere, ...indexes(jump, { role: 'leader' })]],
    [
      'applied-past-commit',
      [
        committedElsewhere,
        ...indexes([
          [5, 5],
          [5, 7],
          [5, 9],
          [5, 9],
        ]),
      ],
    ],
    [
      'applied-past-commit',
      indexes([
        [0, 0],
        [0, 3],
        [0, 3],
      ]),
    ],
    ['applied-past-commit', [...indexes([[4, 4]]), ...indexes(jump, { incarnation: 2 })]],
    ['applied-past-commit', [committedElsewhere, ...indexes([...jump, [5, 9]], { role: 'leader' })]],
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
    ['the loss of a term after a single advance', [...workingInTerm3.slice(1), { incarnation: 2, term: 2 }]],
    [
      'the loss of a term without an advance',
      [
        ...indexes(
          [
            [1, 1],
            [1, 1],
            [1, 1],
          ],
          { term: 3 },
        ),
        { incarnation: 2, term: 2 },
      ],
    ],
    [
      'the loss of a term whose advances a restart separates',
      [
        ...workingInTerm3.slice(0, 2),
        { incarnation: 2, term: 3, appliedIndex: 3 },
        { incarnation: 3, term: 2 },
      ],
    ],
    ['one leader that is sampled twice', [leading(2, 1), leading(2, 1)]],
    ['leaders without a term', [{ role: 'leader' }, { node: 'n2', role: 'leader' }]],
    ['a match index that a new term resets', [leading(2, 7), leading(3, 0)]],
    ['a match index that a restart resets', [leading(2, 7), { ...leading(2, 0), incarnation: 2 }]],
    ['a stale match index on a follower', [leading(2, 7), { ...leading(2, 0), role: 'follower' }]],
    [
      'an applied index that is read after the commit index',
      indexes([
        [5, 7],
        [8, 10],
        [10, 13],
      ]),
    ],
    [
      'a commit index that a restart resets',
      [
        ...indexes([[9, 9]]),
        ...indexes(
          [
            [0, 9],
            [0, 9],
            [0, 9],
          ],
          { incarnation: 2 },
        ),
      ],
    ],
    [
      'a replay before the commit index is known',
      indexes(
        [
          [0, 0],
          [0, 4],
          [0, 8],
          [0, 8],
        ],
        { incarnation: 2 },
      ),
    ],
    [
      'a replay of what was applied before',
      [
        ...indexes([[9, 9]]),
        ...indexes(
          [
            [1, 1],
            [1, 4],
            [1, 9],
            [1, 9],
          ],
          { incarnation: 2 },
        ),
      ],
    ],
    [
      'a crash before the commit index is sampled again',
      [
        ...indexes([
          [5, 5],
          [5, 9],
        ]),
        ...indexes([[1, 1]], { incarnation: 2 }),
      ],
    ],
    ['hashes without an index', [{ hash: 'a' }, { node: 'n2', hash: 'b' }]],
    [
      'an index without a hash',
      [
        { hash: 'a', hashAt: '4' },
        { node: 'n2', hashAt: '4' },
      ],
    ],
    ['a restart before the term is reported', [...workingInTerm3, { incarnation: 2 }]],
    ['match indexes without a term', [7, 0].map((n2) => ({ role: 'leader', matchIndex: { n2 } }))],
    ['a snapshot of everything that is committed', [{ node: 'n2', commitIndex: 9 }, ...indexes(jump)]],
    [
      'a snapshot in each incarnation',
      [
        committedElsewhere,
        ...indexes(jump),
        ...indexes(
          [
            [9, 10],
            [9, 20],
            [9, 20],
          ],
          { incarnation: 2 },
        ),
      ],
    ],
    [
      'a replay by a leader of what it had applied before the commit index was sampled',
      [
        ...indexes([[5, 9]]),
        ...indexes(
          [
            [1, 1],
            [1, 9],
            [1, 9],
          ],
          { incarnation: 2, role: 'leader' },
        ),
      ],
    ],
    [
      'a replay by a leader of what it knew to be committed',
      [
        ...indexes([[9, 2]]),
        ...indexes(
          [
            [1, 1],
            [1, 9],
            [1, 9],
          ],
          { incarnation: 2, role: 'leader' },
        ),
      ],
    ],
    [
      'a second snapshot before the commit index moves',
      [committedElsewhere, ...indexes([...jump, [5, 20], [5, 20]])],
    ],
    ['two installed snapshots', [committedElsewhere, ...indexes([...jump, [12, 12], [12, 20], [12, 20]])]],
  ])('accept %s', (_, fields) => {
    expect(brokenInvariants(samplesOf(fields))).toEqual([]);
  });

  it('wait for the end of the run before they miss the commit of a snapshot', () => {
    const samples = samplesOf(indexes(jump));
    expect(brokenInvariants(samples, [], true)).toEqual([]);
    expect(brokenInvariants(samples)).toMatchObject([{ invariant: 'applied-past-commit' }]);
  });

  it('do not call a decrease without a restart a lost term', () => {
    expect(brokenInvariants(samplesOf([...workingInTerm3, { term: 2 }]))).toMatchObject([
      { invariant: 'term-decreased' },
    ]);
  });

  it.each(['leader', 'StateLeader', 'RAFT_STATE_LEADER', 'Role::Leader', 'LEADING'])(
    'take %s for the leader',
    (role) => {
      expect(samplesOf([{ role }]).map(isLeader)).toEqual([true]);
    },
  );

  it.each(['PreLeader', 'not-leader', 'leaderless', 'StateFollower'])(
    'do not take %s for the leader',
    (role) => {
      expect(samplesOf([{ role }]).map(isLeader)).toEqual([false]);
    },
  );
});
