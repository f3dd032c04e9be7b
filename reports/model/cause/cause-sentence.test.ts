import { expect, it } from 'vitest';
import type { Counterexample } from '../../../checkers/counterexample.ts';
import { History, type NewOp } from '../../../checkers/history/history.ts';
import type { Json } from '../../../checkers/json.ts';
import { faultBands, faultNames } from '../../../harness/nemesis/registry.ts';
import { runOf } from '../../testdata/synthetic-run.ts';
import { describeFaultsBetween } from '../faults/faults-at-answer.ts';
import { causeSentence, joinSteps, stepsOfFaults } from './cause-sentence.ts';

const faultsSentence = (...args: Parameters<typeof stepsOfFaults>) => joinSteps(stepsOfFaults(...args));

const ms = 1_000_000;

/** `evidence` of a fault, or the node of a completed operation, by time. */
function sentence(
  events: readonly (readonly [f: string, at: string | { [name: string]: Json }])[],
  leader?: string,
  what: object = { shape: 'stale-read' },
  claim: object = { term: 1 },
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
    plan: { nodes: ['n1', 'n2', 'n3'], faults: faultBands(faultNames) },
    watched: {
      logs: [],
      leaders: leader === undefined ? [] : [{ time: 0, wallMs: 0, node: leader, ...claim }],
    },
  });
  const operations = history.operations();
  const to = history.time(history.length - 1);
  const found = { ...what, operations, culprit: operations.at(-1)?.id, from: 0, to };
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
    'cut n1 from n2 and n3 while n1 leads, write at n2, read nothing at n1: a stale read',
  );
  expect(sentence(steps)).toBe('cut n1 from n2 and n3, write at n2, read nothing at n1: a stale read');
});

it('marks a leader that was inferred from the traffic as a guess', () => {
  const steps = [
    ['start-partition', alone],
    ['read', 'n1'],
  ] as const;
  expect(sentence(steps, 'n1', undefined, { term: 0, isInferred: true })).toContain(
    'while n1 seems to lead,',
  );
});

it('names the rare code in which a fault hit a node', () => {
  const steps = [
    ['write', 'n1'],
    ['kill', { targets: ['n1'], reached: 'wal.cut' }],
    ['read', 'n2'],
  ] as const;
  expect(sentence(steps)).toBe(
    'write at n1, kill n1 as it reaches wal.cut, read nothing at n2: a stale read',
  );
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
    'write at n1, kill n1 while it leads, restart n1, read nothing at n2: a stale read',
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
    'write at n1, cut n1 from n2 and n3, cut n3 from n1 and n2 instead, heal the network, read nothing at n2: a stale read',
  );
});

it('describes a cut in one direction', () => {
  expect(
    sentence([
      ['start-partition', { grudge: { n1: ['n2'] } }],
      ['read', 'n1'],
    ]),
  ).toBe('cut the links from n2 to n1, read nothing at n1: a stale read');
});

it('does not call a write late that may be lost', () => {
  const what = { shape: 'stale-read', mayBeLost: true };
  expect(sentence([['read', 'n1']], undefined, what)).toBe(
    'read nothing at n1: a stale read or a lost write',
  );
});

it("uses the checker's title for a violation without a shape of its own", () => {
  const what = { shape: 'other', title: 'impossible result' };
  expect(sentence([['read', 'n1']], undefined, what)).toBe('read nothing at n1: impossible result');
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
  expect(sentence(steps)).toBe('kill n1 and restart n1 (2 times), read nothing at n1: a stale read');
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
    culprit: 8,
    key: 'k',
    from: 0,
    to: 5,
  };
  expect(causeSentence(runOf(history), found as unknown as Counterexample)).toBe(
    'write 1 at n1, write 2 at n2, read 2 at n3, read 1 at n3: reads contradict each other',
  );
});

it.each([
  [{ unfinished: true }, 0, 'try to remove a node from the cluster: n1 crashed'],
  [{}, 40 * ms, 'try to remove a node from the cluster: n1 crashed'],
  [{}, 0, 'n1 crashed'],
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

it.each([
  [
    'skipped',
    { downMs: 12_000 },
    'kill n1 (for a corruption that was then skipped), restart n1 after 12 s: n2 crashed',
    1,
  ],
  [
    'skipped',
    { downMs: 12_000, now: 'dead' },
    'kill n1 (for a corruption that was then skipped): n2 crashed',
    1,
  ],
  ['skipped', {}, 'n2 crashed', 0],
  ['failed', {}, 'try to kill n1 and corrupt a file: n2 crashed', 0],
])('a corruption that was %s names the node that it killed: %j', (status, seen, expected, outages) => {
  const evidence = { targets: ['n1'], nodes: { n1: { status, was: 'running', ...seen } } };
  const history = History.of([
    { process: 'nemesis', time: ms, type: 'invoke', f: 'corrupt' },
    { process: 'nemesis', time: 13_000 * ms, type: 'info', f: 'corrupt', value: { status, evidence } },
  ]);
  const faults = faultBands(['corrupt']);
  expect(faultsSentence(runOf(history, { plan: { faults } }), 14_000 * ms, 'n2 crashed')).toBe(expected);
  expect(describeFaultsBetween(history, { faults, nodes: ['n1'] }, { from: 0, to: 14_000 * ms })).toEqual(
    Array(outages).fill(expect.stringMatching(/^kill for a skipped corruption: n1 \(0\.0 s to /)),
  );
});

it.each([
  [900, 'move shard 3 to group 0, move shard 3 back: n1 crashed'],
  [210, 'move shard 3 to group 0, begin to move shard 3 back: n1 crashed'],
])('a heal counts as done only once it has completed: violation at %i ms', (atMs, expected) => {
  const value = { status: 'applied', evidence: { shard: 3, to: 0 } };
  const history = History.of(
    ['move-shard', 'return-shard'].flatMap((f, i): NewOp[] => [
      { process: 'nemesis', time: (i + 1) * 100 * ms, type: 'invoke', f },
      { process: 'nemesis', time: (i + 1.5) * 100 * ms, type: 'info', f, value },
    ]),
  );
  const faults = [{ name: 'moved shard', from: ['move-shard'], to: ['return-shard'], colour: '' }];
  expect(faultsSentence(runOf(history, { plan: { faults } }), atMs * ms, 'n1 crashed')).toBe(expected);
});

it('does not say that a deposed leader leads', () => {
  const value = { status: 'applied', evidence: { targets: ['n1', 'n2'] } };
  const history = History.of([
    { process: 'nemesis', time: 100 * ms, type: 'invoke', f: 'pause' },
    { process: 'nemesis', time: 101 * ms, type: 'info', f: 'pause', value },
  ]);
  const leaders = ['n1', 'n2'].map((node, i) => ({ time: i * ms, wallMs: 0, node, term: i + 1 }));
  const plan = { nodes: ['n1', 'n2', 'n3'], faults: faultBands(['pause']) };
  const run = runOf(history, { plan, watched: { logs: [], leaders } });
  expect(faultsSentence(run, 200 * ms, 'n3 crashed')).toBe('pause n1 and n2 while n2 leads: n3 crashed');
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
    'cut n1 from n2 and n3 between a request and its reply, heal the network after 20 s, read nothing at n1: a stale read',
  );
});

it('says that a leader was cut off before it was asked to remove a node', () => {
  const steps = [
    ['shrink-cut-off', { targets: ['n2'], isolated: 'n1', ms: 1 }],
    ['grow', { targets: ['n2'], rejoined: ['n2'] }],
    ['write', 'n3'],
  ] as const;
  expect(sentence(steps, 'n1')).toBe(
    'cut the leader n1 from the other nodes, ask n1 to remove n2, heal the network, add n2 back as a new member, write at n3: a stale read',
  );
});

const applied = { status: 'applied' };

it.each<[string, { [name: string]: Json }, string]>([
  [
    'crash-voter',
    { targets: ['n2'], cut: { 'n1→n3': '', 'n3→n1': '' }, programs: { n1: applied, n2: applied, n3: {} } },
    'cut n1 from n3, kill and restart n1 and n2, kill and restart n2 again during its startup',
  ],
  [
    'start-delay',
    { targets: ['n1'], links: { 'n1→n2': '' }, rule: { delayMs: 50 } },
    'delay messages to and from n1 by 50 ms',
  ],
  ['start-loss', { targets: ['n1'], links: { 'n3→n2': '' } }, 'drop some packets between n2 and n3'],
  ['bump-clock', { targets: ['n2'], nodes: { n2: { byMs: -30_000 } } }, 'set the clock of n2 back by 30 s'],
  ['shrink-cut-off', { targets: ['n2'], voters: ['n1', 'n3'] }, 'remove n2 from the cluster'],
])('says what %s did', (f, evidence, expected) => {
  expect(
    sentence([
      [f, evidence],
      ['write', 'n3'],
    ]),
  ).toBe(`${expected}, write at n3: a stale read`);
});

it('has words for every call that injects a built-in fault', () => {
  for (const f of faultBands(faultNames).flatMap(({ from }) => from))
    expect(
      sentence([
        [f, { targets: ['n1'] }],
        ['write', 'n3'],
      ]),
      f,
    ).not.toMatch(/the fault|undefined|NaN|%|^write/);
});

function sentenceOf(ops: readonly Omit<NewOp, 'time'>[], ids: readonly number[], shape: string): string {
  const history = History.of(ops.map((op, time) => ({ ...op, time })));
  const operations = ids.map((id) => history.operation(id));
  const found = { shape, operations, culprit: ids.at(-1), from: 0, to: ops.length };
  const run = runOf(history, { plan: { faults: faultBands(['kill']) } });
  return causeSentence(run, found as unknown as Counterexample);
}

const write = { process: 0, node: 'n1', f: 'write', value: 12 } as const;
const read = (value: number) =>
  [
    { process: 1, node: 'n2', f: 'read', type: 'invoke' },
    { process: 1, node: 'n2', f: 'read', type: 'ok', value },
  ] as const;

it('names both reads and the write in flight, but no fault that starts after them', () => {
  const ops = [
    { ...write, type: 'invoke' },
    ...read(12),
    ...read(11),
    { process: 'nemesis', f: 'kill', type: 'invoke' },
    { process: 'nemesis', f: 'kill', type: 'info', value: { ...applied, evidence: { targets: ['n3'] } } },
    { ...write, type: 'ok' },
  ] as const;
  expect(sentenceOf(ops, [0, 1, 3], 'reads-backwards')).toBe(
    'write 12 at n1 (still in flight), read 12 at n2, read 11 at n2: a later read returns an older value',
  );
});

it('puts an operation that waited for a heal before that heal', () => {
  const nemesis = (f: string) =>
    [
      { process: 'nemesis', f, type: 'invoke' },
      { process: 'nemesis', f, type: 'info', value: { ...applied, evidence: { targets: ['n3'] } } },
    ] as const;
  const ops = [
    ...nemesis('kill'),
    { ...write, type: 'invoke' },
    ...nemesis('start'),
    { ...write, type: 'ok' },
    ...read(11),
  ] as const;
  expect(sentenceOf(ops, [2, 6], 'stale-read')).toBe(
    'kill n3, write 12 at n1, restart n3, read 11 at n2: a stale read',
  );
});

it('names the failed write that took effect', () => {
  const ops = [
    { ...write, type: 'invoke' },
    { ...write, type: 'fail', error: { code: 'no' } },
    ...read(12),
  ] as const;
  expect(sentenceOf(ops, [2], 'failed-took-effect')).toMatch(
    /^write 12 at n1 \(reported as failed\), read 12 at n2:/,
  );
});

it('puts a kill that waited for its moment after the write that came meanwhile', () => {
  const kill = { process: 'nemesis', f: 'kill' } as const;
  const nodes = { n1: { status: 'applied', was: 'running', now: 'dead', struckAtEnd: true } };
  const call = (f: string, time: number): NewOp[] => [
    { process: 1, node: 'n2', f, key: 'k', type: 'invoke', time },
    { process: 1, node: 'n2', f, key: 'k', type: 'ok', time: time + ms },
  ];
  const history = History.of([
    { ...kill, type: 'invoke', time: 0 },
    ...call('write', 100 * ms),
    {
      ...kill,
      type: 'info',
      time: 300 * ms,
      value: { status: 'applied', evidence: { targets: ['n1'], nodes } },
    },
    ...call('read', 400 * ms),
  ]);
  const run = runOf(history, { plan: { nodes: ['n1', 'n2', 'n3'], faults: faultBands(faultNames) } });
  const operations = history.operations();
  const found = { shape: 'lost-write', operations, culprit: operations.at(-1)?.id, from: 0, to: 401 * ms };
  expect(causeSentence(run, found as unknown as Counterexample)).toMatch(/^write at n2, kill n1, read/);
});
