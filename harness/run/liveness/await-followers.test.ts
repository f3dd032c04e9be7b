import { expect, it } from 'vitest';
import { History } from '../../../checkers/history/history.ts';
import type { RaftEvent, RaftMessage } from '../../../checkers/raft/events.ts';
import type { StatusSample } from '../status/status-file.ts';
import { Timeline } from '../verdict/timeline.ts';
import { awaitFollowers, type Followers } from './await-followers.ts';
import { futileSnapshots, positionsInMessages, positionsInStatus, refusedAppends } from './positions.ts';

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

/** Returns the nodes that lag, and the second at which the wait ended. */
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
  const lagging = await awaitFollowers(
    {
      timeline,
      clock: timer,
      timer,
      finalTimeoutMs: 30_000,
      hasVirtualTime: true,
      positions: () => positionsInStatus(samples),
      refresh,
      futileSnapshots: () => 0,
      refusals: () => 0,
      isGone: () => false,
      ...more,
    },
    new AbortController().signal,
  );
  return { lagging, seconds: now / 1e9 };
}

it.each<[string, Partial<Followers>, number]>([
  ['in the simulator', {}, 600],
  ['in real time', { hasVirtualTime: false }, 120],
  ['while it is cheap', { systemCalls: () => 0 }, 86_400],
])('waits for a frozen follower as for a replica: %s', async (_, more, seconds) => {
  expect(await waitFor(frozen, more)).toEqual({
    lagging: [{ node: 'n2', index: 50, owed: 100, waitedMs: 1000 * seconds }],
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
  expect(await waitFor(...given)).toEqual({ lagging: [], seconds: 12 });
});

it.each<[string, (seconds: number) => number | undefined]>([
  ['is repaired after nine minutes', (seconds) => (seconds < 540 ? frozen(seconds) : 120)],
  ['advances slowly for an hour', (seconds) => frozen(seconds) + Math.floor(seconds / 72)],
  ['no longer shows its position', (seconds) => (seconds < 20 ? frozen(seconds) : undefined)],
])('does not report a node that %s', async (_, followerAt) => {
  expect((await waitFor(followerAt)).lagging).toEqual([]);
});

it('ends the wait early for a node that snapshots do not help', async () => {
  const { lagging, seconds } = await waitFor(frozen, { futileSnapshots: () => 20 });
  expect(lagging).toMatchObject([{ node: 'n2', snapshots: 20 }]);
  expect(seconds).toBeGreaterThanOrEqual(42);
  expect(seconds).toBeLessThan(60);
});

it('ends the wait early for a node that refuses appends in a tight loop, but not at the pace of heartbeats', async () => {
  const looping = await waitFor(frozen, { refusals: () => 50_000 });
  expect(looping.lagging).toMatchObject([{ node: 'n2', refusals: 50_000 }]);
  expect(looping.seconds).toBeLessThan(60);
  expect((await waitFor(frozen, { refusals: () => 3_000 })).seconds).toBe(612);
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

it('counts a snapshot as futile only if a refusal follows it', () => {
  const refusal = append(30, false);
  const events = [...snapshot, ...snapshot, ...refusal, ...refusal, ...snapshot, ...refusal, ...snapshot];
  expect([futileSnapshots(events, 'n2', 0), futileSnapshots(events, 'n2', 2)]).toEqual([2, 0]);
  expect([refusedAppends(events, 'n2', 0), refusedAppends(events, 'n1', 0)]).toEqual([3, 0]);
});
