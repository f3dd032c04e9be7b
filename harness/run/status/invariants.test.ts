import { describe, expect, it } from 'vitest';
import { budget } from '../../../checkers/checker.ts';
import { History } from '../../../checkers/history/history.ts';
import type { Json } from '../../../checkers/json.ts';
import { invariantChecker } from './invariant-checker.ts';
import { brokenInvariants, isLeader } from './invariants.ts';
import type { StatusLine, StatusSample } from './status-file.ts';

type Fields = Partial<StatusSample>;

/** One a second, of n1 in its first life unless the fields say otherwise. */
const samplesOf = (all: readonly Fields[]): StatusSample[] =>
  all.map((fields, i) => ({ time: i * 1e9, node: 'n1', generation: 1, incarnation: 1, ...fields }));
const check = (lines: readonly StatusLine[], allow: readonly string[] = [], history = History.of([])) =>
  invariantChecker(lines, allow).check(history, budget({}));

const faultAt = (seconds: number, f: string, evidence: Json): History =>
  History.of([
    { time: seconds * 1e9, type: 'invoke', process: 'nemesis', f },
    { time: seconds * 1e9, type: 'info', process: 'nemesis', f, value: { status: 'applied', evidence } },
  ]);
const leading = (term: number, n2: number): Fields => ({ term, role: 'leader', matchIndex: { n2 } });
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
    ['two installed snapshots', [committedElsewhere, ...indexes([...jump, [12, 12], [12, 20], [12, 20]])]],
  ])('accept %s', (_, fields) => {
    expect(brokenInvariants(samplesOf(fields))).toEqual([]);
  });

  it('name both samples of a violation', async () => {
    expect(await check(samplesOf([{ commitIndex: 9 }, { commitIndex: 8 }]))).toMatchObject({
      validity: 'invalid',
      summary:
        "n1's commit index decreased without a restart, from 9 at 0.00 s to 8 at 1.00 s (commitIndex-decreased)",
      violations: [{ name: 'commitIndex-decreased' }],
    });
  });

  it('list the first violation of each invariant, and then others in order of time up to a limit', async () => {
    const terms = Array.from({ length: 60 }, (_, i) => ({ term: 99 - i }));
    const samples = samplesOf([
      { commitIndex: 9 },
      { commitIndex: 8 },
      ...terms,
      { appliedIndex: 2 },
      { appliedIndex: 1 },
    ]);
    const { details } = await check(samples);
    expect(details).toHaveLength(50);
    expect(Object(details).slice(0, 4)).toMatchObject([
      { invariant: 'commitIndex-decreased', time: 1e9 },
      { invariant: 'term-decreased', time: 3e9 },
      { invariant: 'appliedIndex-decreased', time: 63e9 },
      { invariant: 'term-decreased', time: 4e9 },
    ]);
  });

  it('do not call a decrease without a restart a lost term', () => {
    expect(brokenInvariants(samplesOf([...workingInTerm3, { term: 2 }]))).toMatchObject([
      { invariant: 'term-decreased' },
    ]);
  });

  it.each<[Fields[], string]>([
    [[1, 1].map((term) => ({ term, role: 'leader' })), '2 status samples: no regression of term'],
    [['n1', 'n2', 'n1', 'n1'].map((node) => ({ node, term: 1 })), '4 status samples: no regression of term'],
    [
      [1, 2].flatMap((incarnation) => ['1', '2'].map((hashAt) => ({ incarnation, hash: 'a', hashAt }))),
      '4 status samples: equal hashes at 2 indexes',
    ],
  ])('have no gap and claim no more for %j', async (fields, summary) => {
    const error = { time: 0, node: 'n1', error: 'HTTP 500' };
    expect(await check([error, ...samplesOf(fields)])).toEqual({ validity: 'valid', summary });
  });

  it('claim only what was compared', async () => {
    const { summary } = await check(samplesOf([{ term: 1, hash: 'a', hashAt: '1' }, { term: 1 }]));
    expect(summary).toBe(
      '2 status samples: no regression of term; hashes were not compared, because no two nodes reported one at the same index',
    );
  });

  it('list every invariant that was checked', async () => {
    const first = { ...leading(1, 1), commitIndex: 1, appliedIndex: 1, hash: 'a', hashAt: '1' };
    expect(await check(samplesOf([first, first, first, { ...first, node: 'n2', role: 'follower' }]))).toEqual(
      {
        validity: 'valid',
        summary:
          '4 status samples: one leader per term, no regression of term or commit index or applied index or match index, only committed entries applied and equal hashes at 1 index',
      },
    );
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

  it.each<[Fields[], string]>([
    [[{}, {}], 'no node returned a term, an index or a hash twice'],
    [[{ term: 1 }, { incarnation: 2, term: 1 }], 'no node returned a term, an index or a hash twice'],
    [[{ role: 'leader' }, { node: 'n2', role: 'leader' }], 'status returned a role without a term'],
    [[{ term: 1, role: 'leader' }, { node: 'n2' }], 'only one node reported its role'],
    [[{}, leading(1, 1)], 'no leader reported them twice in one term'],
  ])('are unknown if %j leaves nothing to compare', async (fields, reason) => {
    expect(await check(samplesOf(fields))).toEqual({
      validity: 'unknown',
      summary: expect.stringContaining(reason),
    });
  });

  it('name the checks and nodes that were left out', async () => {
    const primaries = samplesOf(['n1', 'n2', 'n1'].map((node) => ({ node, term: 1, role: 'primary' })));
    const errors = ['n2', 'n3'].map((node) => ({ time: 0, node, error: 'HTTP 500' }));
    expect(await check([...errors, ...primaries])).toMatchObject({
      validity: 'valid',
      caveat:
        'one leader per term was not checked, because the role was never "leader", only "primary"; n3 never returned a status: HTTP 500',
    });
  });

  it('can be allowed one by one', async () => {
    const samples = samplesOf([
      { term: 2, commitIndex: 9 },
      { term: 1, commitIndex: 8 },
    ]);
    expect((await check(samples, ['term-decreased'])).violations).toMatchObject([
      { name: 'commitIndex-decreased' },
    ]);
    expect(await check(samples, ['term-decreased', 'commitIndex-decreased'])).toMatchObject({
      validity: 'valid',
      caveat: 'broken but allowed: term-decreased and commitIndex-decreased',
    });
  });

  it('excuse corrupted nodes, and no others', async () => {
    const samples = samplesOf([{ term: 2 }, { term: 1 }, { node: 'n2', term: 2 }, { node: 'n2', term: 2 }]);
    const corrupting = (node: string) => faultAt(0, 'corrupt', { nodes: { [node]: { status: 'applied' } } });
    expect((await check(samples, [], corrupting('n1'))).validity).toBe('valid');
    expect((await check(samples, [], corrupting('n2'))).validity).toBe('invalid');
    expect((await check(samples.slice(0, 2), [], corrupting('n1'))).summary).toContain('was corrupted');
    const silent = { time: 0, node: 'n2', error: 'HTTP 500' };
    expect((await check([...samples.slice(0, 2), silent], [], corrupting('n1'))).summary).toContain(
      'was corrupted',
    );
  });

  it.each([
    ['grow', 0.5, 'invalid'],
    ['grow', 1, 'valid'],
    ['shrink', 2, 'valid'],
    ['shrink-twice', 1.5, 'valid'],
    ['kill', 1.5, 'invalid'],
    ['grow', 2.5, 'invalid'],
  ])(
    'excuse a reset match index only across a membership change (%s at %d s: %s)',
    async (f, seconds, validity) => {
      const samples = samplesOf([leading(2, 7), leading(2, 7), leading(2, 0)]);
      expect((await check(samples, [], faultAt(seconds, f, {}))).validity).toBe(validity);
    },
  );

  it('are unknown if no node ever answered', async () => {
    expect(await check([{ time: 0, node: 'n1', error: 'HTTP 404' }])).toEqual({
      validity: 'unknown',
      summary: 'status never returned a result: HTTP 404',
    });
  });
});
