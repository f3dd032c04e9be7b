// Node.js 20's `fetch` compiles its HTTP parser during its first connection, and misses a close in that time, so that the request never
// settles. Docker's port proxy closes every connection at once until the server listens, which made an adapter's first call hang.

import { once } from 'node:events';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';

const timeoutMs = 10_000;

let warmUp: Promise<void> | undefined;

/** Makes one request on loopback, once in a process. If that fails, the first call may only be slow. */
export function warmUpFetch(): Promise<void> {
  warmUp ??= fetchFromOwnServer().catch(() => undefined);
  return warmUp;
}

async function fetchFromOwnServer(): Promise<void> {
  const server = createServer((_, response) => response.writeHead(204, { connection: 'close' }).end());
  try {
    await once(server.listen(0, '127.0.0.1'), 'listening');
    const { port } = server.address() as AddressInfo;
    await fetch(`http://127.0.0.1:${port}`, { signal: AbortSignal.timeout(timeoutMs) });
  } finally {
    server.close();
  }
}
