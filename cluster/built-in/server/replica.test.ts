import { expect, test } from 'vitest';
import type { Entry, Membership, Message, Snapshot } from '../raft/messages.ts';
import { Raft } from '../raft/raft.ts';
import { paperRules } from '../raft/rules.ts';
import { realHost } from './real-host/real-host.ts';
import { Replica } from './replica.ts';
import { correctServerRules } from './server-rules.ts';

test('a new member takes no snapshot until its log has a membership', async () => {
  const saved: Snapshot[] = [];
  const failures: unknown[] = [];
  // The cluster started with n1, n2 and n3. Then n2 was removed, and is added again.
  const initial: Membership = { voters: ['n1', 'n3'], learners: ['n2'], addresses: {} };
  const raft = new Raft({
    id: 'n2',
    membership: initial,
    heartbeatMs: 50,
    electionMs: 300,
    random: () => 0.5,
    rules: paperRules,
    now: realHost.clock.now(),
    hardState: { term: 0, votedFor: null },
    entries: [],
  });
  const storage = {
    persist: async () => {},
    saveSnapshot: async (snapshot: Snapshot) => void saved.push(snapshot),
    close: async () => {},
  };
  const host = { ...realHost, log() {} };
  const replica = new Replica(
    { host, raft, storage, serverRules: correctServerRules, snapshotEvery: 3, membership: initial },
    {
      send() {},
      answer() {},
      forgotten() {},
      stepped() {},
      failed: (error) => failures.push(error),
    },
  );
  const append = async (prevIndex: number, entries: readonly Entry[]): Promise<void> => {
    const commit = prevIndex + entries.length;
    const message: Message = {
      kind: 'append',
      term: 1,
      prevIndex,
      prevTerm: Math.min(prevIndex, 1),
      entries,
      commit,
      round: commit,
    };
    replica.submit({ kind: 'receive', from: 'n1', message });
    await expect.poll(() => replica.applied).toBe(commit);
  };
  await append(
    0,
    [1, 2, 3, 4].map((index) => ({ index, term: 1, data: '' })),
  );
  expect(await replica.takeSnapshot()).toBe(0);
  await append(4, [{ index: 5, term: 1, data: '', membership: { ...initial, joins: { n2: 5 } } }]);
  expect(await replica.takeSnapshot()).toBe(5);
  expect(saved.map(({ index, membership }) => [index, membership.joins])).toEqual([[5, { n2: 5 }]]);
  await replica.stop();
  expect(failures).toEqual([]);
});
