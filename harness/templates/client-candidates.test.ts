import { expect, it } from 'vitest';
import type { ServiceConfig } from '../../docker/compose/compose-config.ts';
import { composeServices } from '../../docker/compose/compose-services.ts';
import { clientCandidates, isObvious, isStore } from './client-candidates.ts';

function service(image: string, ports: readonly number[] = [], ...needs: readonly string[]): ServiceConfig {
  return {
    image,
    expose: ports.map(String),
    depends_on: Object.fromEntries(needs.map((name) => [name, {}])),
  };
}

it.each<[string, Record<string, ServiceConfig>, readonly string[], boolean]>([
  [
    'a dashboard and a job',
    {
      db: service('db', [1]),
      charts: service('grafana/grafana:11', [3000], 'db'),
      init: service('db', [], 'db'),
    },
    ['db:1', 'charts:3000'],
    true,
  ],
  ['replicas on different ports', { n1: service('n', [1]), n2: service('n', [2]) }, ['n1:1 n2:2'], true],
  [
    'one published replica',
    { n1: service('n', [1, 2]), n2: service('n', [1]), n3: service('n') },
    ['n:1'],
    true,
  ],
  [
    'a spare replica that has not joined',
    {
      n1: { ...service('n', [1]), command: ['--peers=n2:1'] },
      n2: service('n', [1]),
      n3: { ...service('n', [1]), command: ['--id', 'n3'] },
    },
    ['n1:1 n2:1', 'n:1'],
    false,
  ],
  ['two tiers', { db: service('db', [1]), web: service('web', [2], 'db') }, ['web:2', 'db:1'], false],
  ['several ports', { kv: service('etcd:3', [2380, 2379]) }, ['kv:2379', 'kv:2380'], false],
  ['only a management port', { mq: service('rabbitmq', [15_672]) }, ['mq:15672', 'mq:5672'], false],
  [
    'no port',
    { db: service('postgres'), adminer: service('adminer', [80], 'db') },
    ['db:5432', 'adminer:80'],
    false,
  ],
  ['a name that every object has', { constructor: service('c', [1]) }, ['constructor:1'], true],
])('ranks the candidates of a project with %s', (_, services, expected, obvious) => {
  const candidates = clientCandidates(composeServices({ services }, new Map()));
  expect(candidates.map(({ clients }) => clients.join(' '))).toEqual(expected);
  expect(isObvious(candidates)).toBe(obvious);
});

it.each<[Record<string, ServiceConfig>, boolean]>([
  [{ db: service('postgres'), api: service('shop', [3000], 'db') }, false],
  [{ db: service('postgres', [5432]) }, true],
  [{ n1: service('n', [1]), n2: service('n', [1]) }, true],
])('tells a store from an application (%#)', (config, expected) => {
  const services = composeServices({ services: config }, new Map());
  const [first] = clientCandidates(services);
  expect(first && isStore(first, services)).toBe(expected);
});

it('does not take servers for tools because they share a build with a client', () => {
  const build = { context: '/project' };
  const services = {
    client: { build, command: ['cli'] },
    n1: { build, expose: ['1'] },
    n2: { build, expose: ['1'] },
  };
  const candidates = clientCandidates(composeServices({ services }, new Map()));
  expect(candidates[0]).toEqual({ clients: ['n:1'] });
});
