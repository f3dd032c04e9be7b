import { expect, test } from 'vitest';
import { addedField } from '../../../../checkers/history/added-calls.ts';
import { History } from '../../../../checkers/history/history.ts';
import { addUp } from '../../../../checkers/items.ts';
import type { LeaderLine } from '../../../facts/leader-claims.ts';
import { sorted } from '../../outcomes/outcome.fixture.ts';
import { type JudgedRun, judgedRun } from '../../record/judged-run.ts';
import { isolate, kill, nodes, type Step, scriptedRun } from '../../record/scripted-run.fixture.ts';
import { checkFailover } from './failover.ts';

const judge = (run: JudgedRun, leaderLines: readonly LeaderLine[]) =>
  sorted(checkFailover({ ...run, leaderLines }));
const leads = (node: string, seconds = 0) => ({ time: seconds * 1e9, wallMs: 0, node, term: 1 });
const replaced = [leads('n1'), leads('n3', 5)];
const heal: Step = [10, 'stop-partition', {}];
const outcomeOf = (
  steps: readonly Step[],
  acknowledges: (node: string, at: number) => boolean,
  leaders = [leads('n1')],
) => judge(scriptedRun(steps, acknowledges, { failoverTimeoutMs: 8_000 }), leaders);

test('a write on another node while the leader is cut off is a failover', () => {
  expect(outcomeOf([isolate(2, 'n1'), heal], (node, at) => node === 'n3' && at > 5, replaced)).toMatchObject({
    checklist: [
      { name: 'failover', status: 'met', detail: expect.stringMatching(/^n3 acknowledged a write/) },
    ],
    omissions: [],
  });
});

test('a fixed primary has no failover, although another node was taken for the leader', () => {
  const plan = { failoverTimeoutMs: 0, hasFixedPrimary: true } as const;
  const run = scriptedRun([isolate(2, 'n2'), heal], (node) => node === 'n1', plan);
  expect(judge(run, [{ ...leads('n2'), isInferred: true }])).toMatchObject({ checklist: [], omissions: [] });
});

const isClaimed = { nodesAvailableWithMajority: nodes };

test.each<[string, string | undefined, object, string | undefined]>([
  ['no node serves', undefined, {}, 'fixedPrimary: true'],
  ['no node serves, and a majority should', undefined, isClaimed, 'raise --failover-timeout'],
  ['only the old leader serves, and a majority should', 'n1', isClaimed, 'raise --failover-timeout'],
  ['the old leader keeps serving', 'n1', {}, undefined],
  ['the store may need all nodes', undefined, { indispensableNodes: nodes }, undefined],
  ['stalls are allowed', undefined, { allow: ['liveness'] }, undefined],
])('the first failover runs out of time, and %s', (_, server, claims, advice) => {
  const { plan, timeline } = scriptedRun([isolate(2, 'n1'), heal], (node) => node === server, {
    failoverTimeoutMs: 8_000,
    ...claims,
  });
  const mark = { ext: { [addedField]: 'failover' } };
  const history = History.of(
    [...timeline.history].map((op) => (op.process === 'nemesis' ? { ...op, ...mark } : op)),
  );
  const { checklist } = judge(judgedRun(plan, history, { exits: [] }, false), [leads('n1')]);
  expect(checklist).toMatchObject(
    advice ? [{ obstacle: 'stall', detail: expect.stringContaining(advice) }] : [],
  );
});

test.each<[string, Step, (node: string, at: number) => boolean, RegExp]>([
  [
    'only the old leader acknowledges',
    isolate(2, 'n1'),
    (node) => node === 'n1',
    /n1 was cut off for 8.0 s; .*fixedPrimary: true.*raise --failover-timeout/,
  ],
  [
    'another node takes over after the heal',
    isolate(2, 'n1'),
    (_, at) => at > 10,
    /no new leader acknowledged a write/,
  ],
  [
    'clients are redirected to the old leader',
    isolate(2, 'n1'),
    () => true,
    /no new leader acknowledged a write/,
  ],
  ['a follower is cut off', isolate(2, 'n2'), () => true, /^no partition cut off the leader/],
  [
    'the system does not use the links',
    isolate(2, 'n1', { unused: 'no traffic' }),
    () => true,
    /^no partition/,
  ],
])('there is none if %s', (_, cut, acknowledges, why) => {
  expect(outcomeOf([cut, heal], acknowledges)).toMatchObject({
    checklist: [],
    omissions: [{ name: 'failover', why: expect.stringMatching(why) }],
  });
});

test('a node that had been deposed already is not the leader', () => {
  expect(outcomeOf([isolate(2, 'n1'), heal], () => true, [leads('n1'), leads('n2', 1)]).checklist).toEqual(
    [],
  );
});

test('a guess at the leader counts only if no other fault may have misled it', () => {
  const aimed = isolate(2, 'n1', { shape: 'leader', leaderBasis: 'traffic' });
  const guessed = [{ ...leads('n1'), isInferred: true }];
  const onOthers = (node: string) => node !== 'n1';
  expect(outcomeOf([aimed, heal], () => true, guessed).checklist).toEqual([]);
  expect(outcomeOf([aimed, heal], onOthers, guessed).checklist).toHaveLength(1);
  expect(outcomeOf([kill(1, 'n2'), aimed, heal], onOthers, guessed)).toMatchObject({
    checklist: [],
    omissions: [{ why: expect.stringMatching(/^the leader was only inferred/) }],
  });
});

test('without a known leader, each node must have been cut off', () => {
  const cuts = [isolate(2, 'n1'), isolate(5, 'n2'), isolate(8, 'n3')];
  const unlessCut = (node: string, at: number) => node !== (at > 8 ? 'n3' : at > 5 ? 'n2' : 'n1');
  expect(outcomeOf(cuts, unlessCut, []).checklist).toHaveLength(1);
  expect(outcomeOf(cuts, () => true, []).omissions).toMatchObject([
    { why: expect.stringMatching(/^both sides/) },
  ]);
  expect(outcomeOf([...cuts.slice(0, 2), [8, 'stop-partition', {}]], unlessCut, []).omissions).toMatchObject([
    { why: expect.stringMatching(/^nothing showed which node leads/) },
  ]);
});

test('among many runs, one failover is enough', () => {
  const { omissions } = outcomeOf([], () => true);
  const { checklist } = outcomeOf([isolate(2, 'n1'), heal], () => true, replaced);
  expect(addUp(omissions)).toHaveLength(1);
  expect(addUp([...omissions, ...checklist])).toEqual(checklist);
});

test('a run without a first failover, such as a fuzz trial, names the command that has the flag', () => {
  const run = scriptedRun([isolate(2, 'n1'), heal], () => false, { failoverTimeoutMs: 0 });
  expect(judge(run, [leads('n1')]).omissions[0]?.why).toContain('`faultline test` with --failover-timeout');
});

test('a trial whose leader is cut off for long needs a failover in another trial', () => {
  const itemsAfter = (...steps: Step[]) =>
    judge(
      scriptedRun([isolate(2, 'n1'), ...steps], () => false, { failoverTimeoutMs: 0 }),
      [leads('n1')],
    ).checklist;
  const lateHeal: Step = [30, 'stop-partition', {}];
  expect(itemsAfter(lateHeal)).toEqual([expect.objectContaining({ status: 'not-shown' })]);
  expect(itemsAfter(lateHeal)[0]).not.toHaveProperty('obstacle');
  expect([itemsAfter(heal), itemsAfter(kill(3, 'n2'), lateHeal)]).toEqual([[], []]);
});
