import { runInNewContext } from 'node:vm';
import { expect, test } from 'vitest';
import {
  type Connection,
  line,
  post,
  readTraffic,
} from '../../../harness/controller/observers/raft/traffic.fixture.ts';
import { raftEvidenceOf } from '../../../harness/run-directory/raft/raft-evidence.ts';
import { judgeRaft } from '../../../harness/verdict/checks/raft/raft-rules.ts';
import { raftCheck } from '../../../harness/verdict/names/signatures.ts';
import type { JudgedRun } from '../../../harness/verdict/record/judged-run.ts';
import { validRun } from '../../testdata/synthetic-run.ts';
import { verdictText } from './verdict-text.ts';

const run = validRun({ operations: 20 });
const plan = { ...run.plan, declaresRaft: true } as const;

function verdictOn(traffic: readonly Connection[]): { validity: string | undefined; advice: string } {
  const { findings } = readTraffic(traffic);
  return {
    validity: judgeRaft(findings, { plan } as JudgedRun).parts?.[raftCheck]?.validity,
    advice: verdictText({ ...run, plan, ...raftEvidenceOf(findings, undefined) }),
  };
}

/** Changes nothing in the printed code but its blanks. */
function adapterFrom(advice: string, blanks: readonly string[]): object {
  const parts = (/(raftMessage\(.*\n {2}\},)/s.exec(advice)?.[1] ?? '').split('…');
  expect(parts, advice).toHaveLength(blanks.length + 1);
  return runInNewContext(`({ ${String.raw({ raw: parts }, ...blanks)} })`);
}

const last = { lastLogIndex: 0, lastLogTerm: 0 };
const prev = { prevLogIndex: 0, prevLogTerm: 0, leaderCommit: 0 };
const entries = [{ term: 1, command: 'secret' }];
const [granted, accepted] = [
  { term: 1, voteGranted: true },
  { term: 1, success: true },
];
const vote = post(1, '/vote', { term: 1, ...last }, granted);
const append = post(1, '/append', { term: 1, ...prev, entries }, accepted);

test.each<[string, string, Connection[], string[]]>([
  [
    'another name in one request',
    'unknown',
    [post(1, '/vote', { myTerm: 1, ...last }, granted), append],
    ['m.myTerm'],
  ],
  [
    'other names everywhere, and responses that look alike',
    'unknown',
    [
      post(1, '/g/17/vote?token=secret', { t: 1, li: 0, lt: 0 }, { t: 1, ok: true }),
      post(1, '/g/17/append', { t: 1, pi: 0, pt: 0, es: [{ t: 1 }], c: 0 }, { t: 1, ok: true }),
    ],
    ['m.t', 'm.pi', 'm.pt', 'm.es', 'entry.t', 'm.c', 'm.t', 'm.li', 'm.lt', 'm.t', 'm.ok'],
  ],
  [
    'types in an envelope',
    'unknown',
    [
      line(1, { body: { type: 'vote', epoch: 1, ...last } }),
      line(2, { body: { type: 'vote_ok', epoch: 1, yes: true } }),
      append,
    ],
    ['m.body.epoch', 'm.body.epoch', 'm.body.yes'],
  ],
  [
    'numeric types',
    'unknown',
    [line(1, { kind: 0, term: 1, a: 0, b: 0 }), line(2, { kind: 1, term: 1, yes: true }), append],
    ['{ term: m.term, lastLogIndex: m.a, lastLogTerm: m.b }', '{ term: m.term, voteGranted: m.yes }'],
  ],
  [
    'no types',
    'unknown',
    [line(1, { epoch: 1, 'the-candidate': 'n1', ...last }), line(2, { epoch: 1, grant: true }), append],
    ['m.epoch', 'm.epoch', 'm.grant'],
  ],
  [
    'envelopes that are named by type',
    'unknown',
    [
      line(1, { Vote: { myTerm: 1, ...last }, VoteReply: null }),
      line(2, { Vote: null, VoteReply: { myTerm: 1, yes: true } }),
      append,
    ],
    ['m.Vote.myTerm', 'm.VoteReply.myTerm', 'm.VoteReply.yes'],
  ],
  [
    'a flag in a request that has a response',
    'unknown',
    [post(1, '/vote', { epoch: 1, ...last, dryRun: false }, granted), append],
    ['m.epoch', 'm.dryRun'],
  ],
  [
    'a flag beside a candidate',
    'unknown',
    [
      line(1, { epoch: 1, candidate: 'n1', ...last, dryRun: false }),
      line(2, { epoch: 1, candidate: 'n1', grant: true }),
      append,
    ],
    ['m.epoch', 'm.dryRun', 'm.epoch', 'm.grant'],
  ],
  [
    'keys in a path and in a map',
    'valid',
    [
      vote,
      append,
      post(2, '/tenants/secret/users/a.secret', { term: 1, kv: { secret: 1, term: 1 } }, accepted),
    ],
    ['{}'],
  ],
  [
    'a map of values with terms',
    'valid',
    [vote, append, post(2, '/sync', { kv: { secret: { term: 1 } } })],
    ['{}'],
  ],
  [
    'entries as lists',
    'valid',
    [vote, post(1, '/append', { term: 1, ...prev, entries: [[1, 'secret']] }, accepted)],
    ['entry[0]'],
  ],
  [
    'a snapshot beside unread entries',
    'valid',
    [
      vote,
      post(1, '/append', { term: 1, ...prev, entries: [[1]], snapshot: { index: 1, secret: 1 } }, accepted),
    ],
    ['entry[0]', 'm.snapshot?.index'],
  ],
  [
    'a forwarded call with a term',
    'valid',
    [vote, append, post(2, '/kv/secret', { term: 1, value: 'secret' }, accepted)],
    ['{}'],
  ],
])('following the advice once is enough for %s', (_, expected, traffic, blanks) => {
  const { validity, advice } = verdictOn(traffic);
  expect(validity).toBe(expected);
  expect(advice + JSON.stringify(readTraffic(traffic).events)).not.toContain('secret');
  const { findings } = readTraffic(traffic, adapterFrom(advice, blanks));
  expect(findings, advice).toMatchObject({
    unread: 0,
    unreadKinds: [],
    breaches: [],
    cases: { 'two-votes': 1 },
  });
});

test('the advice names the request, and keeps its mark as a pre-vote', () => {
  const traffic = [post(1, '/pre-vote', { next: 1, ...last }, granted), vote, append];
  const { advice } = verdictOn(traffic);
  expect(advice).toContain('/pre-vote { next, lastLogIndex, lastLogTerm }\n  - the response to /pre-vote {');
  expect(readTraffic(traffic, adapterFrom(advice, ['m.next'])).sent[0]).toMatchObject({ isPreVote: true });
});

test('the advice is bounded, and quotes only plain names', () => {
  const calls = Array.from('abcdefghijklm', (type) => line(1, { type, term: 1 }));
  const { advice } = verdictOn([post(1, '/<b>"`', { term: 1, '<b>': 1 }, ''), ...calls]);
  expect(advice).toContain('and 4 more');
  expect(advice).not.toContain('<b>');
});
