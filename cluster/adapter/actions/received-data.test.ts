import { once } from 'node:events';
import { type AddressInfo, connect, createServer, Socket } from 'node:net';
import { expect, it } from 'vitest';
import { ReceivedData } from './received-data.ts';

const mayUnwrapHistory = (): boolean => !Object.hasOwn(Socket.prototype, 'push');

it('sees a reply on a connection that was opened before it, and leaves sockets as it found them', async () => {
  await using server = createServer((peer) => peer.pipe(peer)).listen(0, '127.0.0.1');
  await once(server, 'listening');
  const socket = connect((server.address() as AddressInfo).port, '127.0.0.1');
  await once(socket, 'connect');
  const digestOf = async (text: string): Promise<string | undefined> => {
    using data = new ReceivedData(new AbortController().signal);
    socket.write(text);
    await once(socket, 'data');
    return data.digest();
  };
  const [first, same, other] = [await digestOf('a'), await digestOf('a'), await digestOf('b')];
  socket.end();
  expect(first).toBe(same);
  expect(first).not.toBe(other);
  expect(mayUnwrapHistory()).toBe(true);
});

it('stops when its call times out, without disturbing the next one', () => {
  const timeout = new AbortController();
  const hanging = new ReceivedData(timeout.signal);
  const next = new ReceivedData(new AbortController().signal);
  timeout.abort();
  hanging[Symbol.dispose]();
  expect(mayUnwrapHistory()).toBe(false);
  next[Symbol.dispose]();
  expect(mayUnwrapHistory()).toBe(true);
});
