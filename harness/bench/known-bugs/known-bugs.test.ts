import { describe, expect, it } from 'vitest';
import type { Op } from '../../../checkers/history/operation.ts';
import type { Json } from '../../../checkers/json.ts';
import { goExample, goExampleFiles } from '../../templates/go-example.ts';
import { compactionsOf } from './compactions.ts';
import { campaigns, type ObservedFinding } from './known-bugs.ts';

type Step = readonly [f: string, argument: Json, reply: Json];

/** The etcd issues that a finding matches. One client makes the calls in turn, all on one key. */
function issuesOf(steps: readonly Step[], finding: Partial<ObservedFinding>): readonly string[] {
  const ops = steps.flatMap(([f, argument, reply]) => [
    { type: 'invoke', process: 0, f, key: 'a', value: argument },
    { type: 'ok', process: 0, f, key: 'a', value: reply },
  ]) as Op[];
  const observed = {
    violations: [],
    failedChecks: [],
    counts: {},
    faults: [],
    compactions: compactionsOf(ops),
    ...finding,
  };
  const bugs = campaigns({ sources: '', cache: '' }).flatMap(({ name, bugs, isFixed }) =>
    name.startsWith('etcd') && !isFixed ? bugs : [],
  );
  return bugs.filter(({ matches }) => matches(observed)).map(({ about }) => about.split(':')[0] ?? '');
}

const compact = (revision: number): Step => ['compact', revision, null];

describe('a revision that decreases after a crash', () => {
  const finding = { counts: { decreased: 1 }, faults: ['kill'] };
  const deleted: Step[] = [
    ['put', 1, { revision: 8 }],
    ['delete', null, { deleted: true, revision: 9 }],
  ];

  it('is the compaction bug if only the revision of a compacted delete is gone', () => {
    expect(issuesOf([...deleted, compact(9), ['get', null, { revision: 8 }]], finding)).toEqual(['#17780']);
    expect(issuesOf([...deleted, compact(9), ['put', 2, { revision: 9 }]], finding)).toEqual(['#17780']);
  });

  it('is a lost write if the key is back, or if the revision was not compacted', () => {
    const back: Step = ['get', null, { revision: 8, version: 8, value: 1 }];
    expect(issuesOf([...deleted, compact(9), back], finding)).toEqual(['#14370']);
    expect(issuesOf([...deleted, compact(8), ['get', null, { revision: 8 }]], finding)).toEqual(['#14370']);
  });
});

it.each([
  ['delete', 9, ['#18089']],
  ['delete', 12, ['#17529']],
  ['put', 12, ['#17529']],
  ['put', 5, []],
] as const)('a skipped %s at revision 9, with a compaction at %i, is %j', (type, compacted, issues) => {
  const current = { signature: 'watch: missed', sentence: 'any wording', event: { type, revision: '9' } };
  expect(issuesOf([compact(compacted)], { violations: [current] })).toEqual(issues);
});

it.each([
  ['delete', ['#15271']],
  ['progress', []],
] as const)('a watch that delivers a %s out of order is %j', (type, issues) => {
  const violations = [{ signature: 'watch: unordered', sentence: 'any wording', event: { type } }];
  expect(issuesOf([], { violations, counts: { unordered: 1 } })).toEqual(issues);
});

it("the hashicorp-raft template links to each of the library's known bugs", () => {
  const bugs = campaigns({ sources: '', cache: '' }).flatMap(({ goTemplate, bugs }) =>
    goTemplate === goExample ? bugs : [],
  );
  const known = new Set(bugs.map(({ about }) => /^#(\d+)/.exec(about)?.[1]));
  const adapter = goExampleFiles().find(({ path }) => path.endsWith('store.mjs'))?.text ?? '';
  expect(adapter.match(/(?<=raft\/issues\/)\d+/g)).toEqual([...known]);
});
