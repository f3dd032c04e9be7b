import { mkdir, mkdtemp, rm, truncate, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, describe, expect, it } from 'vitest';
import { lacksCompose } from './compose.fixture.ts';
import { inferRoles } from './infer-roles.ts';
import { readProject } from './read-project.ts';

const directory = await mkdtemp(join(tmpdir(), 'faultline-compose-'));
afterAll(() => rm(directory, { recursive: true }));

async function read(text: string, variables = {}) {
  await writeFile(join(directory, 'compose.yaml'), text);
  return readProject([join(directory, 'compose.yaml')], variables);
}

const service = (keys: string, rest = '') => `services:\n  a: { image: a, ${keys} }\n${rest}`;

it.each([
  ['etcd1 etcd2 etcd10 s3', { etcd: 'etcd1 etcd2 etcd10', s3: 's3' }],
  ['nats nats-1 kafka_1 kafka_2', { kafka: 'kafka_1 kafka_2', nats: 'nats nats-1' }],
  [
    'shard01-a shard01-b shard02-a shard02-b',
    { shard01: 'shard01-a shard01-b', shard02: 'shard02-a shard02-b' },
  ],
  ['shard1-a shard1-b shard2', { shard1: 'shard1-a shard1-b', shard2: 'shard2' }],
  ['node-a node-b redis', { node: 'node-a node-b', redis: 'redis' }],
])('infers the roles of %s', (services, expected) => {
  const roles = [...inferRoles(services.split(' '))].map(([role, members]) => [role, members.join(' ')]);
  expect(Object.fromEntries(roles)).toEqual(expected);
});

describe.skipIf(await lacksCompose('reading Compose files'))('readProject', () => {
  it.each([
    ['privileged: true', '', 'services.a.privileged is refused'],
    ['network_mode: host', '', 'services.a.network_mode is refused'],
    ['pid: host', '', 'services.a.pid is refused'],
    ["devices: ['/dev/sda:/dev/sda']", '', 'services.a.devices is refused'],
    ["volumes: ['/var/run/docker.sock:/s']", '', 'the Docker socket controls the host'],
    ["volumes: ['/proc:/host']", '', "part of the host's kernel"],
    ["volumes: ['data:/d']", 'volumes: { data: { external: true } }', 'volumes.data.external is refused'],
    [
      "volumes: ['data:/d']",
      'volumes: { data: { driver_opts: { device: /srv } } }',
      'volumes.data.driver_opts is refused',
    ],
    ['networks: [net]', 'networks: { net: { external: true } }', 'networks.net.external is refused'],
    ['sysctls: { net.core.somaxconn: 1 }', '', 'services.a.sysctls is not supported'],
    ['post_start: [{ command: id, user: root }]', '', 'services.a.post_start.user is not supported'],
  ])('refuses %s %s', async (keys, rest, refusal) => {
    expect((await read(service(keys, rest))).refusals).toEqual([expect.stringContaining(refusal)]);
  });

  it('refuses a bind mount that is too large to copy', async () => {
    await mkdir(join(directory, 'big'));
    await writeFile(join(directory, 'big/file'), '');
    await truncate(join(directory, 'big/file'), 300 * 2 ** 20);
    expect((await read(service("volumes: ['./big:/big']"))).refusals).toEqual([
      expect.stringContaining('more than 256 MiB'),
    ]);
  });

  it('accepts keys that cannot matter, and names the limits that it drops', async () => {
    const { refusals, warnings } = await read(
      service('privileged: false, labels: [x], tty: true, x-y: 1, mem_limit: 1g, cap_add: [NET_ADMIN]'),
    );
    expect(refusals).toEqual([]);
    expect(warnings).toEqual([expect.stringMatching(/ignored: a.cap_add, a.mem_limit$/)]);
  });

  it('shares only what several nodes mount and one can write', async () => {
    const volumes = "['both:/both', './conf:/conf:ro', '/anonymous']";
    const { services } = await read(
      service(`scale: 2, command: echo $$HOME, volumes: ${volumes}`, 'volumes: { both: }'),
    );
    expect(services).toMatchObject([
      { nodes: ['a-1', 'a-2'], container: { cmd: ['echo', '$HOME'], aliases: ['a'] } },
    ]);
    expect(services[0]?.container.mounts).toEqual([
      { target: '/both', kind: 'volume', sharedAs: 'shared-1' },
      { target: '/conf', kind: 'directory' },
      { target: '/anonymous', kind: 'volume' },
    ]);
  });

  it('records no value, whatever its name or source, and masks them all', async () => {
    await writeFile(join(directory, '.env'), 'A=pl#um-dotenv');
    await writeFile(join(directory, 'a.env'), 'B=host=db pw=plum-file');
    await writeFile(join(directory, 'pem'), 'plum-pem\n');
    const keys = `command: [plum-word, 'x$A', '$C'], env_file: a.env, secrets: [s], environment: [D, E=plum-inline],
      labels: [l=plum-label], healthcheck: { test: ping -a plum-check }`;
    const { record, services, mask } = await read(service(keys, 'secrets: { s: { file: pem } }'), {
      C: 'plum-shell',
      D: 'plum-passed',
      OTHER: 'x',
    });
    expect(services[0]?.container.cmd).toEqual(['plum-word', 'xpl#um-dotenv', 'plum-shell']);
    expect(record.variables).toEqual({ C: '***', D: '***' });
    expect(JSON.stringify(record)).not.toContain('um-');
    const sent =
      'pl#um-dotenv plum-file plum-pem plum-word plum-inline plum-check plum-shell plum-passed other';
    expect(mask(sent)).toBe(`${'*** '.repeat(8)}other`);
  });

  it('confines a service only if all of its networks are internal', async () => {
    const rest = '  b: { image: b, networks: [back, default] }\nnetworks: { back: { internal: true } }';
    const { services } = await read(service('networks: [back]', rest));
    expect(services.map(({ container }) => container.isInternal)).toEqual([true, undefined]);
  });

  it('quotes Compose about an invalid file', async () => {
    await expect(read(service('imgae: b'))).rejects.toThrow(/rejects compose.yaml: .*imgae/);
  });
});
