// After a long cut TCP waits about as long as the cut took before it tries again. The cluster must recover sooner.

import { expect, test } from 'vitest';
import { VirtualCluster } from '../simulator/virtual-cluster.ts';
import { calmProfile } from '../simulator/world/profile.ts';

const nodes = ['n1', 'n2', 'n3'];
/** The values of Linux. */
const network = { ...calmProfile.network, maxRetransmitUs: 120_000_000, silenceUs: 900_000_000 };

const both = nodes.flatMap((from) => nodes.filter((to) => to !== from).map((to) => ({ from, to })));
/** Each node hears one of the others and is heard by the other one. */
const ring = nodes.map((from, i) => ({ from, to: nodes[(i + 1) % nodes.length] ?? '' }));

test.each([
  ['from each other', both],
  ['each in one direction', ring],
])('a cluster has a leader soon after its nodes were cut off for a minute %s', async (_, links) => {
  for (let seed = 1; seed <= 2; seed++) {
    const cluster = new VirtualCluster({ seed, nodes, profile: { ...calmProfile, network } });
    const { world } = cluster;
    cluster.start(...nodes);
    await cluster.elected();
    for (const link of links) world.network.setRule(link, { kind: 'drop' });
    await cluster.pass(60_000);
    expect(cluster.leader, `seed ${seed}`).toBeUndefined();
    world.network.heal();
    await cluster.pass(3_000);
    expect(cluster.leader, `seed ${seed}`).toBeDefined();
  }
});
