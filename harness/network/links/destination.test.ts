import { once } from 'node:events';
import { type AddressInfo, connect, createServer, type Socket } from 'node:net';
import { beforeEach, expect, it, onTestFinished } from 'vitest';
import type { Address } from '../../core/environment.ts';
import { needsLinux } from '../../core/needs-linux.fixture.ts';
import { silentConnections } from '../../core/process/tcp-sockets.ts';
import type { HelperConnection } from '../helper/helper-connection.ts';
import { destinationOf } from './destination.ts';

/** For a step that must succeed, and for one that never can. */
const [longMs, shortMs] = [60_000, 1_000];

beforeEach((context) => needsLinux(context, '/proc/net/tcp'));

async function serve(onConnection: (socket: Socket) => void = () => {}): Promise<Address> {
  const server = createServer((socket) => onConnection(socket.on('error', () => {})));
  onTestFinished(() => void server.close());
  await once(server.listen(0, '127.0.0.1'), 'listening');
  return { host: '127.0.0.1', port: (server.address() as AddressInfo).port };
}

/** The helper of a node in this network namespace. `beforeAnswer` runs each time that it is asked. */
function helperOf({ port }: Address, beforeAnswer = async () => {}): Pick<HelperConnection, 'ask'> {
  const ask = async () => {
    await beforeAnswer();
    return silentConnections(port);
  };
  return { ask } as Pick<HelperConnection, 'ask'>;
}

async function openClient(node: Address): Promise<Socket> {
  const socket = connect(node);
  onTestFinished(() => void socket.destroy());
  await once(socket, 'connect');
  return socket;
}

it('finds a node that greets its clients, also behind a proxy', async () => {
  const node = await serve((socket) => socket.resume().write('hello'));
  const proxy = await serve((socket) => {
    const onward = connect(node).on('error', () => {});
    socket.on('close', () => onward.destroy());
    socket.pipe(onward).pipe(socket);
  });
  for (const address of [node, proxy])
    expect(await destinationOf(address, helperOf(node), node.port, longMs)).toBe('node');
});

it('finds nothing at a closed port', async () => {
  const node = await serve();
  const closed = { ...node, host: '127.0.0.2' };
  expect(await destinationOf(closed, helperOf(node), node.port, longMs)).toBe('nowhere');
});

it('sends no data to another server, and does not mistake new idle clients of the node for its own', async () => {
  const received: Buffer[] = [];
  const [node, other] = [
    await serve(),
    await serve((socket) => socket.on('data', (data: Buffer) => received.push(data))),
  ];
  const helper = helperOf(node, async () => {
    await openClient(node);
  });
  expect(await destinationOf(other, helper, node.port, shortMs)).toBe('elsewhere');
  expect(received).toEqual([]);
});

it('ignores clients that have sent data', async () => {
  const node = await serve((socket) => socket.pipe(socket));
  const [silent, talking] = [await openClient(node), await openClient(node)];
  talking.write('hello');
  await once(talking, 'data');
  expect(silentConnections(node.port)).toEqual([`127.0.0.1:${silent.localPort}`]);
});
