import { expect, test } from 'vitest';
import { notOwnNamespace } from './own-namespace.ts';

const lo = { name: 'lo', isBridge: false, addresses: ['127.0.0.1', '::1'] };
const eth0 = {
  name: 'eth0',
  isBridge: false,
  addresses: ['172.20.0.11', 'fe80::42:acff:fe14:b', 'fd00:1::b'],
};
const expected = { v4: '172.20.0.11', v6: 'fd00:0001:0:0::b' };

test('the network of a node is accepted, for any notation of its addresses', () => {
  expect(notOwnNamespace([lo, eth0], expected)).toBeUndefined();
});

test.each(['docker0', 'br-3f2a', 'veth12ab', 'virbr0', 'cni0'])(
  'the network of a host with %s is refused',
  (name) => {
    const host = [lo, eth0, { name, isBridge: false, addresses: [] }];
    expect(notOwnNamespace(host, expected)).toMatch(`has the interface ${name}; nothing was changed`);
  },
);

test('a network with a bridge of any name is refused', () => {
  const host = [lo, eth0, { name: 'lan', isBridge: true, addresses: [] }];
  expect(notOwnNamespace(host, expected)).toMatch("a host's network");
});

test('the network of another node is refused', () => {
  expect(notOwnNamespace([lo, eth0], { v4: '172.20.0.12' })).toMatch(
    'not the network of the node at 172.20.0.12',
  );
  expect(notOwnNamespace([lo, eth0], { v4: '172.20.0.11', v6: 'fd00:1::c' })).toMatch('fd00:1::c');
});
