import { expect, it } from 'vitest';
import type { Link } from '../../core/environment.ts';
import { makeFault } from '../registry.ts';
import { FakeCluster, never } from '../testdata/fake-cluster.ts';

it.each([
  ['reset', [false, true]],
  ['partition', [false, true]],
  ['delay', [false]],
])('whether a %s strikes while a reply is in flight: %j', async (name, expected) => {
  const cluster = new FakeCluster(3);
  const awaitReply = async (links: readonly Link[]) =>
    links.find(({ from, to }) => cluster.net.fares(from, to) === healthy);
  const healthy = cluster.net.fares('n1', 'n2');
  Object.assign(cluster.net, { awaitReply });
  const { nemesis } = makeFault(name, cluster.context());
  const seen = new Set<boolean>();
  for (let i = 0; i < 12; i++) {
    const { evidence } = await nemesis.invoke({ f: `start-${name}`, value: 'one' }, never);
    seen.add('replyInFlight' in evidence);
    await nemesis.invoke({ f: `stop-${name}` }, never);
  }
  expect(seen).toEqual(new Set(expected));
});
