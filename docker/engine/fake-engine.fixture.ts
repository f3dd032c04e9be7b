// A fake engine: a Unix socket server with scripted replies, for errors that are hard to provoke in a real engine.

import { mkdtempSync, rmSync } from 'node:fs';
import { createServer, type IncomingHttpHeaders, type IncomingMessage, type ServerResponse } from 'node:http';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

/** `METHOD /path`, without the query; `undefined` never answers. */
export type FakeAnswer = (
  request: string,
  query: URLSearchParams,
) => { readonly status: number; readonly body: unknown } | undefined;

export interface FakeEngine extends AsyncDisposable {
  /** The value for DOCKER_HOST. */
  readonly host: string;
  /** The requests, in order. */
  readonly requests: readonly string[];
  /** The requests with their headers. */
  readonly received: readonly ReceivedRequest[];
}

export interface ReceivedRequest {
  readonly request: string;
  readonly query: URLSearchParams;
  readonly headers: IncomingHttpHeaders;
  readonly socket: IncomingMessage['socket'];
}

/** The answers of a healthy engine without objects. */
export const healthy: FakeAnswer = (request) => {
  if (request === 'GET /version')
    return {
      status: 200,
      body: { Version: '20.10.24', ApiVersion: '1.41', Os: 'linux', KernelVersion: '6.1' },
    };
  if (request === 'GET /info')
    return { status: 200, body: { OperatingSystem: 'Nowhere', CgroupVersion: '2', Driver: 'overlay2' } };
  return { status: 404, body: { message: 'no such thing' } };
};

/** A string body is sent unchanged, other values as JSON. */
export async function fakeEngine(answer: FakeAnswer = healthy): Promise<FakeEngine> {
  const directory = mkdtempSync(join(tmpdir(), 'faultline-engine-'));
  const socket = join(directory, 'engine.sock');
  const requests: string[] = [];
  const received: ReceivedRequest[] = [];
  const server = createServer((request: IncomingMessage, response: ServerResponse) => {
    request.resume();
    const url = new URL(request.url ?? '/', 'http://engine');
    // Requests after the first ones name a version of the API.
    const asked = `${request.method} ${url.pathname.replace(/^\/v1\.\d+(?=\/)/, '')}`;
    requests.push(asked);
    received.push({
      request: asked,
      query: url.searchParams,
      headers: request.headers,
      socket: request.socket,
    });
    const given = answer(asked, url.searchParams);
    if (given === undefined) return;
    const { status, body } = given;
    request.once('end', () => {
      response.writeHead(status, { 'content-type': 'application/json' });
      response.end(typeof body === 'string' ? body : JSON.stringify(body));
    });
  });
  await new Promise<void>((resolve) => server.listen(socket, resolve));
  return {
    host: `unix://${socket}`,
    requests,
    received,
    async [Symbol.asyncDispose]() {
      server.closeAllConnections();
      await new Promise((resolve) => server.close(resolve));
      rmSync(directory, { recursive: true, force: true });
    },
  };
}
