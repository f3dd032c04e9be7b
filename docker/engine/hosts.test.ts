import { afterEach, expect, test } from 'vitest';
import { copyImage } from '../images/copy-image.ts';
import { type FakeEngine, fakeEngine, healthy } from './fake-engine.fixture.ts';
import { openHosts } from './hosts.ts';

const engines: FakeEngine[] = [];
afterEach(async () => {
  for (const engine of engines.splice(0)) await engine[Symbol.asyncDispose]();
});

interface Member {
  readonly id?: string;
  readonly isManager?: boolean;
  /** What a manager knows. */
  readonly members?: readonly string[];
  readonly architecture?: string;
}

async function engine({ id, isManager = false, members = [], architecture = 'x86_64' }: Member) {
  const swarm =
    id === undefined ? { LocalNodeState: 'inactive', NodeID: '' } : { LocalNodeState: 'active', NodeID: id };
  const fake = await fakeEngine((request, query) => {
    if (request === 'GET /info')
      return {
        status: 200,
        body: { Architecture: architecture, Swarm: { ...swarm, ControlAvailable: isManager } },
      };
    if (request === 'GET /nodes') return { status: 200, body: members.map((ID) => ({ ID })) };
    return healthy(request, query);
  });
  engines.push(fake);
  return fake.host;
}

const manager = { id: 'a', isManager: true, members: ['a', 'b', 'c'] };

test('nodes are spread round-robin over the engines, and the manager creates the network', async () => {
  const [worker, first] = [await engine({ id: 'b' }), await engine(manager)];
  const nodes = ['n1', 'n2', 'n3', 'n4', 'n5'];
  const hosts = await openHosts([worker, first], nodes);
  expect(hosts.engines[0].facts.swarmNode).toEqual({ id: 'a', isManager: true });
  expect(nodes.map((node) => hosts.engineOf(node).facts.swarmNode?.id)).toEqual(['b', 'a', 'b', 'a', 'b']);
});

test.each([
  [[manager, {}], /^the Docker engine at unix:\S+ is not in a Swarm, .*docker swarm init/],
  [
    [{ id: 'b' }, { id: 'c' }],
    /^only a Swarm manager can create networks, but unix:\S+, unix:\S+ are workers/,
  ],
  [[manager, { id: 'z' }], /are in different Swarms/],
  [[manager, manager], /are the same Docker engine$/],
])('engines that cannot share a network are refused (%#)', async (members, message) => {
  const addresses = await Promise.all(members.map(engine));
  await expect(openHosts(addresses, ['n1', 'n2'])).rejects.toThrow(message);
});

test('an image is not copied to an engine that cannot run it', async () => {
  const addresses = [await engine(manager), await engine({ id: 'b', architecture: 'aarch64' })];
  const [from, to] = (await openHosts(addresses, ['n1', 'n2'])).engines;
  if (to === undefined) throw new Error('there is no second engine');
  await expect(copyImage('faultline/register:1', from, to, () => {})).rejects.toThrow(
    /\(x86_64\) and \S+ \(aarch64\) cannot run the same image/,
  );
});
