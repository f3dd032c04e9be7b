import { describe, expect, it } from 'vitest';
import { budget } from '../../../../checkers/checker.ts';
import { History } from '../../../../checkers/history/history.ts';
import type { Json } from '../../../../checkers/json.ts';
import type { StatusLine } from '../../../facts/status-lines.ts';
import { invariantChecker } from './invariant-checker.ts';
import { type Fields, leading, samplesOf } from './samples.fixture.ts';

const check = (lines: readonly StatusLine[], allow: readonly string[] = [], history = History.of([])) =>
  invariantChecker(lines, allow).check(history, budget({}));

const faultAt = (seconds: number, f: string, evidence: Json): History =>
  History.of([
    { time: seconds * 1e9, type: 'invoke', process: 'nemesis', f },
    { time: seconds * 1e9, type: 'info', process: 'nemesis', f, value: { status: 'applied', evidence } },
  ]);

describe('the results of the invariant check', () => {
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

  it.each<[Fields[], string]>([
    [[1, 1].map((term) => ({ term, role: 'leader' })), '2 status samples: no regression of term'],
    [['n1', 'n2', 'n1', 'n1'].map((node) => ({ node, term: 1 })), '4 status samples: no regression of term'],
    [
      [1, 2].flatMap((incarnation) => ['1', '2'].map((hashAt) => ({ incarnation, hash: 'a', hashAt }))),
      '4 status samples: equal hashes at 2 indexes',
    ],
  ])('have no gap and claim no more for %j', async (fields, summary) => {
    const error = { time: 0, node: 'n1', error: 'HTTP 500' };
    expect(await check([error, ...samplesOf(fields)])).toEqual({
      validity: 'valid',
      summary,
      evidence: { count: fields.length, unit: 'samples' },
    });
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
        evidence: { count: 4, unit: 'samples' },
        summary:
          '4 status samples: one leader per term, no regression of term or commit index or applied index or match index, only committed entries applied and equal hashes at 1 index',
      },
    );
  });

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
