import { expect, test } from 'vitest';
import { History } from '../../../../checkers/history/history.ts';
import { noneRemoved } from '../../../facts/membership-calls.ts';
import { sorted } from '../../outcomes/outcome.fixture.ts';
import { judgedRun } from '../../record/judged-run.ts';
import {
  isolate,
  kill,
  nodes,
  partition,
  type Step,
  scriptedRun,
} from '../../record/scripted-run.fixture.ts';
import { judgeMajority } from './majority.ts';

const declared = { recoveryTimeoutMs: 10_000, nodesAvailableWithMajority: nodes };
const restart: Step = [30, 'start', { nodes: { n1: { status: 'applied', was: 'dead', now: 'running' } } }];
const never = () => false;

const outcomeOf = (
  steps: readonly Step[],
  acknowledges: (node: string, at: number) => boolean | undefined = never,
  plan = {},
) => sorted(judgeMajority(scriptedRun(steps, acknowledges, { ...declared, ...plan })));

test.each([
  ['down', [kill(2, 'n1'), restart]],
  ['cut off', [isolate(2, 'n1'), [30, 'stop-partition', {}]]],
] as const)('a majority that serves nothing while n1 is %s is a violation', (state, steps) => {
  expect(outcomeOf(steps).result).toMatchObject({
    validity: 'invalid',
    summary: expect.stringMatching(
      `for 28.0 s from 2.0 s on: n2 and n3 were up and connected, n1 was ${state}, and none of`,
    ),
    violations: [{ time: 12e9 }],
  });
});

test('a write within each timeout meets the check, and a later stall does not', () => {
  const steps = [kill(2, 'n1'), restart];
  expect(outcomeOf(steps, (node, at) => node === 'n2' && at % 9 === 0).result?.validity).toBe('valid');
  expect(outcomeOf(steps, (node, at) => node === 'n2' && at < 9).result?.validity).toBe('invalid');
});

test('without a declaration, the outage is unknown, and names the fields', () => {
  const { checklist } = outcomeOf([kill(2, 'n1'), restart], never, { nodesAvailableWithMajority: [] });
  expect(checklist).toMatchObject([
    {
      status: 'not-shown',
      obstacle: 'stall',
      detail: expect.stringMatching(/fixedPrimary.*availableWithMajority/),
    },
  ]);
});

test.each([{ hasFixedPrimary: true }, { indispensableNodes: nodes }])('%j excuses the outage', (waiver) => {
  const plan = { nodesAvailableWithMajority: [], ...waiver };
  expect(outcomeOf([kill(2, 'n1'), restart], never, plan)).toMatchObject({
    excused: [{ excuse: 'majority-outage' }],
  });
});

test.each([
  ['went straight to the old leader', {}, undefined],
  ['were passed on to it by the majority', { ext: { passedOnBy: ['n2', 'n3'] } }, 'invalid'],
])('writes that %s', (_, path, validity) => {
  const { plan, timeline } = scriptedRun([isolate(2, 'n1'), [30, 'stop-partition', {}]], never, declared);
  const timeout = { node: 'n1', error: { code: 'timeout' }, ...path };
  const history = History.of(
    [...timeline.history].map((op) => (op.type === 'fail' ? { ...op, ...timeout } : op)),
  );
  expect(sorted(judgeMajority(judgedRun(plan, history, { exits: [] }, false))).result?.validity).toBe(
    validity,
  );
});

test('an election may take five seconds, however short the recovery timeout is', () => {
  const validityWithWritesEvery = (seconds: number) =>
    outcomeOf([kill(2, 'n1'), restart], (node, at) => node === 'n2' && at % seconds === 0, {
      recoveryTimeoutMs: 1_000,
    }).result?.validity;
  expect([4, 7].map(validityWithWritesEvery)).toEqual(['valid', 'invalid']);
});

test('in real time, a miss is unknown', () => {
  const { checklist } = outcomeOf([kill(2, 'n1'), restart], never, { environment: 'local' });
  expect(checklist).toMatchObject([{ status: 'not-shown', obstacle: 'stall' }]);
});

const onN2 = (seen: object) => ({ targets: ['n2'], nodes: { n2: { status: 'applied', ...seen } } });

test.each<[string, readonly Step[]]>([
  ['two nodes are down', [kill(2, 'n1', 'n2')]],
  ['one is down and another cut off', [kill(2, 'n1'), isolate(3, 'n2')]],
  ['a node bridges the others', [partition(2, { n1: ['n2'], n2: ['n1'] })]],
  ['a node is cut off in one direction', [partition(2, { n1: ['n2', 'n3'] })]],
  ['a clock was set', [[1, 'bump-clock', onN2({ byMs: 5 })], [1.5, 'reset-clock', onN2({})], kill(2, 'n1')]],
  ['a file was corrupted', [[1, 'corrupt', onN2({})], kill(2, 'n1')]],
  ['another node is slowed', [[1, 'limit-cpu', onN2({})], kill(2, 'n1')]],
  [
    'faults change more often than the timeout',
    [2, 11, 20, 29].map((at, i) => isolate(at, `n${(i % 3) + 1}`)),
  ],
])('nothing is owed if %s', (_, steps) => {
  expect(outcomeOf(steps)).toEqual(sorted());
});

const replaced: readonly Step[] = [
  [1, 'shrink', { targets: ['n3'] }],
  [2, 'grow', { targets: ['n3'], membersAgree: true }],
];
const compared = (evidence: object): Step => [3, 'grow', evidence, noneRemoved];

test.each([
  ['all nodes have listed the full cluster', [...replaced, compared({ membersAgree: true })], 'invalid'],
  [
    'one node did not answer',
    [...replaced, compared({ membersAgree: true, silentMembers: ['n2'] })],
    undefined,
  ],
  [
    'a node may have missed both the removal and the join',
    [[1, 'shrink', { targets: ['n3'] }], [2, 'grow', { targets: ['n3'] }], compared({ membersAgree: true })],
    undefined,
  ],
  ['only the leader has listed it', replaced, undefined],
  ['the nodes could not be asked', [...replaced, compared({})], undefined],
  [
    'a further change has followed',
    [
      ...replaced,
      compared({ membersAgree: true }),
      [4, 'shrink', { targets: ['n2'] }],
      [4.5, 'grow', { targets: ['n2'] }],
    ],
    undefined,
  ],
] as const)('a stall after a change of members, if %s', (_, steps, validity) => {
  expect(outcomeOf([...steps, isolate(5, 'n1'), [30, 'stop-partition', {}]]).result?.validity).toBe(validity);
});

test('nothing is owed if a member of the majority has exited', () => {
  const run = scriptedRun([kill(2, 'n1'), restart], never, declared);
  const exit = { node: 'n2', at: 1e9, stage: 'operations', code: 1, lastWords: [] } as never;
  expect(sorted(judgeMajority({ ...run, exits: [exit] }))).toEqual(sorted());
});

test('nothing is owed if no client tried a write on the node that may lead', () => {
  expect(outcomeOf([kill(2, 'n1'), restart], (node) => (node === 'n3' ? undefined : false))).toEqual(
    sorted(),
  );
});

test.each([
  ['before the outage', 1, 'valid'],
  ['early in the outage', 3, 'valid'],
  ['late in the outage', 9, 'invalid'],
])('a majority serves after writes that began %s have timed out', (_, second, validity) => {
  const { plan, timeline } = scriptedRun(
    [isolate(2, 'n1'), [30, 'stop-partition', {}]],
    (node, at) => (at === second ? false : (node === 'n2' && at > 25) || undefined),
    declared,
  );
  const timeout = { time: (second + 15) * 1e9, error: { code: 'timeout' } };
  const ops = [...timeline.history].map((op) => (op.type === 'fail' ? { ...op, ...timeout } : op));
  const history = History.of(ops.toSorted((a, b) => a.time - b.time).map((op, index) => ({ ...op, index })));
  const { result } = sorted(judgeMajority(judgedRun(plan, history, { exits: [] }, false)));
  expect(result?.validity).toBe(validity);
});

test.each([
  [
    'pauses, and then fails once on each node',
    (_: string, at: number) => (at === 25 ? false : undefined),
    'none',
  ],
  ['pauses, and then keeps failing', (_: string, at: number) => (at >= 12 ? false : undefined), 'invalid'],
])('a scenario that %s', (_, acknowledges, validity) => {
  const { result } = outcomeOf([kill(2, 'n1'), restart], acknowledges, { scenario: { name: 'incident' } });
  expect(result?.validity ?? 'none').toBe(validity);
});
