// Messages of a removed node do not count for the empty node that is added under its name, however late they arrive.
// Regression tests for two findings of the fuzzer: a member that never caught up (§5.3: a leader commits what a majority
// has stored), and one that was refused for good.

import { expect, test } from 'vitest';
import { membershipEntryOf } from '../server/peers/known-peers.ts';
import { AdministeredCluster } from './administered-cluster.fixture.ts';

/** Delays the acknowledgements of the removed node until the new one is being added. */
const lateUs = 100_000;
/** Delays the other follower's acknowledgements, so that the addition is not committed yet. */
const slowUs = 150_000;

const isAcknowledgement = (payload: unknown): boolean =>
  (payload as { readonly message?: { readonly kind?: unknown } }).message?.kind === 'appended';

test('an acknowledgement of the removed node does not count for the new one', async () => {
  const cluster = await AdministeredCluster.started();
  const { world } = cluster;
  const leader = cluster.leader ?? '';
  const [removed = ''] = cluster.names.filter((node) => node !== leader);
  const replica = world.machine(leader).watched?.replica;
  if (replica === undefined) throw new Error('a leader has its data');
  const isBeingAdded = (): boolean =>
    replica.raft.membership.learners.includes(removed) &&
    membershipEntryOf(removed, replica.membership).join !==
      membershipEntryOf(removed, replica.raft.membership).join;
  let late = 0;
  let isSlow = false;
  world.network.adversary = ({ from, to }, frame) => {
    if (to !== leader || !isAcknowledgement(frame.payload())) return 'pass';
    if (from === removed) return { delayUs: lateUs };
    return isSlow ? { delayUs: slowUs } : 'pass';
  };
  world.network.observe(({ from, to }, frame, phase) => {
    if (from !== removed || to !== leader || phase !== 'delivered') return;
    if (isAcknowledgement(frame.payload()) && isBeingAdded()) late += 1;
  });

  for (let i = 0; i < 5; i += 1) await cluster.askUntilOk(leader, 'PUT', '/registers/k', i);
  await cluster.change(leader, { remove: removed });
  world.machine(removed).powerOff();
  world.machine(removed).wipe();
  isSlow = true;
  await cluster.change(leader, { add: removed });
  await cluster.pass(2 * (lateUs / 1000));
  expect(late).toBeGreaterThan(0);
  expect(cluster.leader).toBe(leader);
  expect(replica.status().followers?.[removed]?.match).toBe(0);
  const { status } = await cluster.ask(leader, 'POST', '/membership', { promote: removed });
  expect(status).not.toBe(200);
});

test('a late hello of the removed node is not taken for the new one', async () => {
  const cluster = await AdministeredCluster.started();
  const { world } = cluster;
  const leader = cluster.leader ?? '';
  const [removed = '', other = ''] = cluster.names.filter((node) => node !== leader);
  await cluster.change(leader, { remove: removed });
  const isHello = (payload: unknown): boolean => (payload as { readonly kind?: unknown }).kind === 'hello';
  world.network.adversary = ({ from, to }, frame) =>
    from === removed && to === other && isHello(frame.payload()) ? { delayUs: 1_000_000 } : 'pass';
  world.machine(removed).kill();
  cluster.start(removed);
  await cluster.pass(200);
  world.machine(removed).powerOff();
  world.machine(removed).wipe();
  let late = 0;
  world.network.observe(({ from, to }, frame, phase) => {
    if (from === removed && to === other && phase === 'delivered' && isHello(frame.payload())) late += 1;
  });
  await cluster.change(leader, { add: removed });
  await cluster.pass(1_000);
  expect(late).toBeGreaterThan(0);
  world.network.adversary = undefined;
  cluster.start(removed);
  await cluster.pass(5_000);
  expect(cluster.exits).toEqual([]);
  await cluster.change(leader, { promote: removed });
});
