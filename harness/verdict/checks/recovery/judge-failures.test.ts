import { expect, it } from 'vitest';
import { History } from '../../../../checkers/history/history.ts';
import type { Control, JudgedPlan, RecordedFacts } from '../../../facts/recorded-facts.ts';
import { faultBands } from '../../../nemesis/registry.ts';
import { sorted } from '../../outcomes/outcome.fixture.ts';
import { judgedRun } from '../../record/judged-run.ts';
import { nodeFailure, slowFailure } from './end-failures.ts';
import { judgeRecovery } from './judge-failures.ts';
import { unseenFollowers } from './unseen-followers.ts';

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

const partial = { failures: 9, calls: 20, kind: 'boom' };
const clean = { control: { failures: [], errorShares: {} } };
const tally = (errors: number, calls = 500) => [
  { node: 'n1', call: 'write', calls, answers: calls - errors, errors: errors === 0 ? {} : { boom: errors } },
];
const rising = (errors: number) => ({
  partial,
  rise: { error: 'boom', sample: tally(errors), isClear: false },
});
const withErrors = (errors: number, calls?: number) => ({
  control: { ...clean.control, calls: { closing: tally(errors, calls), late: [] } },
});
const exitsAfter = (errors: number, calls: number, laterErrors: number) => ({
  control: {
    ...withErrors(errors, calls).control,
    afterExit: { ...clean.control, calls: { closing: tally(laterErrors) } },
  },
});
const stops = { control: { failures: ['"write" is no longer served'], errorShares: {} } };
const refuses = { control: { failures: ['"write" is always refused: boom'], errorShares: {} } };
const onlyAfterExit = ({ control }: { control: Control }, before = clean) => ({
  control: { ...before.control, afterExit: control },
});
const local = { environment: 'local' };

it.each<[string, object, Partial<RecordedFacts>, Partial<JudgedPlan>, string, string?]>([
  ['fails in part', { partial }, clean, {}, 'violated'],
  [
    'does so without faults too',
    { partial },
    { control: { failures: ['"write" fails: boom'], errorShares: {} } },
    {},
    'met',
    'without-faults',
  ],
  [
    'gets another error without faults',
    { partial },
    { control: { failures: ['"write" fails: busy'], errorShares: {} } },
    {},
    'violated',
  ],
  ['gets the error about as often without faults', rising(200), withErrors(100), {}, 'met', 'without-faults'],
  ['gets the error only rarely without faults', rising(200), withErrors(5), {}, 'violated'],
  ['gets a new error too rarely for a proof', rising(5), withErrors(0), {}, 'met', 'without-faults'],
  ['has a control run with few calls', rising(50), withErrors(0, 20), {}, 'not-shown', 'unclear-control'],
  [
    'gets the error before an exit in the control run',
    rising(200),
    exitsAfter(8, 20, 200),
    {},
    'met',
    'without-faults',
  ],
  ['gets it only before that exit', rising(200), exitsAfter(8, 20, 0), {}, 'violated'],
  ['gets it only after that exit', rising(200), exitsAfter(0, 300, 200), {}, 'not-shown', 'unclear-control'],
  ['gets it neither before nor after an early exit', rising(50), exitsAfter(0, 11, 0), {}, 'violated'],
  [
    'gets it too rarely for a proof by the calls before a late exit',
    rising(18),
    exitsAfter(0, 260, 0),
    {},
    'violated',
  ],
  [
    'gets a rare error, also after an exit in the control run',
    rising(5),
    exitsAfter(0, 11, 4),
    {},
    'met',
    'without-faults',
  ],
  ['has no control run', { partial }, {}, {}, 'not-shown', 'no-control'],
  ['belongs to a running cluster', { partial }, {}, { isAttached: true }, 'not-shown', 'no-control'],
  ['fails in part in real time', { partial }, clean, local, 'violated'],
  [
    'also times out in real time',
    { partial: { ...partial, hasTimedOut: true } },
    clean,
    local,
    'not-shown',
    'real-time',
  ],
  ['never answers again, even without faults', { error: undefined }, stops, {}, 'violated'],
  ['refuses an action only after a fault', { refusal: 'boom' }, clean, {}, 'violated'],
  ['refuses an action without faults too', { refusal: 'boom' }, refuses, {}, 'met', 'without-faults'],
  [
    'refuses it after an exit in the control run',
    { refusal: 'boom' },
    onlyAfterExit(refuses),
    {},
    'not-shown',
    'unclear-control',
  ],
  ['refuses it for another reason without faults', { refusal: 'locked' }, refuses, {}, 'violated'],
  [
    'stops in the quiet time, as it does after a crash in the control run',
    { isLate: true },
    onlyAfterExit(stops),
    {},
    'not-shown',
    'unclear-control',
  ],
  ['stops in the quiet time', { isLate: true }, clean, {}, 'violated'],
])('a node that %s', (_, lost, facts, more, status, excuse) => {
  const failure = nodeFailure({ node: 'n1', f: 'write', error: 'boom', ...lost });
  const history = History.of(nemesis('kill', 'applied'));
  const nodeReturns = [{ node: 'n1', role: 'node', state: 'back', detail: 'it is running' } as const];
  const run = judgedRun({ ...plan, ...more }, history, { exits: [], nodeReturns, ...facts }, false);
  const { nodes } = judgeRecovery(run, [failure]);
  expect([sorted(nodes).checklist[0]?.status, sorted(nodes).excused[0]?.excuse]).toEqual([status, excuse]);
});

const followerStays = { control: { failures: [], errorShares: { 'a node lacks committed entries': 1 } } };

it.each<[string, Partial<RecordedFacts>, Partial<JudgedPlan>, string, string?]>([
  ['after a fault', clean, {}, 'violated'],
  ['without faults too', followerStays, {}, 'met', 'without-faults'],
  [
    'as it does after an exit in the control run',
    onlyAfterExit(followerStays),
    {},
    'not-shown',
    'unclear-control',
  ],
  ['as it does not after such an exit', onlyAfterExit(clean), {}, 'violated'],
  ['in real time', clean, local, 'not-shown', 'real-time'],
])('a follower that stays behind %s', (_, facts, more, status, excuse) => {
  const seen: RecordedFacts = {
    exits: [],
    nodeReturns: [{ node: 'n1', role: 'node', state: 'back', detail: 'it is running' }],
    laggingFollowers: [{ node: 'n1', index: 205, owed: 566, waitedMs: 600_000 }],
    ...facts,
  };
  const history = History.of(nemesis('kill', 'applied'));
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
    ...clean,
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
  ['without faults', 'await-leader', {}, []],
  ['if it need not catch up', 'kill', { allow: ['liveness'] }, []],
])('a follower whose status lost its index %s', (_, call, more, named) => {
  const seen: RecordedFacts = { exits: [], unseenFollowers: [{ node: 'n1', source: 'status' }] };
  const run = judgedRun({ ...plan, ...more }, History.of(nemesis(call, 'applied')), seen, false);
  expect(unseenFollowers(run)).toMatchObject(
    named.map((name) => ({ name, status: 'not-shown', obstacle: 'stall' })),
  );
});

const withSlowControl = (ms: number) => ({
  control: { failures: [], errorShares: {}, slowMs: { write: ms } },
});

it.each<[string, Partial<RecordedFacts>, Partial<JudgedPlan>, string, string?]>([
  ['in the simulator', clean, {}, 'violated'],
  ['in real time', clean, local, 'not-shown', 'real-time'],
  ['without a control run', {}, {}, 'not-shown', 'no-control'],
  ['on a running cluster', {}, { ...local, isAttached: true }, 'not-shown', 'no-control'],
  ['without faults too', withSlowControl(2_000), {}, 'met', 'without-faults'],
  ['and far slower than without faults', withSlowControl(200), {}, 'violated'],
  [
    'as it is before and after an exit in the control run',
    onlyAfterExit(withSlowControl(2_000), withSlowControl(2_000)),
    {},
    'met',
    'without-faults',
  ],
  [
    'as it is only after that exit',
    onlyAfterExit(withSlowControl(2_000), withSlowControl(3)),
    {},
    'not-shown',
    'unclear-control',
  ],
  [
    'as it is only before that exit',
    onlyAfterExit(withSlowControl(5), withSlowControl(2_000)),
    {},
    'violated',
  ],
  ['if nothing was answered after that exit', onlyAfterExit(clean), {}, 'not-shown', 'no-control'],
  ['and far slower than after that exit', onlyAfterExit(withSlowControl(200)), {}, 'violated'],
])('a node that stays slow %s', (_, facts, more, status, excuse) => {
  const history = History.of(nemesis('kill', 'applied'));
  const nodeReturns = [{ node: 'n1', role: 'node', state: 'back', detail: 'it is running' } as const];
  const run = judgedRun({ ...plan, ...more }, history, { exits: [], nodeReturns, ...facts }, false);
  const { nodes } = judgeRecovery(run, [slowFailure({ node: 'n1', f: 'write', usualMs: 3, ms: 3_000 })]);
  expect(sorted(nodes).result?.violations?.[0]?.name).toBe(status === 'violated' ? 'node (slow)' : undefined);
  expect([sorted(nodes).checklist[0]?.status, sorted(nodes).excused[0]?.excuse]).toEqual([status, excuse]);
});
