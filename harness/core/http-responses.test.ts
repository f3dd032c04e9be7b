import { once } from 'node:events';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { afterAll, expect, test } from 'vitest';
import { lightFetch } from '../simulator/fetch/light-fetch.ts';
import { httpStatusBehind, withHttpStatus } from './http-responses.ts';

const server = createServer(({ url = '' }, response) => {
  response.writeHead(Number(url.slice(1)), { location: '/201' }).end();
}).listen(0, '127.0.0.1');
await once(server, 'listening');
const { port } = server.address() as AddressInfo;
afterAll(() => {
  server.closeAllConnections();
  server.close();
});

test.each([
  ["Node's fetch", fetch],
  ["the simulator's fetch", lightFetch(fetch)],
])('concurrent calls that share connections of %s each get their last status', async (_, send) => {
  const statusAfter = async (...paths: number[]) => {
    const outcome = await withHttpStatus(async () => {
      for (const path of paths) await (await send(`http://127.0.0.1:${port}/${path}`)).text();
      return {};
    });
    return httpStatusBehind(outcome);
  };
  for (let round = 0; round < 3; round++) {
    const calls = [statusAfter(503), statusAfter(503, 200), statusAfter(307), statusAfter()];
    expect(await Promise.all(calls)).toEqual([503, 200, 201, undefined]);
  }
});
