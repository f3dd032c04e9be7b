import { expect, it } from 'vitest';
import { makeFault } from '../registry.ts';
import { FakeCluster, never } from '../testdata/fake-cluster.ts';

it.each([
  ['slow-disk', 'slow-down-disk'],
  ['disk-error', 'break-disk'],
])('%s does not count on a node that has never written to its disk', async (name, f) => {
  const cluster = new FakeCluster(3);
  cluster.node('n2').data = Buffer.alloc(0);
  expect(await makeFault(name, cluster.context()).nemesis.invoke({ f, value: ['n2'] }, never)).toMatchObject({
    status: 'skipped',
    reason: 'n2: it has not written to its disk',
  });
});

it('a node may refuse to start after disk errors', async () => {
  const cluster = new FakeCluster(3);
  const context = cluster.context();
  const { nemesis } = makeFault('disk-error', context);
  await nemesis.invoke({ f: 'break-disk', value: ['n2'] }, never);
  cluster.node('n2').data = Buffer.from('a log with a hole');
  expect(await nemesis.invoke({ f: 'fix-disk' }, never)).toMatchObject({
    status: 'applied',
    evidence: { nodes: { n2: { now: 'dead' } } },
  });
  expect(context.nodeStates.has('n2', 'damaged')).toBe(true);
  expect(cluster.journal).not.toContain('ENDED UNEXCUSED n2');
});

it.each([
  [['disk-error'], 20_000],
  [['disk-error', 'partition'], 3_000],
])('with %j active, a node has %i ms to refuse to start', async (active, ms) => {
  const cluster = new FakeCluster(3);
  cluster.ready.clear();
  const { nemesis } = makeFault('disk-error', cluster.context({ run: { activeFaults: () => active } }));
  await nemesis.invoke({ f: 'break-disk', value: ['n2'] }, never);
  expect(await nemesis.invoke({ f: 'fix-disk' }, never)).toMatchObject({
    evidence: { nodes: { n2: { ready: false, ms } } },
  });
});
