import { mkdir, mkdtemp, rm, truncate, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, describe, expect, it } from 'vitest';
import { lacksCompose } from './compose.fixture.ts';
import { inferRoles } from './infer-roles.ts';
import { readProject } from './read-project.ts';
import { describeRefusals } from './refusals.ts';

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
    ['build: { context: ., ssh: [default] }', '', 'services.a.build.ssh is not supported'],
    ['secrets: [s]', 'secrets: { s: { external: true } }', 'secrets.s is not supported without file'],
    ['sysctls: { net.core.somaxconn: 1 }', '', 'services.a.sysctls is not supported'],
    ['post_start: [{ command: id, user: root }]', '', 'services.a.post_start.user is not supported'],
  ])('refuses %s %s', async (keys, rest, refusal) => {
    expect((await read(service(keys, rest))).refusals).toMatchObject([
      { reason: expect.stringContaining(refusal) },
    ]);
  });

  it('shows an override file that avoids every refusal, and changes nothing else', async () => {
    const keys = `pid: host, build: { context: ., ssh: [default] }, post_start: [{ command: id, user: root }], secrets: [s],
      volumes: ['/proc:/p', '/sys:/with space', '/kept']`;
    const rest = `  '7': { image: b, network_mode: host, volumes: ['/proc:/p'] }\nsecrets: { s: { external: true } }`;
    const { refusals } = await read(service(keys, rest));
    expect(refusals).toHaveLength(8);
    const [, override = ''] = describeRefusals(['./compose.yaml'], refusals).split(
      'this in compose.faultline.yaml: ',
    );
    await writeFile(join(directory, 'override.yaml'), override);
    const project = await readProject(['compose.yaml', 'override.yaml'].map((file) => join(directory, file)));
    expect(project.refusals).toEqual([]);
    expect(project.services.at(-1)?.container.mounts).toContainEqual({ target: '/kept', kind: 'volume' });
  });

  it('replaces volumes and networks that lead outside, and names the keys that it ignores', async () => {
    const { refusals, warnings, services } = await read(`services:
  a: { image: a, platform: linux/arm64, pull_policy: always, volumes: ['real:/r', 'nfs:/n'], networks: [edge] }
  b: { build: { context: ., network: edge }, depends_on: { a: { condition: service_started, required: false } } }
  c: { build: { context: ., network: none }, pull_policy: build }
volumes: { real: { external: true }, nfs: { driver_opts: { device: /srv } } }
networks: { edge: { external: true } }`);
    expect(refusals).toEqual([]);
    expect(warnings.map((text) => text.replace(/.* ignored: /, ''))).toEqual([
      'a.platform',
      'a.pull_policy',
      'b.build.network',
      'b.depends_on.required',
      'the volume nfs is replaced with an empty, private one',
      'the volume real is replaced with an empty, private one',
      "the network edge is replaced with the run's private one",
    ]);
    expect(services[0]?.container.mounts).toEqual([
      { target: '/r', kind: 'volume' },
      { target: '/n', kind: 'volume' },
    ]);
    expect(services[2]?.build?.network).toBe('none');
  });

  it("warns if a service mounts a part of another's directory", async () => {
    const { warnings } = await read(
      service("volumes: ['./x:/x']", "  b: { image: b, volumes: ['./x/y:/y'] }"),
    );
    expect(warnings).toEqual([expect.stringContaining('separate copies: b:/y and a:/x;')]);
  });

  it('refuses a bind mount that is too large to copy', async () => {
    await mkdir(join(directory, 'big'));
    await writeFile(join(directory, 'big/file'), '');
    await truncate(join(directory, 'big/file'), 300 * 2 ** 20);
    expect((await read(service("volumes: ['./big:/big']"))).refusals).toMatchObject([
      { reason: expect.stringContaining('more than 256 MiB') },
    ]);
  });

  it('accepts keys that cannot matter, and names the rights that it does not add', async () => {
    const keys = `privileged: false, labels: [x], tty: true, x-y: 1, cpu_shares: 2, cap_add: [NET_ADMIN],
      security_opt: ['seccomp:unconfined', 'label:disable'], deploy: { resources: { reservations: { memory: 1g } } }`;
    const { refusals, warnings, simulatorWarnings, services } = await read(service(keys));
    expect([...refusals, ...simulatorWarnings]).toEqual([]);
    expect(warnings).toEqual([expect.stringMatching(/ask for: a.cap_add, a.security_opt$/)]);
    expect(services[0]?.container.restrictions).toBeUndefined();
  });

  it('reads restrictions, and names those that the simulator cannot apply', async () => {
    const keys = `cap_drop: [cap_kill, MKNOD], cap_add: [MKNOD], read_only: true, memswap_limit: -1, cpuset: '0',
      security_opt: [no-new-privileges, 'seccomp:p.json', 'label=level:s0:c1', 'apparmor=unconfined'],
      deploy: { resources: { limits: { memory: 1g, cpus: '0.5', pids: 9 } } }`;
    const { services, simulatorWarnings } = await read(service(keys));
    expect(services[0]?.container.restrictions).toEqual({
      droppedCapabilities: ['KILL'],
      securityOptions: ['no-new-privileges', `seccomp=${join(directory, 'p.json')}`, 'label=level:s0:c1'],
      hasReadOnlyRoot: true,
      memoryBytes: 2 ** 30,
      memoryAndSwapBytes: -1,
      maxTasks: 9,
      cpus: 0.5,
      cpuSet: '0',
    });
    const limits = ['cpus', 'memory', 'pids'].map((limit) => `deploy.resources.limits.${limit}`);
    expect(simulatorWarnings[0]?.match(/(?<= a\.)[\w.]+/g)?.toSorted()).toEqual([
      'cpuset',
      ...limits,
      'memswap_limit',
      'security_opt',
    ]);
  });

  it('shares only what several nodes mount and one can write', async () => {
    const volumes = "['both:/both', './conf:/conf:ro', '/anonymous']";
    const { services } = await read(
      service(`scale: 2, command: echo $$HOME, volumes: ${volumes}`, 'volumes: { both: }'),
    );
    expect(services).toMatchObject([{ nodes: ['a-1', 'a-2'], container: { cmd: ['echo', '$HOME'] } }]);
    expect(services[0]?.container.mounts).toEqual([
      { target: '/both', kind: 'volume', sharedAs: 'shared-1' },
      { target: '/conf', kind: 'directory', isReadOnly: true },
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

  it('asks for IPv6 only for a service whose network enables it', async () => {
    const rest = '  b: { image: b }\nnetworks: { back: {}, default: { enable_ipv6: true } }';
    const { services } = await read(service('networks: [back]', rest));
    expect(services.map(({ container }) => container.needsIpv6)).toEqual([undefined, true]);
  });

  it('quotes Compose about an invalid file', async () => {
    await expect(read(service('imgae: b'))).rejects.toThrow(/rejects compose.yaml: .*imgae/);
  });
});
