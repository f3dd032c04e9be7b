import { expect, test } from 'vitest';
import { addedField } from '../../../checkers/history/added-calls.ts';
import { History } from '../../../checkers/history/history.ts';
import { judgedRun } from '../check-run.ts';
import { isolate, kill, nodes, type Step, scriptedRun } from '../scripted-run.fixture.ts';
import { judgeFailover, withoutCheckedFailover } from './judge-failover.ts';

const leads = (node: string, seconds = 0) => ({ time: seconds * 1e9, wallMs: 0, node, term: 1 });
const replaced = [leads('n1'), leads('n3', 5)];
const heal: Step = [10, 'stop-partition', {}];
const outcomeOf = (
  steps: readonly Step[],
  acknowledges: (node: string, at: number) => boolean,
  leaders = [leads('n1')],
) => judgeFailover(scriptedRun(steps, acknowledges, { failoverTimeoutMs: 8_000 }), leaders);

test('a write on another node while the leader is cut off is a failover', () => {
  expect(outcomeOf([isolate(2, 'n1'), heal], (node, at) => node === 'n3' && at > 5, replaced)).toMatchObject({
    items: [{ name: 'failover', status: 'met', detail: expect.stringMatching(/^n3 acknowledged a write/) }],
    events: [],
  });
});

test('a fixed primary has no failover, although another node was taken for the leader', () => {
  const plan = { failoverTimeoutMs: 0, hasFixedPrimary: true } as const;
  const run = scriptedRun([isolate(2, 'n2'), heal], (node) => node === 'n1', plan);
  expect(judgeFailover(run, [{ ...leads('n2'), isInferred: true }])).toEqual({ items: [], events: [] });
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
  const { items } = judgeFailover(judgedRun(plan, history, { exits: [] }, false), [leads('n1')]);
  expect(items).toMatchObject(advice ? [{ obstacle: 'stall', detail: expect.stringContaining(advice) }] : []);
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
])('there is none if %s', (_, cut, acknowledges, reason) => {
  expect(outcomeOf([cut, heal], acknowledges)).toMatchObject({
    items: [],
    events: [{ sentence: 'failover was not checked', reason: expect.stringMatching(reason) }],
  });
});

test('a node that had been deposed already is not the leader', () => {
  expect(outcomeOf([isolate(2, 'n1'), heal], () => true, [leads('n1'), leads('n2', 1)]).items).toEqual([]);
});

test('a guess at the leader counts only if no other fault may have misled it', () => {
  const aimed = isolate(2, 'n1', { shape: 'leader', leaderBasis: 'traffic' });
  const guessed = [{ ...leads('n1'), isInferred: true }];
  const onOthers = (node: string) => node !== 'n1';
  expect(outcomeOf([aimed, heal], () => true, guessed).items).toEqual([]);
  expect(outcomeOf([aimed, heal], onOthers, guessed).items).toHaveLength(1);
  expect(outcomeOf([kill(1, 'n2'), aimed, heal], onOthers, guessed)).toMatchObject({
    items: [],
    events: [{ reason: expect.stringMatching(/^the leader was only inferred/) }],
  });
});

test('without a known leader, each node must have been cut off', () => {
  const cuts = [isolate(2, 'n1'), isolate(5, 'n2'), isolate(8, 'n3')];
  const unlessCut = (node: string, at: number) => node !== (at > 8 ? 'n3' : at > 5 ? 'n2' : 'n1');
  expect(outcomeOf(cuts, unlessCut, []).items).toHaveLength(1);
  expect(outcomeOf(cuts, () => true, []).events).toMatchObject([
    { reason: expect.stringMatching(/^both sides/) },
  ]);
  expect(outcomeOf([...cuts.slice(0, 2), [8, 'stop-partition', {}]], unlessCut, []).events).toMatchObject([
    { reason: expect.stringMatching(/^nothing showed which node leads/) },
  ]);
});

test('among many runs, one failover is enough', () => {
  const { events } = outcomeOf([], () => true);
  const { items } = outcomeOf([isolate(2, 'n1'), heal], () => true, replaced);
  expect(withoutCheckedFailover(events, [])).toHaveLength(1);
  expect(withoutCheckedFailover(events, items)).toEqual([]);
});

test('a run without a first failover, such as a fuzz trial, names the command that has the flag', () => {
  const run = scriptedRun([isolate(2, 'n1'), heal], () => false, { failoverTimeoutMs: 0 });
  expect(judgeFailover(run, [leads('n1')]).events[0]?.reason).toContain(
    '`faultline test` with --failover-timeout',
  );
});

test('a trial whose leader is cut off for long needs a failover in another trial', () => {
  const itemsAfter = (...steps: Step[]) =>
    judgeFailover(
      scriptedRun([isolate(2, 'n1'), ...steps], () => false, { failoverTimeoutMs: 0 }),
      [leads('n1')],
    ).items;
  const lateHeal: Step = [30, 'stop-partition', {}];
  expect(itemsAfter(lateHeal)).toEqual([expect.objectContaining({ status: 'not-shown' })]);
  expect(itemsAfter(lateHeal)[0]).not.toHaveProperty('obstacle');
  expect([itemsAfter(heal), itemsAfter(kill(3, 'n2'), lateHeal)]).toEqual([[], []]);
});
