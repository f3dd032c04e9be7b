import { expect, it } from 'vitest';
import { History } from '../../../../checkers/history/history.ts';
import type { JudgedPlan, RecordedFacts } from '../../../facts/recorded-facts.ts';
import { faultBands } from '../../../nemesis/registry.ts';
import { measureControl } from '../../laps/control.ts';
import { exit, lap, type More, runOf } from '../../laps/laps.fixture.ts';
import { sorted } from '../../outcomes/outcome.fixture.ts';
import { judgedRun } from '../../record/judged-run.ts';
import { judgeRecovery } from './judge-failures.ts';
import { unseenFollowers } from './unseen-followers.ts';
import { checkWarmUp } from './warm-up-errors.ts';

const nemesis = (f: string, status: string, evidence = {}) => [
  { process: 'nemesis', f, time: 0, type: 'invoke' } as const,
  { process: 'nemesis', f, time: 0, type: 'info', value: { status, evidence } } as const,
];
const write = (type: 'ok' | 'fail', seconds = 0) => [
  { process: 0, f: 'write', value: 1, time: 0, type: 'invoke' } as const,
  { process: 0, f: 'write', value: 1, time: seconds * 1e9, type } as const,
];
const plan = { nodes: ['n1'], faults: faultBands(['kill']), environment: 'sim', progressCalls: ['write'] };

it.each([
  [20.5, 'stall'],
  [1, undefined],
])('a run that is stopped after %d s without progress', (seconds, obstacle) => {
  const history = History.of([
    ...write('ok'),
    ...nemesis('await-leader', 'skipped'),
    ...write('fail', seconds),
  ]);
  const { stall } = judgeRecovery(judgedRun(plan, history, { exits: [] }, true));
  expect(sorted(stall).checklist[0]?.obstacle).toBe(obstacle);
});

const local = { environment: 'local' };
const withoutFaults = { main: [] };
const controlOf = (closing: string, more: More = {}) => ({
  control: measureControl(runOf('+ +', closing, more)),
});
const clean = controlOf('+ +');
const ofActions = { checker: { checker: 'actions', steps: [] } } as const;

function ruling(closing: string, more: More) {
  const { stall, nodes } = judgeRecovery(runOf('+ +', closing, more));
  const { checklist, excused } = sorted(stall ?? nodes);
  return [checklist[0]?.status, excused[0]?.excuse];
}

it.each<[string, string, More, string, string?]>([
  ['fails in part', '++! +', {}, 'violated'],
  ['does so without faults', '++! +', withoutFaults, 'violated'],
  ['does so in its control run too', '++! +', controlOf('++! +'), 'violated'],
  ['does so in a running cluster', '++! +', { plan: { ...local, isAttached: true } }, 'violated'],
  ['failed for a while without any fault', '+ +', { main: lap('+! +', 24) }, 'violated'],
  ['did so in a running cluster', '+ +', { main: lap('+! +', 24), plan: { isAttached: true } }, 'met'],
  ['times out in part, in real time', '++? +', { plan: local }, 'not-shown', 'real-time'],
  ['fails after the quiet time, also without faults', '! !', { ...withoutFaults, isLate: true }, 'violated'],
  ['fails every write without faults', '! !', withoutFaults, 'violated'],
  ['refuses calls only after a fault', '+x +x', clean, 'violated'],
  ['refuses far fewer without faults', '+xxx +xxx', controlOf('+++++x +'), 'violated'],
  ['refuses about as many without faults', '+x +x', controlOf('++x ++x'), 'met', 'without-faults'],
  ['refuses calls in a run without faults', '+x +x', withoutFaults, 'met', 'without-faults'],
  ['refuses calls after an exit', '+x +x', { ...withoutFaults, exits: [exit] }, 'not-shown', 'no-control'],
  ['refuses calls, and has no control run', '+x +x', {}, 'not-shown', 'no-control'],
  ['refuses calls in a running cluster', '+x +x', { plan: { isAttached: true } }, 'not-shown', 'no-control'],
  [
    'refuses calls, as after a crash in its control run',
    '+x +x',
    { control: { ...controlOf('+x +x').control, violation: 'a crash' } },
    'not-shown',
    'unclear-control',
  ],
  [
    'refuses calls, unlike after a crash in its control run',
    '+x +x',
    { control: { ...clean.control, violation: 'a crash' } },
    'violated',
  ],
  ['refuses calls sooner than without faults', '+x +x', controlOf('+x +x', { isLate: true }), 'violated'],
  [
    'refuses all after the quiet time, as without faults',
    'x x',
    { isLate: true, ...controlOf('x x', { isLate: true }) },
    'met',
    'without-faults',
  ],
  ['refuses every write after a fault', 'x x', clean, 'violated'],
  ['refuses every write without faults too', 'x x', controlOf('x x'), 'not-shown', 'unclear-control'],
  ['refuses an action after a fault', 'x x', { ...clean, plan: ofActions }, 'violated'],
  [
    'refuses an action without faults too',
    'x x',
    { ...controlOf('x x'), plan: ofActions },
    'met',
    'without-faults',
  ],
])('a node that %s', (_, closing, more, status, excuse) => {
  expect(ruling(closing, more)).toEqual([status, excuse]);
});

it.each([
  ['fails a third of its calls throughout', '++! +', 1, ['a']],
  ['refuses them', '++x +', 1, []],
  ['fails calls only in its first half', '!+!+!+!+!+|+ +', 1, []],
  ['was not given the time to start', '++! +', 0.01, []],
])('a warm-up with a node that %s', (_, opening, secondsPerEvent, named) => {
  const items = checkWarmUp(runOf(opening, '+ +', { nanosPerEvent: secondsPerEvent * 1e9 }));
  expect([...new Set(items.map(({ name }) => name))]).toEqual(named);
});

it.each<[string, string, Partial<JudgedPlan>, string, string?]>([
  ['after a fault', 'kill', {}, 'violated'],
  ['without faults', 'await-leader', {}, 'violated'],
  ['in real time', 'kill', local, 'not-shown', 'real-time'],
])('a follower that stays behind %s', (_, call, more, status, excuse) => {
  const seen: RecordedFacts = {
    exits: [],
    nodeReturns: [{ node: 'n1', role: 'node', state: 'back', detail: 'it is running' }],
    laggingFollowers: [{ node: 'n1', index: 205, owed: 566, waitedMs: 600_000 }],
  };
  const history = History.of(nemesis(call, 'applied'));
  const { nodes } = judgeRecovery(judgedRun({ ...plan, nodes: ['n1', 'n2'], ...more }, history, seen, false));
  expect(sorted(nodes).checklist[0]?.detail).toContain(
    'n1 did not catch up: it stayed at index 205 for 600 s',
  );
  expect([sorted(nodes).checklist[0]?.status, sorted(nodes).excused[0]?.excuse]).toEqual([status, excuse]);
});

it.each<[string, Partial<RecordedFacts>, string, string]>([
  ['is a violation', {}, 'violated', 'it was sent 20 snapshot messages in that time'],
  ['owes nothing while a crash keeps another node down', { crashedNodes: ['n2'] }, 'met', 'it is running'],
])('a follower that is sent snapshots and stays behind %s', (_, facts, status, text) => {
  const seen: RecordedFacts = {
    exits: [],
    nodeReturns: [{ node: 'n1', role: 'node', state: 'back', detail: 'it is running' }],
    laggingFollowers: [{ node: 'n1', index: 205, owed: 566, waitedMs: 30_000, snapshots: 20 }],
    ...facts,
  };
  const history = History.of(nemesis('kill', 'applied'));
  const { nodes } = judgeRecovery(judgedRun({ ...plan, nodes: ['n1', 'n2'] }, history, seen, false));
  expect(sorted(nodes).checklist).toMatchObject([{ status, detail: expect.stringContaining(text) }]);
});

it.each<[string, string, Partial<JudgedPlan>, string[]]>([
  ['after a fault', 'kill', {}, ['n1']],
  ['without faults', 'await-leader', {}, ['n1']],
  ['if it need not catch up', 'kill', { allow: ['liveness'] }, []],
])('a follower whose status lost its index %s', (_, call, more, named) => {
  const seen: RecordedFacts = { exits: [], unseenFollowers: [{ node: 'n1', source: 'status' }] };
  const run = judgedRun({ ...plan, ...more }, History.of(nemesis(call, 'applied')), seen, false);
  expect(unseenFollowers(run)).toMatchObject(
    named.map((name) => ({ name, status: 'not-shown', obstacle: 'stall' })),
  );
});

const withSlowControl = (medianMs: number) => ({
  control: { closing: { 'write false': { refusedShare: 0, medianMs } } },
});
const example = {
  index: 0,
  time: 0,
  nanos: 0,
  process: 0,
  type: 'ok',
  f: 'write',
  node: 'n1',
  triedLast: 'n1',
  isReadOnly: false,
  isInLap: true,
} as const;

it.each<[string, Partial<RecordedFacts>, Partial<JudgedPlan>, string, string?]>([
  ['in the simulator', withSlowControl(3), {}, 'violated'],
  ['in real time', withSlowControl(3), local, 'not-shown', 'real-time'],
  ['without a control run', {}, {}, 'not-shown', 'no-control'],
  ['on a running cluster', {}, { ...local, isAttached: true }, 'not-shown', 'no-control'],
  ['without faults too', withSlowControl(2_000), {}, 'met', 'without-faults'],
  ['and far slower than without faults', withSlowControl(200), {}, 'violated'],
])('a node that stays slow %s', (_, facts, more, status, excuse) => {
  const history = History.of(nemesis('kill', 'applied'));
  const nodeReturns = [{ node: 'n1', role: 'node', state: 'back', detail: 'it is running' } as const];
  const run = judgedRun({ ...plan, ...more }, history, { exits: [], nodeReturns, ...facts }, false);
  const { nodes } = judgeRecovery(run, [
    {
      node: 'n1',
      kind: 'slow',
      claim: 'stayed slow',
      detail: '',
      slowdown: { example, usualMs: 3, ms: 3_000 },
    },
  ]);
  expect(sorted(nodes).result?.violations?.[0]?.name).toBe(status === 'violated' ? 'node (slow)' : undefined);
  expect([sorted(nodes).checklist[0]?.status, sorted(nodes).excused[0]?.excuse]).toEqual([status, excuse]);
});
