import { expect, it } from 'vitest';
import type { LostService } from '../../../checkers/faults/liveness.ts';
import { History } from '../../../checkers/history/history.ts';
import type { Op } from '../../../checkers/history/operation.ts';
import type { RecordedExit } from '../../facts/recorded-facts.ts';
import { servedTallyOf } from '../../facts/tally.ts';
import { errorKind } from '../record/call-errors.ts';
import { judgedRun } from '../record/judged-run.ts';
import { compareRise } from './control.ts';
import { isStalled } from './is-stalled.ts';
import {
  awaitsCalls,
  comparedCalls,
  hasRecovered,
  pendingAtEnd,
  pendingSince,
  stalledWrite,
} from './pending.ts';

const error = (message: string) => ({ type: 'info', error: { code: 'store-error', message } }) as const;
const completions: Record<string, (index: number) => Pick<Op, 'type' | 'error' | 'node'>> = {
  '+': () => ({ type: 'ok' }),
  '-': () => error('HTTP 503'),
  '!': () => error('HTTP 500'),
  x: () => ({ type: 'fail', error: { code: 'refused', message: 'a key has changed' } }),
  '?': () => ({ type: 'info', error: { code: 'timeout' } }),
  '>': () => ({ type: 'info', error: { code: 'timeout' }, node: 'b' }),
  '~': () => ({ type: 'fail', error: { code: 'cas-mismatch' } }),
  '*': (index) => error(`no user ${'x'.repeat(index)}`),
};
const nodes = ['a', 'b'];
const plan = {
  nodes,
  faults: [],
  environment: 'sim',
  concurrency: 2,
  progressCalls: ['buy'],
  lapCalls: ['buy'],
};
const nemesis = (f: string, value?: string) =>
  (['invoke', 'info'] as const).map(
    (type) => ({ process: 'nemesis', f, type, value: value ?? null }) as const,
  );

/** A lap has a word for each node, with the outcomes of its 24 calls. The part after a `|` repeats. */
function lap(words: string, offset: number) {
  return Array.from({ length: 24 }, (_, turn) =>
    words.split(' ').flatMap((word, client) => {
      const [first = '', rest = ''] = word.includes('|') ? word.split('|') : ['', word];
      const sign = first[turn] ?? rest[(turn - first.length) % rest.length] ?? '';
      const call = { process: client + 2 * (offset + turn), f: 'buy', node: nodes[client] ?? '' };
      return [
        { ...call, type: 'invoke' as const },
        { ...call, type: 'ok' as const, ...completions[sign]?.(offset + turn) },
      ];
    }),
  ).flat();
}

interface More {
  readonly main?: ReturnType<typeof lap>;
  readonly healed?: ReturnType<typeof lap>;
  readonly exits?: readonly RecordedExit[];
}

/** `more` has the calls before the heal and after it, and the exits. */
function runOf(opening: string, closing: string, sampledLaps: number, facts: object, more: More) {
  const { main = [], healed = [], exits = [] } = more;
  const ops: Omit<Op, 'index' | 'time'>[] = [
    ...lap(opening, 0),
    ...nemesis('phase', 'main'),
    ...main,
    ...nemesis('await-leader'),
    ...healed,
  ];
  const wait = { process: 'nemesis', f: 'await-recovery' } as const;
  let from = 0;
  for (let i = 0; i < sampledLaps; i++) {
    from = ops.length;
    // What does not repeat comes only in the first lap.
    const calls = lap(i === 0 ? closing : closing.replaceAll(/\S*\|/g, ''), 72 + 24 * i);
    ops.push({ ...wait, type: 'invoke', value: 'lap' }, ...calls, {
      ...wait,
      type: 'info',
      value: { status: 'skipped' },
    });
  }
  const { timeline } = judgedRun(
    plan,
    History.of(ops.map((op, time) => ({ ...op, time }))),
    { exits },
    false,
  );
  const last = timeline.lapAt(from, {
    to: ops.length,
    gone: [],
    keepsCrashing: false,
    sampledLaps,
    ...facts,
  });
  return [last, { plan, timeline }] as const;
}

const named = (lost: readonly LostService[]): string =>
  lost
    .map(({ node, error: text = 'timeout' }) => `${node}: ${text}`)
    .sort()
    .join(', ');

/** What ten such laps convict, beside a control run that goes on as the warm-up did. */
function shortfall(opening: string, closing: string, facts = {}, more: More = {}) {
  // An exit after the warm-up stands for the faults.
  const run = runOf(opening, closing, 10, facts, { ...more, exits: more.exits ?? [{ ...exit, at: 97 }] });
  if (stalledWrite(...run)) return 'stall';
  const undisturbed = more.exits ? '+ +' : opening;
  const [lastOfControl, controlRun] = runOf(opening, undisturbed, 10, {}, {});
  const from = controlRun.timeline.sampleStart(lastOfControl);
  const control = servedTallyOf(comparedCalls(from, lastOfControl, controlRun).recent);
  return named(
    pendingAtEnd(...run).lost.filter(({ rise }) => !rise || compareRise(rise, control) === undefined),
  );
}

it.each([
  ['all nodes serve again', '+ +', '+ ~', ''],
  ['no write succeeds', '+ +', '- ?', 'stall'],
  ['a node fails every call', '+ +', '+ -', 'b: HTTP 503'],
  ['one success is not a recovery', '+ +', '+ +|-', 'b: HTTP 503'],
  ['one thread in eight is broken', '+ +', '+++++++! +', 'a: HTTP 500'],
  ['each client meets a stale connection first', '+ +', '!|+ -|+', ''],
  ['a node sheds load as it did before', '++- +', '+-+ +', ''],
  ['errors vary as they did before', '++* +', '+*+ +', ''],
  ['a rare error becomes frequent', '+++!|+ +', '+!!! +', 'a: HTTP 500'],
  ['one mishap before the faults excuses no steady errors', '+++!|+ +', '+++! +', 'a: HTTP 500'],
  ['one mishap before the faults excuses no broken thread', '+++!|+ +', '+++++++! +', 'a: HTTP 500'],
  ['a mishap recurs once', '+++!|+ +', '++++++!|+ +', ''],
  ['no node takes over', '+ ?', '? ?', 'stall'],
  ['the leader changed just before the first fault', `${'+'.repeat(22)}|- ${'-'.repeat(22)}|+`, '- +', ''],
  ['a call that often fails begins to time out', '+- +-', '+ ?', 'b: timeout'],
  ['a node that shed two calls in five sheds nine in ten', '+-+-+ +', '+--------- +', 'a: HTTP 503'],
  ['shedding load hides no other error', '++- +', '+-+! +', 'a: HTTP 500'],
  ['errors before the first success are not usual', '----|+ +', '+- +', 'a: HTTP 503'],
  ['a node that shed some load sheds all', '++- +', '- +', 'a: HTTP 503'],
  ['each new error counts', '+ +', '+!+- +', 'a: HTTP 500, a: HTTP 503'],
  ['a new leader takes over', '+ -', '- +', ''],
  ['a standby takes over', '+ ?', '? +', ''],
  ['a new leader fails in part', '+ -', '- +!', 'b: HTTP 500'],
  ['a new leader fails in part with the error that it gave as a standby', '+ -', '- ++-', 'b: HTTP 503'],
  ['the leader changed during the warm-up', '++++++|- ------|+', '- +', ''],
])('%s', (_, opening, closing, expected) => {
  expect(shortfall(opening, closing)).toBe(expected);
});

const exit: RecordedExit = { node: 'a', code: 1, signal: null, lastWords: '', stage: 'operations', at: 20 };

const disturbed: More = { exits: [{ ...exit, at: 97 }] };

it.each<[string, string, string, More, string]>([
  ['errors after an exit are not usual', '++++++|+! +', '+! +', { exits: [exit] }, 'a: HTTP 500'],
  ['the same errors without an exit are', '++++++|+! +', '+! +', {}, ''],
  ['a node stops serving without a fault', '+ +', '+ -', { main: lap('+ -', 48) }, 'b: HTTP 503'],
  ['a success before the last heal does not count', '+ +', '- -', { main: lap('+ +', 48) }, 'stall'],
  ['a node fails again after a success', '+ +', '+ -', { healed: lap('+ +', 48) }, 'b: HTTP 503'],
  ['errors that end were part of the recovery', '+ +', '+ +', { healed: lap('+! -', 48) }, ''],
])('%s', (_, opening, closing, more, expected) => {
  expect(shortfall(opening, closing, {}, more)).toBe(expected);
});

it('charges a timeout to the node that was tried last', () => {
  expect(shortfall('+ +', '+> +')).toBe('b: timeout');
});

it('asks nothing of a node that need not come back', () => {
  expect(shortfall('+ +', '+ -', { gone: ['b'] })).toBe('');
});

it('allows errors, but no outage, while an accepted crash recurs', () => {
  expect(shortfall('+ +', '+! +', { keepsCrashing: true })).toBe('');
  expect(shortfall('+ +', '! +', { keepsCrashing: true })).toBe('a: HTTP 500');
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
    const { timeline } = judgedRun(both, history, { exits: [] }, false);
    const facts = { to: history.length, gone: [], keepsCrashing: false };
    const last = timeline.lapAt(before.length, facts);
    const run = { plan: both, timeline };
    return { ...pendingSince(last.from, last, run), isIncomplete: awaitsCalls(last, run) };
  };
  expect(judge()).toMatchObject({ lost: [], isIncomplete: true });
  expect(judge(...calls('list', '+'))).toMatchObject({ lost: [], isIncomplete: false });
  // The workload no longer makes that call.
  expect(judge(...lap('+ +', 2))).toMatchObject({ lost: [], isIncomplete: false });
  expect(judge(...calls('list', '!')).lost).toEqual([{ node: 'a', f: 'list', error: 'HTTP 500' }]);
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
      { ...call, type: 'ok' as const, ...completions[sign]?.(0), time: (time += ms * 1e6) },
    ];
  };
  const rounds = (calls: readonly Txn[]) => [...calls, ...calls, ...calls].flatMap(eventsOf);
  const marks = () =>
    [...nemesis('phase', 'main'), ...nemesis('await-leader')].map((op) => ({ ...op, time }));
  const before = [...rounds(opening), ...marks()];
  const history = History.of([...before, ...rounds(closing)]);
  const ofTxn = { ...plan, progressCalls: ['txn'], lapCalls: ['txn'], costLimits: { medianMs } };
  const { timeline } = judgedRun(ofTxn, history, { exits: [] }, false);
  const facts = { to: history.length, gone: [], keepsCrashing: false };
  return pendingAtEnd(timeline.lapAt(before.length, facts), { plan: ofTxn, timeline });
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
  expect(lostWith('-')).toEqual([{ node: 'b', f: 'txn', error: 'HTTP 503' }]);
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
  expect(slowdowns).toMatchObject(isSlow ? [{ f: 'txn', usualMs, ms }] : []);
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
  ['a rare error that stays rare', '+++!|+ +', `${'+'.repeat(20)}! +`, true],
  ['steady errors', '++++- ++++-', '++++- +++-', true],
  ['one mishap on each node, and then steady errors', '+++!|+ +++!|+', '++++++! ++++++!', false],
  ['a new error', '+ +', `${'+'.repeat(20)}! +`, false],
  ['steady conflicts', '+++x +++x', '++x +++x', true],
  ['a few conflicts that the warm-up missed', '+ +', '+++++++++x +', false],
  ['far more conflicts', '+++++x +++++x', '+xxx +xxx', false],
  ['nothing but conflicts on one node', '+++x +++x', '+++x x', false],
])('whether a test ends after one lap with %s', (_, opening, closing, hasPassed) => {
  expect(hasRecovered(...runOf(opening, closing, 1, {}, disturbed))).toBe(hasPassed);
});

it('an error is not new if a campaign has seen it without faults, but it may still rise', () => {
  const passes = (closing: string) =>
    hasRecovered(...runOf('+ +', closing, 1, { knownErrors: [errorKind(error('HTTP 500'))] }, disturbed));
  expect([passes('+++!|+ +'), passes('+++! +++!')]).toEqual([true, false]);
});

it('a run without faults waits only for an error that has clearly risen', () => {
  const passes = (closing: string) => hasRecovered(...runOf('+ +', closing, 1, {}, {}));
  expect([passes('+++!|+ +'), passes('+!!! +!!!')]).toEqual([true, false]);
});

it('accepts a small rise of an error', () => {
  expect(shortfall('+++++++++++x +++++++++++x', '+++++x +++++x')).toBe('');
});
