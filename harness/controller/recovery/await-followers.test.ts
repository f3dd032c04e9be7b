import { expect, it } from 'vitest';
import { History } from '../../../checkers/history/history.ts';
import { type RaftEvent, type RaftMessage, reachedLimit } from '../../../checkers/raft/events.ts';
import { overflow } from '../../core/traffic-tap.ts';
import type { StatusSample } from '../../facts/status-lines.ts';
import { Timeline } from '../../verdict/timeline.ts';
import { awaitFollowers, type Followers } from './await-followers.ts';
import { positionsInMessages, positionsInStatus } from './positions.ts';
import { findRetryLoop, isCutOffByLoop } from './retry-loops.ts';
import { lastSignOfLag } from './signs-of-lag.ts';

const nemesis = (seconds: number, f: string, value: string | null = null) =>
  (['invoke', 'info'] as const).map(
    (type) => ({ process: 'nemesis', f, type, value, time: seconds * 1e9 }) as const,
  );
const history = History.of([
  ...nemesis(5, 'phase', 'main'),
  ...nemesis(10, 'await-leader'),
  ...nemesis(12, 'phase', 'final'),
]);
const timeline = new Timeline(history, { nodes: ['n1', 'n2'], faults: [], environment: 'sim' }, []);

/** n1 leads, and applies ten entries a second until the final phase. */
const leaderAt = (seconds: number): number => 10 * Math.min(seconds, 12);
const frozen = (seconds: number): number => leaderAt(Math.min(seconds, 5));

/** Returns the nodes that lag or are unchecked, and the second at which the wait ended. */
async function waitFor(
  followerAt: (seconds: number) => number | undefined,
  more: Partial<Followers> = {},
  role = 'leader',
) {
  let now = 0;
  const samples: StatusSample[] = [];
  const refresh = async (): Promise<void> => {
    const [stamp, appliedIndex] = [{ time: now, generation: 1, incarnation: 1 }, followerAt(now / 1e9)];
    samples.push({ ...stamp, node: 'n1', role, appliedIndex: leaderAt(now / 1e9) });
    if (appliedIndex !== undefined) samples.push({ ...stamp, node: 'n2', appliedIndex });
  };
  for (; now < 12e9; now += 1e9) await refresh();
  const timer = { now: () => now, sleep: async (ms: number) => void (now += ms * 1e6) };
  const atEnd = await awaitFollowers(
    {
      timeline,
      clock: timer,
      timer,
      finalTimeoutMs: 30_000,
      hasVirtualTime: true,
      positions: () => ({ source: 'status', logs: positionsInStatus(samples) }),
      refresh,
      retryLoopOf: () => undefined,
      lastSignOf: () => -Infinity,
      bulkDataTo: () => undefined,
      isGone: () => false,
      ...more,
    },
    new AbortController().signal,
  );
  return { ...atEnd, seconds: now / 1e9 };
}

it.each<[string, Partial<Followers>, number]>([
  ['in the simulator', {}, 600],
  ['in real time', { hasVirtualTime: false }, 120],
  ['while it is cheap', { systemCalls: () => 0 }, 86_400],
])('waits for a frozen follower as for a replica: %s', async (_, more, seconds) => {
  expect(await waitFor(frozen, more)).toEqual({
    lagging: [{ node: 'n2', index: 50, owed: 100, waitedMs: 1000 * seconds }],
    unchecked: [],
    seconds: 12 + seconds,
  });
});

it.each<[string, Parameters<typeof waitFor>]>([
  ['keeps up', [(seconds) => leaderAt(seconds) - 5]],
  ['is a witness', [() => 0]],
  ['was far behind before the faults', [(seconds) => Math.min(seconds, 9)]],
  ['only copies the log when it starts', [(seconds) => (seconds < 7 ? 0 : 70)]],
  ['has been removed', [frozen, { isGone: () => true }]],
  ['may count entries of its own', [frozen, {}, 'peer']],
])('does not wait for a node that %s', async (_, given) => {
  expect(await waitFor(...given)).toEqual({ lagging: [], unchecked: [], seconds: 12 });
});

it.each<[string, (seconds: number) => number | undefined]>([
  ['is repaired after nine minutes', (seconds) => (seconds < 540 ? frozen(seconds) : 120)],
  ['advances slowly for an hour', (seconds) => frozen(seconds) + Math.floor(seconds / 72)],
])('does not report a node that %s', async (_, followerAt) => {
  expect((await waitFor(followerAt)).lagging).toEqual([]);
});

it('gives a node whose leader is in a loop one final timeout', async () => {
  const { lagging, seconds } = await waitFor(frozen, { retryLoopOf: () => ({ snapshots: 100 }) });
  expect(lagging).toMatchObject([{ node: 'n2', snapshots: 100 }]);
  expect(seconds).toBeGreaterThanOrEqual(42);
  expect(seconds).toBeLessThan(50);
});

it.each([
  ['before the heal', 8, 42],
  ['during the wait', 20, 612],
])('leaves a node unchecked whose status loses its index %s', async (_, until, end) => {
  const { seconds, ...atEnd } = await waitFor((time) => (time < until ? frozen(time) : undefined));
  expect(atEnd).toEqual({ lagging: [], unchecked: [{ node: 'n2', source: 'status' }] });
  expect(Math.floor(seconds)).toBe(end);
});

it('waits for a status to show its index again', async () => {
  const atEnd = await waitFor((seconds) => (seconds < 8 || seconds > 20 ? leaderAt(seconds) : undefined));
  expect(atEnd).toMatchObject({ lagging: [], unchecked: [] });
});

it('expects no index of a former leader if only leaders show one', async () => {
  const logs = [[{ node: 'n2', time: 1e9, index: 10, isCommitted: true, isLeading: true }]];
  const atEnd = await waitFor(frozen, { positions: () => ({ source: 'status', logs }) });
  expect(atEnd).toEqual({ lagging: [], unchecked: [], seconds: 12 });
});

/** Positions as messages show them, for `length` seconds. n2 acknowledges entries for the first `acknowledging` of them. */
function recorded(length: number, acknowledging: number, cutOffReason?: string): Partial<Followers> {
  const log = Array.from({ length }, (_, seconds) => {
    const leader = {
      node: 'n1',
      time: seconds * 1e9,
      index: leaderAt(seconds),
      isCommitted: true,
      isLeading: true,
    };
    return seconds < acknowledging
      ? [leader, { ...leader, node: 'n2', isCommitted: false, isLeading: false }]
      : [leader];
  }).flat();
  return {
    positions: () => ({
      source: 'messages',
      logs: [log],
      cutOffReason,
      isCutOffByLoop: cutOffReason === overflow.reason,
    }),
  };
}

it.each([9, 13])('keeps a node that was behind when the tap overflowed after %i s', async (length) => {
  expect(await waitFor(frozen, recorded(length, 6, overflow.reason))).toMatchObject({
    lagging: [{ node: 'n2', index: 50, unseen: overflow.reason }],
    seconds: 12,
  });
  expect((await waitFor(frozen, recorded(length, length, overflow.reason))).lagging).toEqual([]);
});

it.each([
  ['never', -Infinity, 42],
  ['early in the wait', 20, 612],
  ['late in the wait', 512, 1012],
])('stops waiting for a silent node that was sent its backlog %s', async (_, signAt, seconds) => {
  const more = { ...recorded(13, 6), systemCalls: () => 0, lastSignOf: () => signAt * 1e9 };
  expect(await waitFor(frozen, more)).toEqual({
    lagging: [],
    unchecked: [{ node: 'n2', source: 'messages' }],
    seconds,
  });
});

it.each([
  [20, 50],
  [112, 212],
])('soon stops waiting for a silent node that is sent bulk data until %i s', async (until, seconds) => {
  const bulkDataTo = () => ({ bytes: 1e6, lastSentAt: until * 1e9 });
  const atEnd = await waitFor(frozen, { ...recorded(13, 6), systemCalls: () => 0, bulkDataTo });
  expect(atEnd).toEqual({ lagging: [], unchecked: [{ node: 'n2', source: 'messages' }], seconds });
});

it('gives a node that is sent gigabytes the full wait, and no more', async () => {
  const bulkDataTo = () => ({ bytes: 3e9, lastSentAt: 600e9 });
  const { lagging } = await waitFor(frozen, { systemCalls: () => 0, bulkDataTo });
  expect(lagging).toMatchObject([{ node: 'n2', waitedMs: 600_000, sentBytes: 3e9 }]);
});

it('neither passes nor convicts a silent node that is sent its backlog to the end', async () => {
  expect(await waitFor(frozen, { ...recorded(13, 6), lastSignOf: () => 600e9 })).toMatchObject({
    lagging: [{ node: 'n2', unseen: 'it no longer showed its position' }],
    unchecked: [],
  });
});

it.each([
  ['before the heal', 9, 9, ['n1', 'n2']],
  ['before a node has had time to catch up', 13, 6, ['n2']],
  ['after all have caught up', 13, 13, []],
])(
  'names the unchecked nodes if ordinary traffic fills the recording %s',
  async (_, length, acknowledging, nodes) => {
    const more = { ...recorded(length, acknowledging, reachedLimit), lastSignOf: () => (length - 1) * 1e9 };
    expect(await waitFor(frozen, more)).toEqual({
      lagging: [],
      unchecked: nodes.map((node) => ({ node, source: 'messages', cutOffReason: reachedLimit })),
      seconds: 12,
    });
  },
);

it('does not forget a former leader that has never acknowledged an entry', async () => {
  const [log = []] = recorded(13, 13).positions?.().logs ?? [];
  const logs = [log.map((each) => (each.isLeading && each.time < 6e9 ? { ...each, node: 'n3' } : each))];
  const { unchecked } = await waitFor(frozen, { positions: () => ({ source: 'messages', logs }) });
  expect(unchecked).toEqual([{ node: 'n3', source: 'messages' }]);
});

it.each([
  [6, ['n2']],
  [13, []],
])('uses the messages of a node whose status has lost its index (%i s)', async (seconds, nodes) => {
  const logs = [[{ node: 'n2', time: 1e9, index: 10, isCommitted: true, isLeading: false }]];
  const fallback = recorded(13, seconds).positions as Followers['positions'];
  const { lagging } = await waitFor(frozen, {
    positions: () => ({ source: 'status', logs, fallback }),
    lastSignOf: () => 600e9,
  });
  expect(lagging.map(({ node }) => node)).toEqual(nodes);
});

const exchange = (request: RaftMessage, success: boolean): RaftEvent[] => [
  { kind: 'send', time: 1, node: 'n1', peer: 'n2', message: request },
  { kind: 'receive', time: 1, node: 'n2', peer: 'n1', message: request },
  { kind: 'send', time: 1, node: 'n2', peer: 'n1', message: { type: 'append-reply', term: 1, success } },
];
const append = (index: number, success: boolean) =>
  exchange(
    { type: 'append', term: 1, prev: { index, term: 1 }, entries: [{ term: 1 }], commit: index },
    success,
  );
const snapshot = exchange({ type: 'snapshot', term: 1, last: { index: 20, term: 1 } }, true);
const heartbeat = exchange({ type: 'append', term: 1, entries: [] }, true);

it('reads positions from what a follower acknowledges, and from what a leader commits', () => {
  const [log = []] = positionsInMessages([
    ...append(5, true),
    ...append(30, false),
    ...heartbeat,
    ...snapshot,
  ]);
  expect(log.map(({ node, index }) => `${node} ${index}`)).toEqual([
    'n1 5',
    'n2 6',
    'n1 30',
    'n2 6',
    'n2 20',
  ]);
});

const campaign = (index: number) => exchange({ type: 'vote', term: 2, last: { index, term: 1 } }, false);

it.each([
  ['entries that it owes', append(9, true), 'n2', 1],
  ['a snapshot', snapshot, 'n2', 1],
  ['its campaign with a short log', campaign(9), 'n1', 1],
  ['its campaign with a full log', campaign(10), 'n1', -Infinity],
  ['later entries', append(10, true), 'n2', -Infinity],
  ['a heartbeat', heartbeat, 'n2', -Infinity],
  ['messages about others', [...snapshot, ...campaign(9)], 'n3', -Infinity],
])('tells whether a node lags from %s', (_, events, node, time) => {
  expect(lastSignOfLag(events, { node, owed: 10 })).toBe(time);
});

const rounds = (everyMs: number, eventsOf: (round: number) => RaftEvent[], length = 120): RaftEvent[] =>
  Array.from({ length }, (_, round) =>
    eventsOf(round).map((event) => ({ ...event, time: round * everyMs * 1e6 })),
  ).flat();
const refusal = append(30, false);
const finalTimeoutMs = 30_000;
const snapshotWith = (hash: string, { bytes = 5e6, ...more }: { bytes?: number; id?: string } = {}) =>
  exchange(
    { type: 'snapshot', term: 1, last: { index: 20, term: 1 }, content: { hash, bytes }, ...more },
    true,
  );
const [resent, small] = [snapshotWith('a'), snapshotWith('a', { bytes: 1_000 })];

it.each([
  ['a large snapshot', rounds(500, () => resent), { snapshots: 120 }],
  ['a snapshot after each refusal', rounds(500, () => [...small, ...refusal]), { snapshots: 120 }],
  ['each chunk of a snapshot', rounds(500, (i) => snapshotWith(`${i % 2}`), 200), { snapshots: 100 }],
  ['a refused append', rounds(1, () => refusal, 10_000), { refusals: 10_000 }],
])('finds a loop that repeats %s', (_, events, loop) => {
  expect(findRetryLoop(events, 'n2', 0, finalTimeoutMs)).toEqual(loop);
  expect(findRetryLoop(events, 'n1', 0, finalTimeoutMs)).toBeUndefined();
  expect(findRetryLoop(events, 'n2', 60e9, finalTimeoutMs)).toBeUndefined();
});

it.each([
  ['a few attempts', rounds(500, () => resent, 99)],
  ['small copies for a node that refuses nothing', rounds(50, () => [...small, ...heartbeat], 1_000)],
  ['chunks between refused heartbeats', rounds(50, (i) => [...snapshotWith(`${i}`), ...refusal])],
  ['chunks that cannot be told apart', rounds(50, () => [...snapshot, ...refusal])],
  ['equal chunks of one streaming call', rounds(50, () => snapshotWith('a', { id: '4.0' }))],
  ['copies for a node that is too busy to answer', rounds(50, () => resent.slice(0, 2))],
  ['a search through a long log', rounds(1, (i) => append(20_000 - i, false), 10_000)],
  ['a loop that has ended', rounds(1, (i) => (i < 10_000 ? refusal : heartbeat), 10_010)],
])('finds no loop in %s', (_, events) => {
  expect(findRetryLoop(events, 'n2', 0, finalTimeoutMs)).toBeUndefined();
});

it.each<[string, string, (round: number) => number, boolean]>([
  ['an overflow', overflow.reason, (round) => 1_000 * round, true],
  ['a backlog that is resent', reachedLimit, () => 5, true],
  ['a long run', reachedLimit, (round) => 1_000 * round, false],
  ['a backlog that arrived in the end', reachedLimit, (round) => (round < 900 ? 5 : 1_000 * round), false],
])('tells whether a loop has ended the recording: %s', (_, cutOffReason, indexAt, expected) => {
  const entries = Array.from({ length: 1_000 }, () => ({ term: 1 }));
  const events = Array.from({ length: 1_000 }, (_each, round) => [
    ...exchange({ type: 'append', term: 1, prev: { index: indexAt(round), term: 1 }, entries }, true),
    ...heartbeat,
  ]).flat();
  expect(isCutOffByLoop({ source: 'network', events, cutOffReason })).toBe(expected);
});
