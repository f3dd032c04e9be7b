import { expect, it } from 'vitest';
import type { CheckResult } from '../../../../checkers/checker.ts';
import { conclusionOf } from '../../../../checkers/checklist.ts';
import { addUp, type ItemLists, itemsOf, listsOf } from '../../../../checkers/items.ts';
import type { Json } from '../../../../checkers/json.ts';
import { checkRaft, type RaftFindings } from '../../../../checkers/raft/check-raft.ts';
import { cluster, network } from '../../../../checkers/raft/cluster.fixture.ts';
import { omissionRemarks } from '../../../../reports/model/verdict/unchecked-items.ts';
import { raftCheck } from '../../names/signatures.ts';
import { sorted } from '../../outcomes/outcome.fixture.ts';
import type { JudgedRun } from '../../record/judged-run.ts';
import { circumstancesOf } from './circumstances.ts';
import { judgeRaft } from './raft-rules.ts';

const judge = (findings: RaftFindings, allow: string[] = []) => {
  const run = { plan: { environment: 'sim', declaresRaft: true, allow } } as unknown as JudgedRun;
  const { result, ...lists } = sorted(judgeRaft(findings, run));
  return { result: result as CheckResult, ...lists };
};
const idleRules = (...runs: ItemLists[]) =>
  listsOf(addUp(runs.flatMap(itemsOf))).omissions?.map(({ name }) => name);

it('counts what a valid run has checked, and lists the rules without a case', () => {
  const c = cluster();
  c.send('n2', 'n1', { forward: 7 });
  const { result, checklist, omissions } = judge(c.findings());
  expect(result.summary).toBe(
    'Raft: 1 election, 2 votes and 1 commit checked; 1 of 11 messages not understood',
  );
  expect(checklist.map(({ name }) => name)).toContain('two-votes');
  expect(checklist.map(({ name }) => name)).not.toContain('term-lost');
  expect(omissionRemarks(omissions, 'valid')).toEqual([
    { level: 'detail', text: expect.stringMatching(/Raft's rules .*term-lost.*no case could be decided/) },
    {
      level: 'warning',
      text: expect.stringMatching(/not understood .they may be Raft's; map them with `raftMessage`/),
    },
  ]);
});

it('lists a rule for many runs only if none had a case', () => {
  const c = cluster();
  const quiet = judge(c.findings());
  c.restart('n2');
  c.ask('n2', 'n3', 2, [1, 1]);
  expect(idleRules(quiet)).toContain('term-lost');
  expect(idleRules(quiet, judge(c.findings()))).not.toContain('term-lost');
});

it('lists the rules as not checked where no message can be seen, until one run checks them', () => {
  const run = { plan: { declaresRaft: true }, raftUnseen: 'there is no tap' } as JudgedRun;
  const unseen = sorted(judgeRaft(undefined, run));
  expect(unseen).toMatchObject({ result: undefined, omissions: [{ why: 'there is no tap' }] });
  expect(idleRules(unseen)).toEqual(["Raft's rules"]);
  expect(idleRules(unseen, judge(cluster().findings()))).not.toContain("Raft's rules");
});

it('is unknown for unreadable or missing messages only if an adapter declares Raft', () => {
  const raftObstacle = { seen: 'TLS records', remedy: 'turn it off' };
  const declared = (facts: object) =>
    judgeRaft(undefined, { plan: { declaresRaft: true }, ...facts } as JudgedRun).parts?.[raftCheck];
  expect(declared({ raftObstacle })).toEqual({
    validity: 'unknown',
    summary:
      'no Raft message could be read: the nodes sent TLS records; turn it off; or, with no change to the store, replace `raft: true` with `availableWithMajority: true` in the adapter to check what clients see',
  });
  const maelstrom = { declaresRaft: true, config: { bin: './node', raft: true } };
  expect(declared({ plan: maelstrom })?.summary).toContain('remove --raft');
  expect(declared({})?.validity).toBe('unknown');
  expect(judgeRaft(undefined, { plan: { isKnownRaft: true }, raftObstacle } as JudgedRun)).toEqual({
    items: [expect.objectContaining({ status: 'unchecked', name: "Raft's rules" })],
  });
});

it('blames no adapter for a recording that ended before the first append, and keeps a breach before a gap', () => {
  const run = { plan: { declaresRaft: true }, raftUnseen: 'packets were lost' } as JudgedRun;
  const c = network();
  c.ask('n1', 'n2', 1, [0, 0]);
  expect(judgeRaft(c.findings(), run)).toMatchObject({ items: [{ why: 'packets were lost' }] });
  const broken = cluster();
  for (const candidate of ['n1', 'n3']) broken.ask(candidate, 'n2', 2, [1, 1]);
  expect(judgeRaft(broken.findings(), run).parts?.[raftCheck]?.validity).toBe('invalid');
});

it('a leader that has asked others needs a second vote, even if a request names them later', () => {
  const c = network();
  const learners = ['n2', 'n3'];
  for (const node of learners) c.ask('n1', node, 1, [0, 0], false);
  for (const node of learners) c.append('n1', node, 1, [0, 0], [1]);
  const requestedChanges = [{ from: c.events.length, targets: learners }];
  for (const node of learners) c.ask('n1', node, 2, [1, 1]);
  const run = {
    plan: { faults: [], nodes: [] },
    timeline: { calls: [] },
  } as unknown as JudgedRun;
  const { result } = judge(c.findings({ ...circumstancesOf(run), requestedChanges }));
  expect(result.validity).toBe('invalid');
});

it('says where checking ended', () => {
  const events = cluster().events.map((event) => ({ ...event, time: event.time * 1e8 }));
  expect(judge(checkRaft({ source: 'network', events, isCutOff: true })).omissions.at(-1)?.name).toContain(
    'after 1.8 s',
  );
});

it.each<[string, Json, Json, string]>([
  [
    'vote',
    { type: 'VoteReply', term: 1, yes: true, token: 'secret' },
    { term: 1, success: true },
    'VoteReply { type, term, yes, token }',
  ],
  [
    'acknowledgment',
    { term: 1, voteGranted: true },
    { type: 'AppendReply', term: 1, ok: true },
    'AppendReply { type, term, ok }',
  ],
])(
  'is unknown without an understood %s, and names the unread message',
  (kind, vote, acknowledgment, shape) => {
    const c = network();
    c.send('n1', 'n2', { term: 1, lastLogIndex: 0, lastLogTerm: 0 });
    c.send('n2', 'n1', vote);
    c.send('n1', 'n2', { term: 1, prevLogIndex: 0, entries: [{ term: 1 }], leaderCommit: 0 });
    c.send('n2', 'n1', acknowledgment);
    const { validity, summary } = judge(c.findings()).result;
    expect(validity).toBe('unknown');
    expect(summary).toContain(`no Raft ${kind} was understood`);
    expect(summary).toContain(shape);
    expect(summary).toContain('availableWithMajority: true');
    expect(JSON.stringify(c.events)).not.toContain('secret');
  },
);

it('needs no vote for a leader that the others have joined', () => {
  const c = network();
  c.send('n2', 'n1', { join: 2 });
  c.append('n1', 'n2', 1, [0, 0], [1, 1], 1);
  expect(judge(c.findings()).result).toMatchObject({
    validity: 'valid',
    summary: expect.stringContaining('0 elections'),
  });
});

it('makes one finding of a breach and its consequence, and another of a second bug', () => {
  const c = cluster();
  for (const leader of ['n1', 'n2']) {
    c.ask(leader, 'n3', 2, [1, 1]);
    c.append(leader, 'n3', 2, [1, 1], [], 1);
  }
  const names = (allow?: string[]) => judge(c.findings(), allow).result.violations?.map(({ name }) => name);
  expect(c.rules()).toEqual(['two-votes', 'two-leaders']);
  expect(names()).toEqual(['two-votes']);
  expect(names(['two-votes'])).toEqual(['two-leaders']);
  c.append('n1', 'n3', 1, [1, 1], [1], 1);
  expect(names()).toEqual(['two-votes', 'term-decreased']);
});

it('lists a broken rule as violated, or as allowed, and never as one without a case', () => {
  const c = cluster();
  for (const candidate of ['n1', 'n3']) c.ask(candidate, 'n2', 2, [1, 1]);
  const item = (allow?: string[]) =>
    judge(c.findings(), allow).checklist.filter(({ name }) => name === 'two-votes');
  expect(item()).toMatchObject([{ status: 'violated' }]);
  expect(item(['two-votes'])).toMatchObject([
    { status: 'met', detail: expect.stringMatching(/^broken but allowed/) },
  ]);
  expect(idleRules(judge(c.findings(), ['two-votes']))).not.toContain('two-votes');
});

it.each([
  [2, 'unknown'],
  [3, 'valid'],
])('with unread entries, a commit on %i of five nodes is %s', (copies, validity) => {
  const c = network();
  const followers = ['n2', 'n3', 'n4', 'n5'];
  for (const node of followers) c.ask('n1', node, 1, [0, 0]);
  for (const node of followers.slice(0, copies - 1)) {
    c.send('n1', node, { term: 1, prevLogIndex: 0, prevLogTerm: 0, entries: [[1, 'x']], leaderCommit: 0 });
    c.send(node, 'n1', { term: 1, success: true });
  }
  c.send('n1', 'n2', { term: 1, prevLogIndex: 1, prevLogTerm: 1, entries: [[1, 'y']], leaderCommit: 1 });
  expect(judge(c.findings()).result.validity).toBe(validity);
});

it('is valid for two copies of an entry whose bytes differ', () => {
  const c = cluster();
  for (const data of ['CAE=', 'CAI='])
    c.send('n1', 'n2', { term: 1, prevLogIndex: 1, prevLogTerm: 1, entries: [{ term: 1, data }] });
  expect(judge(c.findings()).result.validity).toBe('valid');
});

it('is unknown for a suspicion, whatever other runs show', () => {
  const suspicions = [{ rule: 'entries-forgotten', sentence: 'n2 may have lost entry 3' }] as const;
  const findings = { ...cluster().findings(), suspicions };
  const { result, checklist } = judge(findings);
  expect(result).toMatchObject({ validity: 'unknown', summary: expect.stringContaining('entry 3') });
  expect(conclusionOf(addUp([...judge(cluster().findings()).checklist, ...checklist]))).toBe('unknown');
  expect(judge(findings, ['entries-forgotten']).result.validity).toBe('valid');
});

it('is unknown for a breach without a declaration, whatever other runs show', () => {
  const c = cluster();
  const undeclared = (allow: string[] = []) =>
    sorted(judgeRaft(c.findings(), { plan: { allow } } as unknown as JudgedRun));
  expect(undeclared()).toEqual(sorted());
  for (const candidate of ['n1', 'n3']) c.ask(candidate, 'n2', 2, [1, 1]);
  expect(undeclared()).toMatchObject({
    result: {
      validity: 'unknown',
      summary: expect.stringMatching(/^two-votes: .*`raft: true`.*`raft: false`/),
    },
    checklist: [{ status: 'not-shown', obstacle: 'stall' }],
  });
  expect(undeclared(['two-votes'])).toEqual(sorted());
});
