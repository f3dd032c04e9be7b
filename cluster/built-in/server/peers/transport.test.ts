// How a node handles connections that do not come from its peers. The scenario tests cover the rest.

import { once } from 'node:events';
import { type AddressInfo, createServer, type Socket, connect as tcpConnect } from 'node:net';
import { expect, onTestFinished, test } from 'vitest';
import * as fc from '../../../../checkers/fast-check.fixture.ts';
import { realHost } from '../real-host/real-host.ts';
import { encodeFrame } from './frames.ts';
import { type PeerFrame, protocolVersion } from './peer-frame.ts';
import { Transport } from './transport.ts';

const life = { incarnation: '0123456789abcdef', join: 0 };
const hello = { kind: 'hello', version: protocolVersion, cluster: 'c', from: 'n2', to: 'n1', life };
const vote: PeerFrame = { kind: 'raft', message: { kind: 'vote', term: 3, granted: true } };

/** The node n1 with the peer n2. */
async function node() {
  const free = createServer().listen(0, '127.0.0.1');
  await once(free, 'listening');
  const { port } = free.address() as AddressInfo;
  await new Promise((resolve) => free.close(resolve));
  const log: string[] = [];
  const frames: PeerFrame[] = [];
  const transport = new Transport({
    host: { ...realHost, log: (line) => log.push(line) },
    cluster: 'c',
    id: 'n1',
    peers: new Map([['n2', { host: '127.0.0.1', port: 1 }]]),
    identity: () => life,
    admit: () => true,
    metJoin: () => 0,
    onFrame: (_from, frame) => frames.push(frame),
  });
  await transport.listen({ host: '127.0.0.1', port });
  onTestFinished(() => transport.close());
  const dialed = async (...payloads: readonly unknown[]): Promise<Socket> => {
    const socket = tcpConnect(port, '127.0.0.1').on('error', () => {});
    onTestFinished(() => void socket.destroy());
    await once(socket, 'connect');
    socket.write(Buffer.concat(payloads.map((payload) => encodeFrame(payload))));
    return socket.resume();
  };
  return { transport, log, frames, dialed };
}

test('refuses unknown nodes, other clusters, wrong addressees and missing hellos', async () => {
  const { log, frames, dialed } = await node();
  for (const [payload, complaint] of [
    [vote, 'no hello'],
    [{ ...hello, cluster: 'other' }, 'a hello for cluster "other", this is "c"'],
    [{ ...hello, to: 'n3' }, 'a hello for node "n3", this is "n1"'],
    [{ ...hello, from: 'n9' }, 'a hello from node "n9", which is not a peer'],
    [{ ...hello, from: 'x'.repeat(5_000) }, `a hello from node "${'x'.repeat(64)}…"`],
    [{ ...hello, version: 8 }, `a hello with protocol version 8, ours is ${protocolVersion}`],
    [{ kind: 'hello', cluster: 'c' }, `a hello with protocol version 1, ours is ${protocolVersion}`],
    [{ ...hello, life: {} }, 'a hello that is not valid'],
  ] as const) {
    await once(await dialed(payload, vote), 'close');
    expect(log.at(-1)).toContain(complaint);
  }
  expect(frames).toEqual([]);
});

test('logs repeated refusals once, and again after the peers have changed', async () => {
  const { transport, log, dialed } = await node();
  const knock = async (): Promise<unknown> => once(await dialed({ ...hello, from: 'n9' }), 'close');
  for (const _ of [1, 2, 3]) await knock();
  expect(log).toEqual([
    'closed the connection from an unknown peer: a hello from node "n9", which is not a peer',
  ]);
  transport.setPeers(new Map());
  await knock();
  expect(log).toHaveLength(2);
});

test('invalid bytes only close their own connection', async () => {
  const { frames, dialed } = await node();
  const valid = await dialed(hello);
  const bytes = fc.uint8Array({ minLength: 1, maxLength: 64 });
  await fc.assert(
    fc.property(fc.boolean(), bytes, async (greets, garbage) => {
      const socket = await dialed(...(greets ? [hello] : []));
      socket.end(garbage);
      await once(socket, 'close');
    }),
    { numRuns: 30 },
  );
  valid.write(encodeFrame(vote));
  await expect.poll(() => frames, { timeout: 20_000 }).toEqual([vote]);
});
