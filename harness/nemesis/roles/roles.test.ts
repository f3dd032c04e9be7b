import { expect, test } from 'vitest';
import type { Json } from '../../../checkers/json.ts';
import type { Link } from '../../core/environment.ts';
import { Stream } from '../../core/random.ts';
import { injectionsOn } from '../fault-schedule.ts';
import { makeFault } from '../registry.ts';
import { FakeCluster, never } from '../testdata/fake-cluster.ts';
import { trackReachedNodes } from './reached-roles.ts';
import { acrossRoles } from './role-injections.ts';

/** n1 and n2 are application servers, n3 to n5 a database with the leader n4, and n6 is a cache that no node uses. */
function shop(seed = 1) {
  const cluster = new FakeCluster(6);
  cluster.claims = [[{ node: 'n4', term: 1 }]];
  const leaderless = cluster.system();
  delete leaderless.leaders;
  const roles = [
    { name: 'app', nodes: ['n1', 'n2'], clientNodes: ['n1', 'n2'], system: leaderless },
    { name: 'db', nodes: ['n3', 'n4', 'n5'], clientNodes: [], system: cluster.system() },
    { name: 'cache', nodes: ['n6'], clientNodes: [], system: leaderless },
  ];
  const traffic: Link[] = ['n1', 'n2', 'n3', 'n5'].map((from) => ({ from, to: 'n4' }));
  Object.assign(cluster.net, { linksInUse: () => traffic });
  const context = cluster.context({ system: { ...cluster.system(), roles }, stream: Stream.of(seed) });
  const inject = async (fault: string, f: string, value: Json) =>
    (await makeFault(fault, context).nemesis.invoke({ f, value }, never)).evidence;
  return { cluster, context, roles, inject };
}

const seeds = [1, 2, 3, 4, 5, 6, 7, 8];
const linksBetween = (one: string[], other: string[]) =>
  one.flatMap((a) => other.flatMap((b) => [`${a}→${b}`, `${b}→${a}`])).sort();

test.each(seeds)('a majority and a leader are those of the role (seed %i)', async (seed) => {
  const { targets } = await shop(seed).inject('kill', 'kill', { role: 'db', target: 'majority' });
  expect(targets).toEqual([expect.stringMatching(/n[345]/), expect.stringMatching(/n[345]/)]);
  expect(await shop(seed).inject('pause', 'pause', { role: 'db', target: 'primaries' })).toMatchObject({
    targets: ['n4'],
  });
});

test.each(['partition', 'delay'])(
  '%s between two roles hits only their links, and only roles that talk',
  async (fault) => {
    for (const seed of seeds) {
      const { cluster, inject } = shop(seed);
      await inject(fault, `start-${fault}`, 'two-roles');
      expect([...cluster.net.rules.keys()].sort()).toEqual(linksBetween(['n1', 'n2'], ['n3', 'n4', 'n5']));
    }
  },
);

test('a stand-in loses its links, but is never killed', async () => {
  const { cluster, roles, inject } = shop();
  Object.assign(roles[1] ?? {}, { isStandIn: true });
  await inject('partition', 'start-partition', 'two-roles');
  expect([...cluster.net.rules.keys()]).toContain('n1→n4');
  expect(await inject('kill', 'kill', 'all')).toMatchObject({ targets: ['n1', 'n2', 'n6'] });
});

test('an isolated leader always loses its peers, and only sometimes the application servers', async () => {
  const keepsApps = new Set<boolean>();
  for (const seed of seeds) {
    const { cluster, inject } = shop(seed);
    expect(await inject('partition', 'start-partition', { role: 'db', target: 'leader' })).toMatchObject({
      minority: ['n4'],
    });
    const cut = [...cluster.net.rules.keys()];
    expect(cut).toEqual(expect.arrayContaining(linksBetween(['n4'], ['n3', 'n5'])));
    expect(cut.filter((link) => !link.includes('n4'))).toEqual([]);
    keepsApps.add(!cut.includes('n1→n4'));
  }
  expect(keepsApps.size).toBe(2);
});

test('of two replicas, only the isolated leader loses other roles', async () => {
  for (const seed of seeds) {
    const { cluster, roles, inject } = shop(seed);
    roles[1]?.nodes.pop();
    await inject('partition', 'start-partition', { role: 'db', target: 'leader' });
    expect([...cluster.net.rules.keys()].filter((link) => !link.includes('n4'))).toEqual([]);
    expect(cluster.net.rules.has('n3→n4')).toBe(true);
  }
});

test('a node whose peers it never talks to is cut off from the other roles', async () => {
  const { cluster, inject } = shop();
  await inject('partition', 'start-partition', { role: 'app', target: 'one' });
  expect(cluster.net.rules.size).toBe(2 * 4);
  expect(cluster.net.rules.has('n1→n2')).toBe(false);
});

test('a fault that needs a quorum sees only the replicated role', async () => {
  const { cluster, inject } = shop();
  await inject('crash-voter', 'crash-voter', 'one');
  expect(cluster.journal.join(' ')).toMatch(/n[345]/);
  expect(cluster.journal.join(' ')).not.toMatch(/n[126]/);
});

test('without a target, each role gets the injections that fit it', () => {
  const injections = injectionsOn('kill', { primaries: 4, one: 2, majority: 1, all: 1 });
  const values = acrossRoles(injections, shop().roles, Stream.of(1).source()).map(({ call }) =>
    Object.values(Object(call.value)).join(''),
  );
  expect(values.toSorted()).toEqual([
    'all',
    'appmajority',
    'appone',
    'cacheone',
    'dbmajority',
    'dbone',
    'dbprimaries',
  ]);
});

test('power loss spares a majority only of the role that syncs later, and always the same one', async () => {
  const hit = async (value: Json) => {
    const { roles, inject } = shop();
    Object.assign(roles[1]?.system ?? {}, { syncsLater: true });
    return (await inject('power', 'power-off', value))['targets'] as string[];
  };
  const minority = await hit({ role: 'db', target: 'majority' });
  expect(minority).toHaveLength(1);
  expect(await hit({ role: 'db', target: 'primaries' })).toEqual(minority);
  expect(await hit('all')).toEqual(['n1', 'n2', 'n6', ...minority]);
});

test("a recorded call of an adapter's fault uses the functions of the role that it names", async () => {
  const { cluster, roles } = shop();
  const calls: string[] = [];
  const withFault = roles.map((role) => {
    const start = async ({ name }: { name: string }) => calls.push(`${role.name} ${name}`);
    return { ...role, system: { ...role.system, faults: { drain: { about: '', start, stop: start } } } };
  });
  const { nemesis } = makeFault(
    'drain',
    cluster.context({ system: { ...withFault[0]!.system, roles: withFault } }),
  );
  await nemesis.invoke({ f: 'start-drain', value: { role: 'db', target: 'primaries' } }, never);
  await nemesis.invoke({ f: 'stop-drain' }, never);
  await nemesis.invoke({ f: 'start-drain', value: ['n6'] }, never);
  await nemesis.restore();
  expect(calls).toEqual(['db n4', 'db n4', 'cache n6', 'cache n6']);
});

test('the workload reaches the roles that its own exchange traffic with, and no idle one', () => {
  expect(trackReachedNodes(shop().context)?.()).toEqual(['n1', 'n2', 'n3', 'n4', 'n5']);
});
