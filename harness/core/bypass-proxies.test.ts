// With the dispatcher that Node sets for NODE_USE_ENV_PROXY=1, and a proxy that nothing listens on.

import { createServer, type Server } from 'node:http';
import type { AddressInfo } from 'node:net';
import { EnvHttpProxyAgent, getGlobalDispatcher, setGlobalDispatcher } from 'undici';
import { afterAll, afterEach, beforeAll, expect, test, vi } from 'vitest';
import { bypassProxies } from './bypass-proxies.ts';

const defaults = getGlobalDispatcher();
let server: Server;
let url: string;

beforeAll(async () => {
  server = createServer((_request, response) => response.end('the node'));
  await new Promise<void>((resolve) => {
    server.listen(0, '127.0.0.1', resolve);
  });
  url = `http://127.0.0.1:${(server.address() as AddressInfo).port}/`;
});

afterAll(() => {
  setGlobalDispatcher(defaults);
  server.closeAllConnections();
  server.close();
});

afterEach(() => {
  vi.unstubAllEnvs();
});

function useProxy(noProxy: string): void {
  for (const [name, value] of [
    ['http_proxy', 'http://127.0.0.1:1'],
    ['no_proxy', noProxy],
    ['NO_PROXY', noProxy],
  ] as const)
    vi.stubEnv(name, value);
  setGlobalDispatcher(new EnvHttpProxyAgent());
}

test("an adapter's fetch bypasses the proxy for nodes, and existing exceptions are kept", async () => {
  useProxy('example.org, .internal');
  await expect(fetch(url)).rejects.toThrow();
  bypassProxies('127.0.0.1');
  bypassProxies('127.0.0.1');
  expect(await (await fetch(url)).text()).toBe('the node');
  expect(process.env['NO_PROXY']).toBe('example.org,.internal,127.0.0.1');
  expect(process.env['no_proxy']).toBe(process.env['NO_PROXY']);
});

test('without a proxy the environment stays as it is', () => {
  for (const name of ['http_proxy', 'https_proxy', 'all_proxy', 'HTTP_PROXY', 'HTTPS_PROXY', 'ALL_PROXY'])
    vi.stubEnv(name, '');
  vi.stubEnv('NO_PROXY', 'example.org');
  bypassProxies('10.0.0.1');
  expect(process.env['NO_PROXY']).toBe('example.org');
});
