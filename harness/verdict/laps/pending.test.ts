import { expect, it } from 'vitest';
import { History } from '../../../checkers/history/history.ts';
import type { RecordedExit } from '../../facts/recorded-facts.ts';
import { errorKind } from '../record/call-errors.ts';
import { judgedRun } from '../record/judged-run.ts';
import { isStalled } from './is-stalled.ts';
import { error, exit, lap, type More, named, nemesis, nodes, outcomes, plan, runOf } from './laps.fixture.ts';
import { awaitsCalls, hasRecovered, pendingAtEnd, pendingSince, stalledWrite } from './pending.ts';

/** What ten such laps hold against the system. */
function shortfall(opening: string, closing: string, more: More = {}) {
  const run = runOf(opening, closing, more);
  const last = run.timeline.lastLaps[0] ?? expect.unreachable();
  return stalledWrite(last, run) ? 'stall' : named(pendingAtEnd(last, run).lost);
}

it.each([
  ['all nodes serve again', '+ +', '+ ~', ''],
  ['no write succeeds', '+ +', '- ?', 'stall'],
  ['a node fails every call', '+ +', '+ -', 'b: HTTP 503'],
  ['one success is not a recovery', '+ +', '+ +|-', 'b: HTTP 503'],
  ['one thread in eight is broken', '+ +', '+++++++! +', 'a: HTTP 500'],
  ['each client meets a stale connection first', '+ +', '!|+ -|+', ''],
  ['a node fails a third of its calls, as it did before', '++- +', '+-+ +', 'a: HTTP 503'],
  ['errors vary as they did before', '++* +', '+*+ +', 'a: no user'],
  ['a node refuses a third of its calls, as it did before', '++x +', '+x+ +', ''],
  ['a node refuses far more calls than before', '+++++x +++++x', '+xxx +xxx', 'a: a key has changed'],
  ['refusals double', '+++++++++++x +++++++++++x', '+++++x +++++x', ''],
  ['preconditions fail as they did before', '++p +', '+p+ +', ''],
  ['undeclared conflicts are as frequent as before', '++c +', '+c+ +', ''],
  ['one call in 48 times out', '+ +', `${'+'.repeat(23)}? +`, ''],
  ['a rare error becomes frequent', '+++!|+ +', '+!!! +', 'a: HTTP 500'],
  ['one mishap before the faults excuses no steady errors', '+++!|+ +', '+++! +', 'a: HTTP 500'],
  ['one mishap before the faults excuses no broken thread', '+++!|+ +', '+++++++! +', 'a: HTTP 500'],
  ['a mishap recurs once', '+++!|+ +', '++++++!|+ +', ''],
  ['no node takes over', '+ ?', '? ?', 'stall'],
  ['the leader changed just before the first fault', `${'+'.repeat(22)}|- ${'-'.repeat(22)}|+`, '- +', ''],
  ['a call that often fails begins to time out', '+- +-', '+ ?', 'b: timeout'],
  ['a node that shed two calls in five sheds nine in ten', '+-+-+ +', '+--------- +', 'a: HTTP 503'],
  ['refusals hide no error', '++x +', '+x+! +', 'a: HTTP 500'],
  ['a standby always refuses', '+ x', '+ x', ''],
  ['a node that shed some load sheds all', '++- +', '- +', 'a: HTTP 503'],
  ['different errors add up', '+ +', `${'+'.repeat(21)}!!- +`, 'a: HTTP 500'],
  ['a new leader takes over', '+ -', '- +', ''],
  ['a standby takes over', '+ ?', '? +', ''],
  ['a new leader fails in part', '+ -', '- +!', 'b: HTTP 500'],
  ['a new leader fails in part with the error that it gave as a standby', '+ -', '- ++-', 'b: HTTP 503'],
  ['the leader changed during the warm-up', '++++++|- ------|+', '- +', ''],
])('%s', (_, opening, closing, expected) => {
  expect(shortfall(opening, closing)).toBe(expected);
});

it.each<[string, string, string, More, string]>([
  ['refusals after an exit are not usual', '++++++|+x +', '+x +', { exits: [exit] }, 'a: a key has changed'],
  ['the same refusals without an exit are', '++++++|+x +', '+x +', {}, ''],
  ['a node stops serving without a fault', '+ +', '+ -', { main: lap('+ -', 48) }, 'b: HTTP 503'],
  ['a success before the last heal does not count', '+ +', '- -', { main: lap('+ +', 48) }, 'stall'],
  ['a node fails again after a success', '+ +', '+ -', { healed: lap('+ +', 48) }, 'b: HTTP 503'],
  ['errors that end were part of the recovery', '+ +', '+ +', { healed: lap('+! -', 48) }, ''],
  [
    'a background error is as frequent as before',
    '++- +',
    '+-+ +',
    { plan: { backgroundErrors: ['503'] } },
    '',
  ],
  ['a background error has risen', '+ +', '+- +', { plan: { backgroundErrors: ['503'] } }, 'a: HTTP 503'],
])('%s', (_, opening, closing, more, expected) => {
  expect(shortfall(opening, closing, more)).toBe(expected);
});

it.each([
  ['fails beside two that serve', '+ + !', 'c: HTTP 500'],
  ['times out beside them', '+ + ?', 'c: timeout'],
  ['is unavailable beside them, as a standby is', '+ + -', ''],
  ['fails beside the only one that serves, as a follower may', '+ ! !', ''],
])('a node that always %s', (_, words, expected) => {
  expect(shortfall(words, words, { plan: { nodes: ['a', 'b', 'c'], concurrency: 3 } })).toBe(expected);
});

it('charges a timeout to the node that was tried last', () => {
  expect(shortfall('+ +', '+> +')).toBe('b: timeout');
});

it('asks nothing of a node that need not come back', () => {
  expect(shortfall('+ +', '+ -', { gone: ['b'] })).toBe('');
});

it('leaves out the errors around an exit, and no others', () => {
  const restarting = '+++++++++!!!!!!+++++++++';
  const { timeline } = runOf('+ +', `${restarting} +`);
  const exits: RecordedExit[] = timeline
    .lapStarts(timeline.lastLaps[0] ?? expect.unreachable())
    .map((start) => ({ ...exit, at: start + 45 }));
  expect(shortfall('+ +', `${restarting} +`)).toBe('a: HTTP 500');
  expect(shortfall('+ +', `${restarting} +`, { exits })).toBe('');
  expect(shortfall('+ +', `${restarting} +!`, { exits })).toBe('b: HTTP 500');
  // The errors began long before each exit.
  const seconds = exits.map(({ at = 0 }) => ({ ...exit, at: (at + 16) * 1e9 }));
  expect(shortfall('+ +', `${restarting} +`, { exits: seconds, nanosPerEvent: 1e9 })).toBe('a: HTTP 500');
  expect(shortfall('+ +', '! +', { exits })).toBe('a: HTTP 500');
});

it('tells errors apart by their words and their HTTP status, but not by their IDs', () => {
  const kind = (message: string) => errorKind(error(message));
  expect(kind('order 503 is busy (req_8fK2a)')).toBe(kind('order 17 is busy (req_Zz90q)'));
  expect(kind('HTTP 503')).not.toBe(kind('HTTP 500'));
  expect(kind('the pool is empty')).not.toBe(kind('the queue is full'));
});

it('judges a call that a lap leaves out by its last outcome, and waits for one that has none', () => {
  const calls = (f: string, sign: string) =>
    lap(`${sign} +`, 0)
      .slice(0, 4)
      .map((op) => ({ ...op, f }));
  const judge = (...sinceHeal: ReturnType<typeof calls>) => {
    const opening = [...calls('buy', '+'), ...calls('list', '+'), ...nemesis('phase', 'main')];
    const before = [
      ...opening,
      ...nemesis('await-leader'),
      ...sinceHeal.map((op) => ({ ...op, process: op.process + 2 })),
    ];
    const history = History.of([...before, ...calls('buy', '+')].map((op, time) => ({ ...op, time })));
    const both = { ...plan, lapCalls: ['buy', 'list'] };
    const run = judgedRun(both, history, { exits: [] }, false);
    const last = run.timeline.lapAt(before.length, { to: history.length, gone: [] });
    return { ...pendingSince(last.from, last, run), isIncomplete: awaitsCalls(last, run) };
  };
  expect(judge()).toMatchObject({ lost: [], isIncomplete: true });
  expect(judge(...calls('list', '+'))).toMatchObject({ lost: [], isIncomplete: false });
  // The workload no longer makes that call.
  expect(judge(...lap('+ +', 2))).toMatchObject({ lost: [], isIncomplete: false });
  expect(judge(...calls('list', '!')).lost).toMatchObject([{ example: { node: 'a', f: 'list' } }]);
});

/** Each call is a node, the only step of its transaction, how it ends, and how many milliseconds it takes. */
type Txn = readonly [node: 'a' | 'b', step: 'r' | 'w', sign?: string, ms?: number];

function shortfallOfTransactions(opening: readonly Txn[], closing: readonly Txn[], medianMs = 0) {
  let time = 0;
  let turn = 0;
  const eventsOf = ([node, step, sign = '+', ms = 1]: Txn) => {
    const call = { process: nodes.indexOf(node) + 2 * turn++, f: 'txn', node, value: [[step, 1, null]] };
    return [
      { ...call, type: 'invoke' as const, time },
      { ...call, type: 'ok' as const, ...outcomes[sign]?.(0), time: (time += ms * 1e6) },
    ];
  };
  const rounds = (calls: readonly Txn[]) => [...calls, ...calls, ...calls].flatMap(eventsOf);
  const marks = () =>
    [...nemesis('phase', 'main'), ...nemesis('await-leader')].map((op) => ({ ...op, time }));
  const before = [...rounds(opening), ...marks()];
  const history = History.of([...before, ...rounds(closing)]);
  const ofTxn = { ...plan, progressCalls: ['txn'], lapCalls: ['txn'], costLimits: { medianMs } };
  const run = judgedRun(ofTxn, history, { exits: [] }, false);
  return pendingAtEnd(run.timeline.lapAt(before.length, { to: history.length, gone: [] }), run);
}

it('asks a standby only for the transactions that read', () => {
  const primary: Txn[] = [
    ['a', 'w'],
    ['a', 'r'],
    ['b', 'w', '-'],
  ];
  const lostWith = (sign: string) =>
    shortfallOfTransactions([...primary, ['b', 'r']], [...primary, ['b', 'r', sign]]).lost;
  expect(lostWith('+')).toEqual([]);
  expect(named(lostWith('-'))).toBe('b: HTTP 503');
});

it.each([
  [17, 566, true],
  [17, 180, false],
  [1, 90, false],
  [200, 900, false],
])('writes that took %d ms, and now take %d ms on one node', (usualMs, ms, isSlow) => {
  const writes = (onB: number): Txn[] => [
    ['a', 'w', '+', usualMs],
    ['b', 'w', '+', onB],
  ];
  const { slowdowns } = shortfallOfTransactions(writes(usualMs), writes(ms));
  expect(slowdowns).toMatchObject(isSlow ? [{ usualMs, ms }] : []);
  expect(shortfallOfTransactions(writes(usualMs), writes(ms), 600).slowdowns).toEqual([]);
});

it.each([
  ['+ +', '+ +', false],
  ['+ +', '+ +-', false],
  ['+ -', '+ -', false],
  ['+ +', '+ -', true],
  ['+ +', '+', true],
  ['+ +', '- -', true],
])('a test without laps that goes from "%s" to "%s" gets closing ones: %s', (before, after, expected) => {
  const ops = [...lap(before, 0), ...nemesis('phase', 'main'), ...nemesis('await-leader'), ...lap(after, 24)];
  const history = History.of(ops.map((op, time) => ({ ...op, time })));
  expect(isStalled(judgedRun(plan, history, { exits: [] }, false))).toBe(expected);
});

it.each([
  ['no error', '+ +', '+ +', true],
  ['steady errors', '++++- ++++-', '++++- +++-', false],
  ['an error', '+ +', `${'+'.repeat(20)}! +`, false],
  ['steady conflicts', '+++x +++x', '++x +++x', true],
  ['a few conflicts that the warm-up missed', '+ +', '+++++++++x +', false],
  ['far more conflicts', '+++++x +++++x', '+xxx +xxx', false],
  ['nothing but conflicts on one node', '+++x +++x', '+++x x', false],
])('whether a test ends after one lap with %s', (_, opening, closing, hasPassed) => {
  const run = runOf(opening, closing, { laps: 1 });
  expect(hasRecovered(run.timeline.lastLaps[0] ?? expect.unreachable(), run)).toBe(hasPassed);
});
