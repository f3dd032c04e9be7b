import { expect, it, vi } from 'vitest';
import { History } from '../../../checkers/history/history.ts';
import { type RaftEvent, type RaftMessage, reachedLimit } from '../../../checkers/raft/events.ts';
import type { StatusSample } from '../../facts/status-lines.ts';
import { Timeline } from '../../verdict/record/timeline.ts';
import { awaitFollowers, type Followers } from './await-followers.ts';
import { positionsInMessages, positionsInStatus, type SeenPositions } from './positions.ts';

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

/** Returns the nodes that lag or are unseen, and the second at which the wait ended. */
async function waitFor(
  followerAt: (seconds: number) => number | undefined,
  { callsPerSecond, ...more }: Partial<Followers> & { callsPerSecond?: number } = {},
  [role, followerRole] = ['leader', 'follower'],
) {
  let now = 0;
  const samples: StatusSample[] = [];
  const refresh = async (): Promise<void> => {
    const [stamp, appliedIndex] = [{ time: now, generation: 1, incarnation: 1 }, followerAt(now / 1e9)];
    samples.push({ ...stamp, node: 'n1', role, appliedIndex: leaderAt(now / 1e9) });
    if (appliedIndex !== undefined) samples.push({ ...stamp, node: 'n2', role: followerRole, appliedIndex });
  };
  for (; now < 12e9; now += 1e9) await refresh();
  const timer = { now: () => now, sleep: async (ms: number) => void (now += ms * 1e6) };
  const atEnd = await awaitFollowers(
    {
      timeline,
      clock: timer,
      timer,
      finalTimeoutMs: 30_000,
      positions: () => ({ source: 'status', logs: positionsInStatus(samples) }),
      refresh,
      write: async () => {},
      isAwaited: () => true,
      ...(callsPerSecond !== undefined && { systemCalls: () => (callsPerSecond * now) / 1e9 }),
      ...more,
    },
    new AbortController().signal,
  );
  return { ...atEnd, seconds: now / 1e9 };
}

it.each([
  ['in real time', {}, 120, 120],
  ['in an idle simulation', { callsPerSecond: 0 }, 86_400, 86_400],
  ['until it has cost 600,000 system calls', { callsPerSecond: 100 }, 6_000, 6_600],
  ['in a busy simulation', { callsPerSecond: 4_000 }, 600, 600],
  ['in a loop with its leader', { callsPerSecond: 1e6 }, 30, 30],
])('waits for a frozen follower %s', async (_, more, minSeconds, maxSeconds) => {
  const { lagging, unseen } = await waitFor(frozen, more);
  expect({ lagging, unseen }).toMatchObject({ lagging: [{ node: 'n2', index: 50, owed: 100 }], unseen: [] });
  expect(lagging[0]?.waitedMs).toBeGreaterThanOrEqual(1000 * minSeconds);
  expect(lagging[0]?.waitedMs).toBeLessThanOrEqual(1000 * maxSeconds);
});

it.each<[string, Parameters<typeof waitFor>]>([
  ['keeps up', [(seconds) => leaderAt(seconds) - 5]],
  ['is a witness', [() => 0, {}, ['leader', 'WITNESS']]],
  ['has been removed', [frozen, { isAwaited: () => false }]],
  ['may count entries of its own', [frozen, {}, ['peer', 'peer']]],
])('does not wait for a node that %s', async (_, given) => {
  expect(await waitFor(...given)).toEqual({ lagging: [], unseen: [], seconds: 12 });
});

it.each<[string, (seconds: number) => number]>([
  ['has never copied anything', () => 0],
  ['stopped in the warm-up', (seconds) => leaderAt(Math.min(seconds, 1))],
  ['only copies the log when it starts', (seconds) => (seconds < 7 ? 0 : 70)],
])('reports a node that %s', async (_, followerAt) => {
  expect((await waitFor(followerAt)).lagging).toMatchObject([{ node: 'n2', owed: 100 }]);
});

it.each<[string, (seconds: number) => number | undefined]>([
  ['is repaired after nine minutes', (seconds) => (seconds < 540 ? frozen(seconds) : 120)],
  ['advances slowly for an hour', (seconds) => frozen(seconds) + Math.floor(seconds / 72)],
])('does not report a node that %s', async (_, followerAt) => {
  expect((await waitFor(followerAt, { callsPerSecond: 1_000 })).lagging).toEqual([]);
});

it.each([
  ['before the heal', 8],
  ['in the first half of the wait', 60],
])('leaves a node unseen whose status loses its index %s', async (_, until) => {
  const atEnd = await waitFor((time) => (time < until ? frozen(time) : undefined));
  expect(atEnd).toEqual({ lagging: [], unseen: [{ node: 'n2', source: 'status' }], seconds: 132 });
});

it('waits for a status to show its index again', async () => {
  const atEnd = await waitFor((seconds) => (seconds < 8 || seconds > 20 ? leaderAt(seconds) : undefined));
  expect(atEnd).toMatchObject({ lagging: [], unseen: [] });
});

it('expects no index of a former leader if only leaders show one', async () => {
  const logs = [[{ node: 'n2', time: 1e9, index: 10, isCommitted: true, isLeading: true }]];
  const atEnd = await waitFor(frozen, { positions: () => ({ source: 'status', logs }) });
  expect(atEnd).toEqual({ lagging: [], unseen: [], seconds: 12 });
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
    }),
  };
}

it('neither passes nor convicts a node that no longer acknowledges anything', async () => {
  const atEnd = await waitFor(frozen, recorded(13, 6));
  expect(atEnd).toMatchObject({ lagging: [], unseen: [{ node: 'n2', source: 'messages' }] });
});

it('makes one more write, which a follower with an unseen snapshot acknowledges', async () => {
  const write = vi.fn(async () => {});
  const atEnd = await waitFor(frozen, {
    write,
    positions: () => recorded(13, write.mock.calls.length === 0 ? 6 : 13).positions?.() as SeenPositions,
  });
  expect(atEnd).toMatchObject({ lagging: [], unseen: [] });
  expect(write).toHaveBeenCalledOnce();
});

it('makes no write for a follower that shows its index, since that might repair it', async () => {
  const write = vi.fn(async () => {});
  const { lagging } = await waitFor(frozen, { write });
  expect([lagging.length, write.mock.calls.length]).toEqual([1, 0]);
});

it.each([
  ['before the heal', 9, 9, ['n1', 'n2']],
  ['before a node has had time to catch up', 13, 6, ['n2']],
  ['after all have caught up', 13, 13, []],
])('names the unseen nodes if the recording is full %s', async (_, length, acknowledging, nodes) => {
  const more = recorded(length, acknowledging, reachedLimit);
  expect(await waitFor(frozen, more)).toEqual({
    lagging: [],
    unseen: nodes.map((node) => ({ node, source: 'messages', cutOffReason: reachedLimit })),
    seconds: 12,
  });
});

it('does not forget a former leader that has never acknowledged an entry', async () => {
  const [log = []] = recorded(13, 13).positions?.().logs ?? [];
  const logs = [log.map((each) => (each.isLeading && each.time < 6e9 ? { ...each, node: 'n3' } : each))];
  const { unseen } = await waitFor(frozen, { positions: () => ({ source: 'messages', logs }) });
  expect(unseen).toEqual([{ node: 'n3', source: 'messages' }]);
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
