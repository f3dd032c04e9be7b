import { expect, it } from 'vitest';
import { rising, risingOnOneNode, type Store, scoreOf, steady, withConflicts } from './draw-run.ts';

const onLeader = (leader: number) => (node: number) => (node === leader ? 0.3 : 0.01);

it.each<[string, Store]>([
  ['fails 2% of its calls', steady(0.02)],
  ['refuses half of its writes', withConflicts(steady(0.5))],
  [
    'has its conflicts on the leader, which has changed',
    withConflicts({ before: onLeader(0), after: onLeader(1) }),
  ],
  ['recovers just in time', { before: () => 0.01, after: (_, isOverdue) => (isOverdue ? 0.01 : 0.6) }],
])('a store that %s is valid', (_, store) => {
  expect(scoreOf(store, 30, 1).valid).toBe(30);
});

it.each<[string, Store]>([
  ['in conflicts to nearly every write', withConflicts(rising(0.25, 0.95))],
  ['from none to one call in eight', rising(0, 1 / 8)],
  ['from no conflict to one in four writes', { ...withConflicts(rising(0, 1 / 4)), warmUpCalls: 15 }],
  ['to a third, before any fault', steady(1 / 3)],
  ['to all calls of one node', risingOnOneNode(0.03, 1)],
])('a rise %s is found in 19 of 20 runs', (_, store) => {
  expect(scoreOf(store, 60, 1).invalid).toBeGreaterThanOrEqual(57);
});

it.each([
  [0.1, 60],
  [0.25, 30],
  [0.4, 15],
])(
  'steady conflicts at a share of %d, after %d calls, pass within two laps in 19 of 20 runs',
  (share, warmUpCalls) => {
    const store = { ...withConflicts(steady(share)), warmUpCalls };
    expect(scoreOf(store, 400, 1).prompt).toBeGreaterThanOrEqual(380);
  },
);

it('a store without errors gets one lap', () => {
  expect(scoreOf(steady(0), 20, 1).calls).toBeLessThanOrEqual(20 * 60);
});
