// Records what real gRPC and HTTP/2 implementations send to each other over loopback.

import { once } from 'node:events';
import { type AddressInfo, connect, createServer, type Socket } from 'node:net';
import { fileURLToPath } from 'node:url';
import * as grpc from '@grpc/grpc-js';
import { loadSync, type ServiceDefinition } from '@grpc/proto-loader';
import type { Conversation } from '../../conversation.fixture.ts';
import type { Project, Side } from '../../protocol.ts';

const directory = fileURLToPath(new URL('./testdata', import.meta.url));
export const project: Project = { directories: [directory] };

/** `talk` gets the address of a relay to the port, and must open one connection. */
export async function record(port: number, talk: (address: string) => Promise<void>): Promise<Conversation> {
  const turns: [Side, Buffer][] = [];
  const sockets: Socket[] = [];
  const forward = (side: Side, from: Socket, to: Socket): void => {
    sockets.push(from.setNoDelay());
    from.on('data', (bytes: Buffer) => turns.push([side, bytes]));
    from.on('error', () => to.destroy()).pipe(to);
  };
  const relay = createServer((caller) => {
    const callee = connect(port, '127.0.0.1');
    forward('caller', caller, callee);
    forward('callee', callee, caller);
  });
  await once(relay.listen(0, '127.0.0.1'), 'listening');
  try {
    await talk(`127.0.0.1:${(relay.address() as AddressInfo).port}`);
    return turns;
  } finally {
    relay.close();
    for (const socket of sockets) socket.destroy();
  }
}

/** A call without responses fails. */
export type ScriptedCall = readonly [
  method: string,
  requests: readonly object[],
  responses: readonly object[],
];

/** Makes one call after the other. All kinds of call look alike on the wire, so each is made as a pair of streams. */
export async function recordCalls(
  calls: readonly ScriptedCall[],
  compression: keyof typeof grpc.compressionAlgorithms = 'identity',
): Promise<Conversation> {
  const service = loadSync(`${directory}/raft.proto`, { keepCase: true })[
    'replication.Election'
  ] as ServiceDefinition;
  const server = new grpc.Server();
  const pending = calls.map(([, , responses]) => responses);
  const respond = (call: grpc.ServerDuplexStream<object, object>): void => {
    call.resume().on('end', () => {
      const responses = pending.shift() ?? [];
      for (const response of responses) call.write(response);
      if (responses.length > 0) call.end();
      else call.emit('error', { code: grpc.status.ABORTED });
    });
  };
  for (const { path, responseSerialize, requestDeserialize } of Object.values(service))
    server.register(path, respond, responseSerialize, requestDeserialize, 'bidi');
  const port = await new Promise<number>((resolve, reject) => {
    server.bindAsync('127.0.0.1:0', grpc.ServerCredentials.createInsecure(), (error, bound) =>
      error ? reject(error) : resolve(bound),
    );
  });
  return record(port, async (address) => {
    const client = new grpc.Client(`ipv4:${address}`, grpc.credentials.createInsecure(), {
      'grpc.default_compression_algorithm': grpc.compressionAlgorithms[compression],
      'grpc.enable_http_proxy': 0,
    });
    for (const [method, requests] of calls) {
      const { path, requestSerialize, responseDeserialize } = service[method] as ServiceDefinition[string];
      const call = client.makeBidiStreamRequest(path, requestSerialize, responseDeserialize);
      for (const request of requests) call.write(request);
      await new Promise((resolve) => call.on('status', resolve).on('error', resolve).resume().end());
    }
    client.close();
  }).finally(() => server.forceShutdown());
}
