import { expect, it } from 'vitest';
import type { Counterexample } from '../../checkers/counterexample.ts';
import { History, type NewOp } from '../../checkers/history/history.ts';
import type { Json } from '../../checkers/json.ts';
import { faultBands } from '../../harness/run/nemesis/registry.ts';
import { runOf } from '../testdata/synthetic-run.ts';
import { causeSentence, faultsSentence } from './cause-sentence.ts';

const ms = 1_000_000;

/** `evidence` of a fault, or the node of a completed operation, by time. */
function sentence(
  events: readonly (readonly [f: string, at: string | { [name: string]: Json }])[],
  leader?: string,
  what: object = { shape: 'stale-read' },
) {
  const ops = events.flatMap(([f, at], i): NewOp[] => {
    const [begun, ended] = [(i + 1) * 100 * ms, (i + 1) * 100 * ms + ms];
    if (typeof at === 'string')
      return [
        { process: i, node: at, time: begun, type: 'invoke', f, key: 'k' },
        { process: i, node: at, time: ended, type: 'ok', f, key: 'k' },
      ];
    const value = { status: 'applied', evidence: at };
    return [
      { process: 'nemesis', time: begun, type: 'invoke', f },
      { process: 'nemesis', time: ended, type: 'info', f, value },
    ];
  });
  const history = History.of(ops);
  const run = runOf(history, {
    plan: { nodes: ['n1', 'n2', 'n3'], faults: faultBands(['partition', 'kill']) },
    watched: {
      logs: [],
      leaders: leader === undefined ? [] : [{ time: 0, wallMs: 0, node: leader, term: 1 }],
    },
  });
  const operations = history.operations();
  const to = history.time(history.length - 1);
  const found = { ...what, operations, from: 0, to };
  return causeSentence(run, found as unknown as Counterexample);
}

const alone = { grudge: { n1: ['n2', 'n3'], n2: ['n1'], n3: ['n1'] } };

it('names faults, operations and the violation in order of time', () => {
  const steps = [
    ['start-partition', alone],
    ['write', 'n2'],
    ['read', 'n1'],
  ] as const;
  expect(sentence(steps, 'n1')).toBe(
    'cut n1 from n2 and n3 while n1 leads, write at n2, read at n1: a stale read',
  );
  expect(sentence(steps)).toBe('cut n1 from n2 and n3, write at n2, read at n1: a stale read');
});

it('names the rare code in which a fault hit a node', () => {
  const steps = [
    ['write', 'n1'],
    ['kill', { targets: ['n1'], reached: 'wal.cut' }],
    ['read', 'n2'],
  ] as const;
  expect(sentence(steps)).toBe('write at n1, kill n1 as it reaches wal.cut, read at n2: a stale read');
});

it('mentions a heal only if operations follow it, and a repeated step only once', () => {
  const killed = { targets: ['n1'] };
  const steps = [
    ['write', 'n1'],
    ['kill', killed],
    ['start', killed],
    ['read', 'n2'],
    ['read', 'n2'],
  ] as const;
  expect(sentence(steps, 'n1')).toBe(
    'write at n1, kill n1 while it leads, restart n1, read at n2: a stale read',
  );
});

it('mentions no heal between consecutive partitions', () => {
  const next = { grudge: { n1: ['n3'], n2: ['n3'], n3: ['n1', 'n2'] }, replaces: true };
  const steps = [
    ['write', 'n1'],
    ['start-partition', alone],
    ['start-partition', next],
    ['stop-partition', {}],
    ['read', 'n2'],
  ] as const;
  expect(sentence(steps)).toBe(
    'write at n1, cut n1 from n2 and n3, cut n3 from n1 and n2 instead, heal the network, read at n2: a stale read',
  );
});

it('describes a cut in one direction', () => {
  expect(
    sentence([
      ['start-partition', { grudge: { n1: ['n2'] } }],
      ['read', 'n1'],
    ]),
  ).toBe('cut the links from n2 to n1, read at n1: a stale read');
});

it('does not call a write late that may be lost', () => {
  const what = { shape: 'stale-read', mayBeLost: true };
  expect(sentence([['read', 'n1']], undefined, what)).toBe('read at n1: a stale read or a lost write');
});

it("uses the checker's title for a violation without a shape of its own", () => {
  const what = { shape: 'other', title: 'impossible result' };
  expect(sentence([['read', 'n1']], undefined, what)).toBe('read at n1: impossible result');
});

it('uses the name that the checker gave the violation, not that of its shape', () => {
  const what = { shape: 'lost-element', title: 'missed event', evidence: { kind: 'elements' } };
  expect(sentence([['poll', 'n1']], undefined, what)).toBe('poll at n1: missed event');
});

it('counts repetitions of a fault and its heal', () => {
  const killed = { targets: ['n1'] };
  const steps = [
    ['kill', killed],
    ['start', killed],
    ['kill', killed],
    ['start', killed],
    ['read', 'n1'],
  ] as const;
  expect(sentence(steps)).toBe('kill n1 and restart n1 (2 times), read at n1: a stale read');
});

it('names the writes whose values were read, if only reads contradict each other', () => {
  const call = (process: number, node: string, f: string, value: number): NewOp[] => [
    { process, node, time: process, type: 'invoke', f, key: 'k', ...(f === 'write' && { value }) },
    { process, node, time: process, type: 'ok', f, key: 'k', value },
  ];
  const history = History.of([
    ...call(1, 'n1', 'write', 1),
    ...call(2, 'n2', 'write', 2),
    ...call(3, 'n3', 'write', 3),
    ...call(4, 'n3', 'read', 2),
    ...call(5, 'n3', 'read', 1),
  ]);
  const operations = history.operations().slice(3);
  const found = {
    shape: 'reads-disagree',
    title: 'reads contradict each other',
    operations,
    key: 'k',
    from: 0,
    to: 5,
  };
  expect(causeSentence(runOf(history), found as unknown as Counterexample)).toBe(
    'write at n1, write at n2, read at n3: reads contradict each other',
  );
});

it.each([
  [{ unfinished: true }, 0, 'begin membership (shrink): n1 crashed'],
  [{}, 40 * ms, 'begin membership (shrink): n1 crashed'],
  [{}, 0, 'without any fault: n1 crashed'],
])('a skipped call is part of the cause if it had begun: %j, %i ns', (evidence, took, expected) => {
  const history = History.of([
    { process: 'nemesis', time: ms, type: 'invoke', f: 'shrink' },
    {
      process: 'nemesis',
      time: ms + took,
      type: 'info',
      f: 'shrink',
      value: { status: 'skipped', evidence },
    },
  ]);
  const run = runOf(history, { plan: { faults: faultBands(['membership']) } });
  expect(faultsSentence(run, Infinity, 'n1 crashed')).toBe(expected);
});

it('says when a fault struck a reply, and how long a long one lasted', () => {
  const wait = Array.from({ length: 199 }, () => ['phase', {}] as const);
  const steps = [
    ['start-partition', { ...alone, replyInFlight: 'n1>n2' }],
    ...wait,
    ['stop-partition', {}],
    ['read', 'n1'],
  ] as const;
  expect(sentence(steps)).toBe(
    'cut n1 from n2 and n3 between a request and its reply, heal the network after 20 s, read at n1: a stale read',
  );
});
