import { describe, expect, it } from 'vitest';
import type { Node } from '../../../harness/core/environment.ts';
import { forbiddenPatterns } from '../../../harness/core/system-roles.ts';
import { nemesisValues } from '../../../harness/plan/faults/fault-recording.ts';
import { whyNoPowerTarget } from '../../../harness/plan/faults/power-targets.ts';
import { planTest } from '../../../harness/plan/plan-test.ts';
import { storeSystem } from '../store-system.ts';

const start = () => ['server'];
const calls = { read: () => null, write: () => {} };
const tiers = { app: { count: 3, start }, db: { count: 3, start, leads: () => true }, cache: { start } };

const systemOf = (fields: object, image?: string) =>
  storeSystem({ name: 'shop', ...calls, ...fields }, '.', image);
const plan = (nemesis: string, more = {}) =>
  planTest({
    workload: 'register',
    system: systemOf({ roles: tiers, clients: 'app' }),
    nemesis: nemesis.split(','),
    ...more,
  });

describe('an adapter with roles', () => {
  it.each([
    [{ roles: tiers }, 'must say which of its roles (app, db, cache) clients connect to'],
    [{ roles: tiers, clients: 'ap' }, "did you mean 'app'"],
    [{ roles: tiers, clients: 'app:http' }, "invalid port 'http'"],
    [{ roles: { db: { start, cuont: 2 } } }, "unknown field 'cuont'; did you mean 'count'"],
    [{ roles: { db: { start, read: start } } }, 'move it to the top of the adapter'],
    [{ roles: { db: { start, count: 0 } } }, 'invalid count'],
    [{ roles: { db: {} } }, 'is missing the function start'],
    [{ roles: { db: { start, oneShot: true } } }, 'exits before they start'],
    [{ roles: { db: { start, standIn: true } } }, 'which is a stand-in'],
    [
      { roles: { a: { start, dependsOn: ['b'] }, b: { start, dependsOn: ['a'] } }, clients: 'a' },
      'a cycle of dependencies',
    ],
    [{ roles: { a: { start, count: 2 }, 'a-1': { start } }, clients: 'a' }, 'two nodes named a-1'],
  ])('is rejected: %j', (fields, message) => {
    expect(() => systemOf(fields)).toThrow(message);
  });

  it('lets only network faults target a stand-in', () => {
    const system = systemOf({ roles: { ...tiers, mail: { start, standIn: true } }, clients: 'app' });
    expect(() => plan('kill:db+mail', { system })).toThrow('kill cannot target mail, which is a stand-in');
    expect(plan('partition:app..mail', { system }).summary.roles?.at(-1)).toMatchObject({ isStandIn: true });
  });

  it('applies hooks at the top only to the roles that serve clients', () => {
    const { roles = [] } = systemOf({
      roles: { app: { start }, db: { start } },
      clients: 'app',
      leads: () => true,
    });
    expect(roles.map(({ system }) => system.leaders !== undefined)).toEqual([true, false]);
  });

  it('replaces the image of one role', () => {
    const fields = { roles: { app: { image: 'app:1' }, db: { image: 'db:1' } }, clients: 'app' };
    expect(systemOf(fields, 'app=app:2').software).toMatchObject({
      images: ['app:2', 'db:1'],
      containers: { app: { images: ['app:2'] } },
    });
    expect(() => systemOf(fields, 'app:2')).toThrow('say which of app, db runs it');
    expect(() => systemOf(fields, 'web=app:2')).toThrow("--image: there is no service or role 'web'");
  });
});

describe('a test of a system with roles', () => {
  it('has its nodes, and counts only those that serve when it sizes the clients', () => {
    expect(plan('none').summary).toMatchObject({
      nodes: ['app-1', 'app-2', 'app-3', 'db-1', 'db-2', 'db-3', 'cache'],
      concurrency: 6,
    });
    expect(() => plan('none', { nodes: 3 })).toThrow('the roles of shop decide its nodes');
  });

  it.each([
    ['kill:db', { role: 'db' }],
    ['kill:db:leader', { role: 'db', target: 'primaries' }],
    ['pause:db-2+cache', ['db-2', 'cache']],
    ['reset:cache..db', [['cache'], ['db-1', 'db-2', 'db-3']]],
  ])('accepts %s', (nemesis, target) => {
    expect(Object.values(plan(nemesis).faultTargets ?? {})).toEqual([[target]]);
  });

  it.each([
    ['kill:app..db', 'hits nodes, not the links between them'],
    ['partition:db..db-1', 'has a node on both sides'],
    ['kill:web:leader', "cannot target the role 'web'"],
    ['kill:db:boss', "cannot target 'boss' of db"],
    ['catch-up:app', 'acts within one role, which must be db'],
    ['transfer', 'is not supported by shop'],
  ])('rejects %s', (nemesis, message) => {
    expect(() => plan(nemesis)).toThrow(message);
  });
});

describe('the properties of a role', () => {
  const system = systemOf({
    clients: 'web',
    roles: {
      web: { start, count: 2, versions: ['a', 'b', 'c'], neverLogged: [/oops/], status: () => ({ term: 9 }) },
      sql: { start, versions: ['a', 'b'], status: () => ({ term: 2 }) },
      memo: { start, count: 3, syncsLater: true },
    },
  });
  const planned = (...nemesis: string[]) => planTest({ workload: 'register', system, nemesis }).summary;

  it('forbid log lines only on its own nodes', () => {
    expect([...forbiddenPatterns(system, ['web-2', 'sql'])]).toEqual([['web-2', [/oops/]]]);
  });

  it('restrict power loss only on its own nodes', () => {
    expect(whyNoPowerTarget(system, [{ role: 'sql' }, ['web-1'], { role: 'memo' }])).toBeUndefined();
    expect(whyNoPowerTarget(system, [{ role: 'memo', target: 'all' }])).toContain('use power:memo');
    expect(whyNoPowerTarget(system, [['sql', 'memo-2']])).toContain('use power:memo');
  });

  it.each([
    ['upgrade', ['upgrade:web:b..c', 'upgrade:sql:a..b']],
    ['upgrade:sql', ['upgrade:sql:a..b']],
    ['upgrade:a..b', ['upgrade:web:a..b', 'upgrade:sql:a..b']],
    ['upgrade:a..c', ['upgrade:web:a..c']],
  ])('decide what %s moves, also in a recording', (nemesis, entries) => {
    expect(nemesisValues(planned(nemesis))).toEqual(entries);
    expect(planned(...entries).upgrade).toEqual(planned(nemesis).upgrade);
  });

  it.each([
    ['upgrade:memo', 'needs two versions of memo'],
    ['upgrade:sql:a..c', "sql has no version 'c'"],
    ['upgrade:a..z', "no role has the version 'z'"],
  ])('rule out %s', (nemesis, message) => {
    expect(() => planned(nemesis)).toThrow(message);
  });

  it('include its terms, which are not compared with those of another role', async () => {
    const address = () => ({ host: '127.0.0.1', port: 1 });
    const nodes = ['web-1', 'web-2', 'sql'].map(
      (name) =>
        ({
          name,
          listen: address,
          endpoint: address,
          peer: address,
          wipe: async () => {},
          start: async () => {},
          dataDirectory: '/data',
          logFiles: [],
        }) as unknown as Node,
    );
    for (const node of nodes) await system.setUp(node, nodes);
    for (const node of nodes) await system.start(node, nodes);
    const statuses = await Promise.all(
      nodes.map(async (node) => system.status?.(node, new AbortController().signal)),
    );
    expect(statuses).toMatchObject([
      { group: 'web', term: 9 },
      { group: 'web', term: 9 },
      { group: 'sql', term: 2 },
    ]);
  });
});
