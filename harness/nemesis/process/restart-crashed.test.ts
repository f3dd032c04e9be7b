import { expect, it } from 'vitest';
import { FakeCluster, never } from '../testdata/fake-cluster.ts';
import { kill } from './process-faults.ts';
import { superviseNodes } from './restart-crashed.ts';

function supervised() {
  const cluster = new FakeCluster(3);
  const context = cluster.context();
  const supervisor = superviseNodes(context, kill.make(context).nemesis);
  const crash = async (name: string): Promise<boolean> => {
    await cluster.node(name).signal('SIGKILL');
    return supervisor.restart(name);
  };
  return { cluster, context, nemesis: supervisor.nemesis, crash };
}

it('restarts a crashed node, but not one that a fault has killed', async () => {
  const { cluster, nemesis, crash } = supervised();
  await nemesis.invoke({ f: 'kill', value: ['n2'] }, never);
  await crash('n1');
  await cluster.timer.sleep(1_000);
  expect(cluster.states()).toBe('running dead running');
});

it('does not undo a fault that strikes after a heal has restarted the node', async () => {
  const { cluster, nemesis, crash } = supervised();
  await crash('n1');
  await Promise.all([
    nemesis.invoke({ f: 'start' }, never),
    nemesis.invoke({ f: 'kill', value: ['n1'] }, never),
  ]);
  await cluster.timer.sleep(1_000);
  expect(cluster.states()).toBe('dead running running');
});

it('leaves a node with a full disk to the heal', async () => {
  const { cluster, context, crash } = supervised();
  context.nodeStates.begin('n1', 'fill-disk');
  await crash('n1');
  await cluster.timer.sleep(1_000);
  expect(cluster.states()).toBe('dead running running');
});

it.each([
  [300, [true, true, true, false]],
  [5_000, [true, true, true, true]],
])('a node that crashes every %i ms is restarted: %j', async (everyMs, expected) => {
  const { cluster, crash } = supervised();
  const restarts: boolean[] = [];
  while (restarts.length < expected.length) {
    restarts.push(await crash('n1'));
    await cluster.timer.sleep(everyMs);
  }
  expect(restarts).toEqual(expected);
});
