import { describe, expect, it } from 'vitest';
import type { Json } from '../../json.ts';
import type { RaftFindings } from '../check-raft.ts';
import { type Cluster, cluster, network } from '../cluster.fixture.ts';

const base64 = (text: string): string => Buffer.from(text).toString('base64');

function append(c: Cluster, to: string, prevLogIndex: number, entry: Json, more = {}): void {
  c.send('n1', to, {
    type: 'AppendEntries',
    term: 1,
    prevLogIndex,
    prevLogTerm: 1,
    entries: [entry],
    leaderCommit: 1,
    ...more,
  });
  c.send(to, 'n1', { term: 1, success: true });
}

it.each<[string, Json, number]>([
  ['JSON text', '{"term":1}', 0],
  ['JSON in base64', base64('{ "term": 1 }'), 0],
  ['bytes', 'CAESAXg=', 3],
  ['lists', [1, 'x'], 3],
  ['objects with another name for the term', { epoch: 1 }, 3],
])('finds a lost tail of entries that are %s', (_, entry, unread) => {
  const findingsWith = (lastIndex: number): RaftFindings => {
    const c = cluster();
    for (const prev of [1, 2, 3]) append(c, 'n2', prev, entry);
    c.restart('n2');
    c.ask('n2', 'n1', 2, [lastIndex, 1], false);
    return c.findings();
  };
  expect(findingsWith(4)).toMatchObject({ unread, breaches: [] });
  expect(findingsWith(2)).toMatchObject({ unread, breaches: [{ rule: 'entries-forgotten' }] });
});

describe('two copies of an entry', () => {
  function findingsOf(first: object, second: object): RaftFindings {
    const c = cluster();
    append(c, 'n2', 1, { term: 1, ...first });
    append(c, 'n3', 1, { term: 1, ...second });
    return c.findings();
  }

  it.each([
    ['{"a":1,"b":2}', '{ "b": 2.0, "a": 1, "c": null }'],
    [base64('{"a":"é","1":2}'), base64('{"1":2,"a":"\\u00e9"}')],
    ['[{"a":1,"b":2}]', '[{"b":2,"a":1}]'],
    ['put a=1,b=2', 'put b=2,a=1'],
    [base64('a:1 b:2'), base64('b:2 a:1')],
  ])('agree as %s and %s', (a, b) => {
    expect(findingsOf({ data: a }, { data: b })).toMatchObject({ breaches: [], doubts: [] });
  });

  it.each<[Json, Json]>([
    ['CAEQAg==', 'EAIIAQ=='],
    ['0801108001', '1080010801'],
    [base64('a=1&b=2'), base64('b=2&a=1')],
    [base64('CAEQAg=='), base64('EAIIAQ==')],
    ['{:a 1 :b 2}', '{:b 2 :a 1}'],
    [
      [8, 1, 16, 2],
      [16, 2, 8, 1],
    ],
    [{ body: 'CAE=' }, { body: 'CAEQAA==' }],
    // Two Go processes encoded one struct with a map. Their type IDs differ, and so does the order of the keys.
    [
      'Hf+BAwEBA1B1dAH/ggABAQEGVmFsdWVzAf+EAAAAHv+DBAEBDm1hcFtzdHJpbmddaW50Af+EAAEMAQQAAA7/ggEDAWECAWIEAWMGAA==',
      'Hf+DAwEBA1B1dAH/hAABAQEGVmFsdWVzAf+GAAAAHv+FBAEBDm1hcFtzdHJpbmddaW50Af+GAAEMAQQAAA7/hAEDAWECAWIEAWMGAA==',
    ],
  ])('are no evidence as %j and %j', (a, b) => {
    const [same, different] = [findingsOf({ data: a }, { data: a }), findingsOf({ data: a }, { data: b })];
    expect(different).toMatchObject({ breaches: [], doubts: [] });
    expect(different.suspicions).toBeUndefined();
    expect(different.cases.diverged).toBe(same.cases.diverged - 1);
    expect(findingsOf({ op: 'put', data: a }, { op: 'delete', data: b }).breaches).toMatchObject([
      { rule: 'diverged' },
    ]);
  });

  it.each([
    [{ data: base64('{"a":1}') }, { data: base64('{"a":2}') }],
    [{ command: 'SET a 1' }, { command: 'SET a 2' }],
    [{ command: base64('SET key 5') }, { command: base64('SET key 6') }],
    [{ command: 'SET 1 2' }, { command: 'SET 2 1' }],
    [{ command: 'put a=1,b=2' }, { command: 'put a=2,b=1' }],
    [{ value: '1234' }, { value: '1235' }],
    [{ value: 'blue' }, { value: 'pink' }],
    [{ value: '3f2b8c1e-7a4d-4e9b-b1c2-5d6e7f8a9b0c' }, { value: '3f2b8c1e-7a4d-4e9b-b1c2-5d6e7f8a9b0d' }],
    [{ hash: 'CAEQAg==' }, { hash: 'EAIIAQ==' }],
    [
      { key: 'key1', value: 'CAE=' },
      { key: 'key2', value: 'CAI=' },
    ],
  ])('have diverged as %j and %j', (a, b) => {
    expect(findingsOf(a, b).breaches).toMatchObject([{ rule: 'diverged' }]);
  });

  it('may be very deep or very long', () => {
    const data = ['['.repeat(50_000) + ']'.repeat(50_000), 'a'.repeat(8_000_001)];
    expect(findingsOf({ data }, { data }).breaches).toEqual([]);
  });
});

it.each<[object, number, string[]]>([
  [{ snapshot: { index: 3, values: { a: 1 } } }, 1, []],
  [{ snapData: 'CAE=' }, 1, []],
  [{ snapData: 'CAE=', entries: [] }, 1, []],
  [{ image: [['a', 1]] }, 1, []],
  [{ lastIncludedIndex: 3, data: 'CAE=' }, 0, []],
  [{ lastIncludedIndex: 2, data: 'CAE=' }, 0, ['unmatched-append']],
  [{ snapshot: { index: 0, values: {} } }, 0, ['unmatched-append']],
  [{ header: { version: 3 }, state: 'leader' }, 0, ['unmatched-append']],
])('a follower that is behind accepts an append with %j', (part, unread, rules) => {
  const c = cluster();
  for (const prev of [1, 2]) append(c, 'n2', prev, { term: 1 });
  append(c, 'n3', 3, { term: 1 }, part);
  expect(c.rules()).toEqual(rules);
  expect(c.findings().unread).toBe(unread);
  expect(c.findings().unreadExamples?.filter((each) => each.mayHoldSnapshot) ?? []).toHaveLength(unread);
});

it('understands an append with an extra member if its follower is not behind', () => {
  const c = cluster();
  for (const prev of [1, 2]) append(c, 'n2', prev, { term: 1 }, { cluster: ['n1', 'n2', 'n3'] });
  expect(c.findings()).toMatchObject({ unread: 0, doubts: [], breaches: [] });
});

it('does not call a vote request understood if its log has other names', () => {
  const c = network();
  c.send('n2', 'n3', { type: 'RequestVote', term: 2, lastLogIndex: 1, lastTerm: 1 });
  expect(c.findings().unread).toBe(1);
});
