import { expect, test } from 'vitest';
import { tcpSockets } from '../../../core/process/tcp-sockets.ts';
import { connectionsBetween } from './direct-connections.ts';

const head =
  '  sl  local_address rem_address   st tx_queue rx_queue tr tm->when retrnsmt   uid  timeout inode';
const row = (local: string, remote: string, state: string, inode: number) =>
  `   0: ${local} ${remote} ${state} 00000000:00000000 00:00000000 00000000     0        0 ${inode} 1 0000000000000000 100 0 0 10 0`;
const v6 = (address: string) => `0000000000000000FFFF0000${address}`;

/** n2 listens on 7001 with an IPv6 socket, and n1 is connected to it by IPv4. */
const sockets = [
  ...tcpSockets([head, row('0100007F:C350', '0100007F:1B59', '01', 11), ''].join('\n')),
  ...tcpSockets(
    [
      head,
      row('00000000000000000000000000000000:1B59', '00000000000000000000000000000000:0000', '0A', 20),
      row(`${v6('0100007F')}:1B59`, `${v6('0100007F')}:C350`, '01', 21),
    ].join('\n'),
  ),
];

test('a connection between two nodes is found, with the node that opened it', () => {
  const owners = new Map([
    ['11', 'n1'],
    ['20', 'n2'],
    ['21', 'n2'],
  ]);
  expect(connectionsBetween(sockets, owners)).toEqual([{ from: 'n1', to: 'n2', address: '127.0.0.1:7001' }]);
});

test('ignores connections within a node and from unrelated processes', () => {
  expect(connectionsBetween(sockets, new Map([['11', 'n1']]))).toEqual([]);
  const alone = new Map(['11', '20', '21'].map((inode) => [inode, 'n1']));
  expect(connectionsBetween(sockets, alone)).toEqual([]);
});
