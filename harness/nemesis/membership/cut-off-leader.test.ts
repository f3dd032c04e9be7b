import { expect, it } from 'vitest';
import { Stream } from '../../core/random.ts';
import type { Membership } from '../../core/system.ts';
import { makeFault } from '../registry.ts';
import { FakeCluster, never } from '../testdata/fake-cluster.ts';

/** Follows Raft's rule: a requested removal may commit at any time, until a later change has been committed. */
function raftCluster(size: number, seed: number) {
  const cluster = new FakeCluster(size);
  const random = Stream.of(seed).source();
  const log = {
    voters: cluster.nodes.map(({ name }) => name),
    pending: [] as string[],
    asked: [] as object[],
    wiped: [] as string[],
  };
  const without = (name?: string) => log.voters.filter((voter) => voter !== name);
  const mayCommit = () => {
    if (log.pending.length > 0 && random.next() < 0.2) log.voters = without(log.pending.shift());
  };
  const commit = (change: () => string[]) => {
    mayCommit();
    log.pending = [];
    log.voters = change();
  };
  for (const node of cluster.nodes)
    node.wipe = async () => {
      expect([...log.voters, ...log.pending]).not.toContain(node.name);
      log.wiped.push(node.name);
    };
  cluster.claims = [[{ node: 'n1', term: 1 }], [{ node: 'n2', term: 2 }]];
  const context = cluster.context({ stream: Stream.of(seed) });
  const administration: Membership = {
    async voters() {
      mayCommit();
      return log.voters;
    },
    async requestRemoval({ name }, leader) {
      log.asked.push({ leader: leader.name, isCutOff: context.linkRules.all().length > 0 });
      log.pending.push(name);
      throw new Error('no quorum');
    },
    remove: async ({ name }) => commit(() => without(name)),
    async join(node) {
      await node.start({ argv: [] });
      commit(() => [...log.voters, node.name]);
    },
  };
  const own = { ...context, system: { ...context.system, administration } };
  return { cluster, log, context: own, nemesis: makeFault('membership', own).nemesis };
}

it.each([3, 5])(
  'asks the isolated leader of %i nodes to remove all others, and wipes no member',
  async (size) => {
    const wipes = new Set();
    for (let seed = 1; seed <= 25; seed++) {
      const { cluster, log, context, nemesis } = raftCluster(size, seed);
      expect(await nemesis.invoke({ f: 'shrink-cut-off', value: 'all' }, never)).toMatchObject({
        status: 'applied',
        evidence: { isolated: 'n1', successor: 'n2' },
      });
      expect(log.asked).toEqual(Array.from({ length: size - 1 }, () => ({ leader: 'n1', isCutOff: true })));
      expect(context.linkRules.all()).toEqual([]);
      await nemesis.invoke({ f: 'grow' }, never);
      expect((await nemesis.restore()).status).not.toBe('failed');
      expect(log.voters.toSorted()).toEqual(cluster.nodes.map(({ name }) => name));
      wipes.add(log.wiped.length);
    }
    // Nodes whose removal never took effect keep their data.
    expect(wipes).toContain(1);
    expect(wipes).toContain(2);
  },
);

it('compares the members after most cut-offs, and leaves the others to the faults that are due', async () => {
  let compared = 0;
  for (let seed = 1; seed <= 40; seed++) {
    const { log, context, nemesis } = raftCluster(3, seed);
    // Nobody answers the comparison before the cut-off.
    context.system.administration.membersSeenBy = async () =>
      log.asked.length > 0 ? log.voters : Promise.reject(new Error('not yet'));
    const { evidence } = await nemesis.invoke({ f: 'shrink-cut-off', value: 'all' }, never);
    if (evidence['membersAgree'] === true) compared++;
  }
  expect(compared).toBeGreaterThan(20);
  expect(compared).toBeLessThan(40);
});

it('waits for a calm cluster', async () => {
  const { log, context, nemesis } = raftCluster(3, 1);
  await makeFault('kill', context).nemesis.invoke({ f: 'kill', value: ['n3'] }, never);
  expect(await nemesis.invoke({ f: 'shrink-cut-off', value: 'all' }, never)).toMatchObject({
    status: 'skipped',
    evidence: { awaitsCalm: true },
  });
  expect(log.asked).toEqual([]);
});

it('keeps other faults away from a node while it is replaced', async () => {
  const { context, nemesis } = raftCluster(3, 1);
  const kill = () => makeFault('kill', context).nemesis.invoke({ f: 'kill', value: ['n2'] }, never);
  const { administration } = context.system;
  const join = administration.join.bind(administration);
  let during: unknown;
  administration.join = async (...args) => {
    await join(...args);
    during = await kill();
  };
  await nemesis.invoke({ f: 'shrink', value: ['n2'] }, never);
  await nemesis.invoke({ f: 'begin-grow' }, never);
  expect(await nemesis.invoke({ f: 'grow' }, never)).toMatchObject({ evidence: { rejoined: ['n2'] } });
  expect(during).toMatchObject({ status: 'skipped', reason: 'n2: another fault is restarting it' });
  expect(await kill()).toMatchObject({ status: 'applied' });
});

it('starts the nodes that `leave` has stopped, since the cluster still needs them', async () => {
  const { cluster, log, nemesis } = raftCluster(3, 1);
  await nemesis.invoke({ f: 'shrink-cut-off', value: 'all' }, never);
  for (const name of ['n2', 'n3']) cluster.node(name).program = 'dead';
  await nemesis.invoke({ f: 'begin-grow' }, never);
  expect(await nemesis.invoke({ f: 'grow' }, never)).toMatchObject({ status: 'applied' });
  expect(cluster.nodes.map(({ program }) => program)).toEqual(['running', 'running', 'running']);
  expect(log.voters).toHaveLength(3);
});

it('repeats an abandoned join beside other faults, although its node is dead', async () => {
  const { context, nemesis } = raftCluster(3, 1);
  const { administration } = context.system;
  const join = administration.join.bind(administration);
  const grow = async () => {
    await nemesis.invoke({ f: 'begin-grow' }, never);
    return (await nemesis.invoke({ f: 'grow' }, never)).status;
  };
  await nemesis.invoke({ f: 'shrink', value: ['n2'] }, never);
  Object.assign(administration, { joinTimeoutMs: 5_000, join: () => Promise.reject(new Error('no leader')) });
  expect(await grow()).toBe('skipped');
  administration.join = join;
  expect(await grow()).toBe('applied');
});

it.each(['the leader cannot be identified', 'its links are not in use'])(
  'removes one node as usual if %s',
  async (obstacle) => {
    const { cluster, log, context, nemesis } = raftCluster(3, 1);
    if (obstacle.includes('links')) cluster.net.unused = 'they were not using the links between them';
    else Object.assign(context.system, { leaders: undefined });
    expect(await nemesis.invoke({ f: 'shrink-cut-off', value: 'all' }, never)).toMatchObject({
      status: 'applied',
    });
    expect(log.voters).toHaveLength(2);
    expect([...log.asked, ...cluster.net.rules]).toEqual([]);
  },
);

it('lets a grow that has timed out finish its step before the next one begins', async () => {
  const { cluster, context, nemesis } = raftCluster(3, 1);
  const { administration } = context.system;
  const join = administration.join.bind(administration);
  const steps: string[] = [];
  administration.join = async (...args) => {
    const isFirst = steps.push('begin') === 1;
    if (isFirst) await cluster.timer.sleep(48_000, never);
    steps.push('end');
    if (isFirst) throw new Error('aborted');
    await join(...args);
  };
  await nemesis.invoke({ f: 'shrink', value: ['n2'] }, never);
  expect(await nemesis.invoke({ f: 'grow' }, never)).toMatchObject({ reason: 'timed out after 45 s' });
  expect(await nemesis.invoke({ f: 'grow' }, never)).toMatchObject({ status: 'applied' });
  expect(steps).toEqual(['begin', 'end', 'begin', 'end']);
});
