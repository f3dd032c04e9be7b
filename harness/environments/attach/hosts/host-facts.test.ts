import { expect, test } from 'vitest';
import { distinctAddresses, type HostFacts, parseFacts, refuseHosts } from './host-facts.ts';

const hosts = (changes: Readonly<Record<string, Partial<HostFacts>>>) =>
  new Map(
    ['a', 'b'].map((name, i): [string, HostFacts] => {
      const own = `10.0.0.${i + 1}`;
      const addresses = ['127.0.0.1', '172.17.0.1', own];
      const facts = {
        client: '10.0.0.9',
        server: { host: own, port: 22 },
        addresses,
        pids: [7],
        ambiguous: [],
        holdConnection: false,
      };
      return [name, { ...facts, ...changes[name] }];
    }),
  );

test('facts are read from what the shell prints', () => {
  const lines = [
    'connection 10.0.0.9 50022 10.0.0.1 2222',
    'address 10.0.0.1',
    'address 10.0.0.1',
    'address fd000000000000000000000000000001',
    'LoadState=loaded',
    'Restart=on-failure',
    'program 12 13',
    'command 12: etcd --name a',
  ];
  expect(parseFacts(lines)).toEqual({
    client: '10.0.0.9',
    server: { host: '10.0.0.1', port: 2222 },
    addresses: ['10.0.0.1', 'fd00::1'],
    pids: [12, 13],
    ambiguous: ['12: etcd --name a'],
    holdConnection: false,
    loadState: 'loaded',
    restartPolicy: 'on-failure',
  });
});

test('addresses shared by several hosts, such as bridge addresses, do not identify a sender', () => {
  expect([...distinctAddresses(hosts({}))]).toEqual([
    ['a', ['10.0.0.1']],
    ['b', ['10.0.0.2']],
  ]);
});

test.each([
  [
    'the connection of one comes from the other',
    { b: { client: '10.0.0.1' } },
    'b: its ssh connection comes from a',
  ],
  [
    'both are one',
    { b: { addresses: ['127.0.0.1', '172.17.0.1', '10.0.0.1'] } },
    'is it the same host as b?',
  ],
  ['there is no systemd', { a: { loadState: '' } }, 'a: it does not run systemd'],
  ['there is no such service', { a: { loadState: 'not-found' } }, 'has no service etcd (not-found)'],
  [
    'two programs have the name',
    { b: { ambiguous: ['7: etcd --name a', '9: etcd --name b'] } },
    /b: faults would hit several processes with the same name: 7: etcd --name a; 9: etcd --name b\./,
  ],
  ['faults would end the connection', { a: { holdConnection: true } }, "a: Faultline's own ssh connection"],
  ['the program does not run', { b: { pids: [] } }, 'b: etcd is not running there'],
])('hosts are refused if %s', (_why, changes, message) => {
  expect(() => refuseHosts(hosts(changes), { service: 'etcd' })).toThrow(message);
  expect(() => refuseHosts(hosts({}), { service: 'etcd' })).not.toThrow();
});
