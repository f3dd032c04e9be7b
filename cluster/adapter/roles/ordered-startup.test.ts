import { expect, it } from 'vitest';
import type { ServiceConfig } from '../../../docker/compose/compose-config.ts';
import { composeServices } from '../../../docker/compose/compose-services.ts';
import type { Node } from '../../../harness/core/environment.ts';
import type { System } from '../../../harness/core/system.ts';
import { dependenciesOf } from './dependencies.ts';
import { layOut } from './layout.ts';
import { OrderedStartup } from './ordered-startup.ts';

function project(services: Record<string, ServiceConfig>) {
  const adapter = { name: 'shop', compose: 'compose.yaml', clients: 'web:80' };
  const layouts = layOut(adapter, composeServices({ services: { web: {}, ...services } }, new Map()));
  const ports: Record<string, number[]> = {};
  const started: string[] = [];
  const system = {
    start: async ({ name }: Node) => void started.push(name),
    awaitReady: async () => {},
  } as unknown as System;
  const nodes = layouts.map(
    ({ name }) => ({ name, listeningPorts: async () => ports[name] ?? [] }) as unknown as Node,
  );
  const startup = new OrderedStartup(layouts, () => system);
  for (const each of nodes) startup.reset(each, nodes);
  return {
    startup,
    layouts,
    ports,
    started,
    node: (name: string) => nodes.find((each) => each.name === name)!,
  };
}

it('never starts a completed job again', async () => {
  const { startup, started, node } = project({ fixtures: {} });
  await startup.start(node('fixtures'));
  startup.markCompleted('fixtures');
  await startup.start(node('fixtures'));
  expect(started).toEqual(['fixtures']);
});

it('takes neither a replica nor a listening service for a job', async () => {
  const { startup, ports } = project({ kv1: {}, kv2: {}, mirror: {}, fixtures: {} });
  ports['mirror'] = [6379];
  await startup.observeHealthy();
  expect(['kv2', 'mirror', 'fixtures'].filter((name) => startup.mayComplete(name))).toEqual(['fixtures']);
});

it.each([
  [[], { kv1: [] }, false],
  [[], { kv1: [2181] }, true],
  [[2181, 2888], { kv1: [2181] }, false],
  [[2181, 2888], { kv1: [2181], kv2: [2181, 2888] }, true],
  [[2181, 9999], { kv1: [2181] }, true],
])(
  'a service that declares the ports %j, after a heal with %j, is back: %s',
  async (declared, after, isHealthy) => {
    const { startup, ports, node } = project({
      kv1: { ports: declared.map((target) => ({ target })) },
      kv2: {},
    });
    Object.assign(ports, { kv1: [2181, 2888, 40_123], kv2: [2181] });
    await startup.observeHealthy();
    Object.assign(ports, after);
    expect(await startup.checkHealth(node('kv1'), new AbortController().signal)).toMatchObject({ isHealthy });
  },
);

it('finds the services that a service names, but not in paths', () => {
  const web = {
    depends_on: { queue: { condition: 'service_healthy' } },
    environment: { URL: 'redis://cache:6379', DIRECTORY: '/var/db' },
  } as const;
  const { layouts } = project({ web, queue: {}, cache: {}, db: {}, redis: {} });
  expect(dependenciesOf(layouts.find(({ name }) => name === 'web')!, layouts)).toEqual([
    { node: 'cache' },
    { node: 'queue', condition: 'healthy' },
  ]);
});

it.each([
  [{ restart: 'on-failure:3' }, 3],
  [{ restart: 'on-failure' }, undefined],
  [{ deploy: { restart_policy: { condition: 'on-failure', max_attempts: 2 } } }, 2],
])('reads the limit of %j', (web, limit) => {
  expect(project({ web }).layouts[0]?.maxRestarts).toBe(limit);
});

it('waits for a slow service that declares a port, and then expects it to listen again', async () => {
  const { startup, ports, node } = project({ standby: { ports: [{ target: 5432 }] } });
  let elapsedMs = 0;
  const sleep = async (ms: number) => void (ports['standby'] = (elapsedMs += ms) > 12_000 ? [5432] : []);
  Object.assign(node('standby'), { time: { sleep } });
  const { signal } = new AbortController();
  await startup.awaitReady(node('web'), signal);
  ports['standby'] = [];
  expect(await startup.checkHealth(node('standby'), signal)).toMatchObject({ isHealthy: false });
});
