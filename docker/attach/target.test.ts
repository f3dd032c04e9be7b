import type Dockerode from 'dockerode';
import { expect, test } from 'vitest';
import { securityOptionsFor } from './joined-helper.ts';
import { commonNetwork, describeTarget, portNumber, targetOf } from './target.ts';

const id = 'a'.repeat(64);
const place = (IPAddress: string) => ({ IPAddress, GlobalIPv6Address: '' });

function facts(host: object = {}, state: object = {}, more: object = {}): Dockerode.ContainerInspectInfo {
  return {
    Id: id,
    Name: '/shop_db1_1',
    Path: 'db',
    State: { Status: 'running', Running: true, Paused: false, Restarting: false, Pid: 42, ...state },
    HostConfig: { NetworkMode: 'shop_default', ...host },
    NetworkSettings: {
      Networks: { shop_back: place('172.20.0.2'), shop_default: place('172.21.0.2') },
      Ports: { '2379/tcp': [{ HostIp: '0.0.0.0', HostPort: '32768' }], '2380/tcp': null },
    },
    Config: { Image: 'db:3', Labels: {}, ExposedPorts: { '2379/tcp': {}, '2380/tcp': {}, '53/udp': {} } },
    ...more,
  } as unknown as Dockerode.ContainerInspectInfo;
}

test('extracts what a test needs to know about a container', () => {
  const target = targetOf('db1', facts({ RestartPolicy: { Name: 'always' }, NanoCpus: 5e8 }));
  expect(target).toMatchObject({
    node: 'db1',
    id,
    pid: 42,
    exposedPorts: [2379, 2380],
    publishedPorts: new Map([[2379, 32768]]),
    restartPolicy: 'always',
    whyNotEnded: undefined,
    whyNotPaused: undefined,
    stopSignal: 'SIGTERM',
    stopTimeoutMs: 10_000,
    quota: { quotaUs: 50_000, periodUs: 100_000 },
  });
  expect(describeTarget(target)).toBe(
    'db1: container shop_db1_1, image db:3, PID 42 (db), 172.20.0.2, 172.21.0.2, restart policy always',
  );
});

test.each([
  ['it carries this connection', facts(), [id], /shop_db1_1 carries this process's connections/],
  ['the network of the host', facts({ NetworkMode: 'host' }), [], /would cut off the whole machine/],
  ['the network of another', facts({ NetworkMode: `container:${id}` }), [], /a fault would hit both/],
  ['paused', facts({}, { Paused: true }), [], /is paused; unpause it first/],
  ['ended', facts({}, { Running: false, Status: 'exited' }), [], /is exited; start it first/],
])('rejects a container: %s', (_why, container, own, message) => {
  expect(() => targetOf('db1', container, own)).toThrow(message);
});

test('the network that all containers share', () => {
  const one = targetOf('db1', facts());
  const other = {
    ...one,
    container: 'shop_db2_1',
    networks: new Map([['shop_default', { v4: '172.21.0.3' }]]),
  };
  expect(commonNetwork([one, other])).toBe('shop_default');
  expect(() => commonNetwork([one, { ...other, networks: new Map() }])).toThrow(
    'the containers share no network: shop_db1_1 has shop_back, shop_default; shop_db2_1 has none',
  );
});

test('the port for clients is given, or the only one that the containers expose', () => {
  const target = targetOf('db1', facts());
  expect(portNumber('client', { client: 2379 }, [target])).toBe(2379);
  expect(portNumber('client', {}, [{ ...target, exposedPorts: [5000] }])).toBe(5000);
  expect(() => portNumber('client', {}, [target])).toThrow('--client-port, such as 2379 or 2380');
});

test.each([
  ['docker-default', ['label=disable']],
  // Docker shows this profile for a privileged container too.
  ['unconfined', ['label=disable', 'apparmor=unconfined']],
  ['my-store', ['label=disable', 'apparmor=unconfined']],
  ['', ['label=disable', 'apparmor=unconfined']],
])('a container with the AppArmor profile %j gets a helper with %j', (AppArmorProfile, options) => {
  expect(securityOptionsFor(targetOf('db1', facts({}, {}, { AppArmorProfile })))).toEqual(options);
});
