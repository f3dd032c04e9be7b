// How a `faultline cluster` command reaches the `up` process: one HTTP request on loopback. Other users and web pages can connect
// to that port too, so a request needs the token.

import { randomBytes, timingSafeEqual } from 'node:crypto';
import { once } from 'node:events';
import { createServer, type IncomingMessage, request, type ServerResponse } from 'node:http';
import type { AddressInfo } from 'node:net';
import { json } from 'node:stream/consumers';
import { finished } from 'node:stream/promises';
import { errorMessage } from '../../../checkers/error-message.ts';
import { EnvironmentError } from '../../core/errors.ts';

export interface ControlAddress {
  readonly port: number;
  readonly token: string;
}

export type Reply =
  | { readonly kind: 'done'; readonly text: string; readonly exitCode: number; readonly scenario?: string }
  | { readonly kind: 'impossible' | 'failed'; readonly text: string };

/** `signal` is aborted when the command no longer waits for the reply. */
export type Serve = (words: readonly string[], signal: AbortSignal) => Promise<Reply>;

const host = '127.0.0.1';

/** Disposing waits for the open commands' replies. */
export async function openControlPort(serve: Serve): Promise<ControlAddress & AsyncDisposable> {
  const token = randomBytes(32).toString('hex');
  const open = new Set<Promise<void>>();
  const server = createServer((incoming, response) => {
    if (!hasToken(incoming, token)) return void response.writeHead(401, { Connection: 'close' }).end();
    const answered = answer(incoming, response, serve).finally(() => open.delete(answered));
    open.add(answered);
  });
  await once(server.listen(0, host), 'listening');
  return {
    port: (server.address() as AddressInfo).port,
    token,
    async [Symbol.asyncDispose]() {
      server.close();
      await Promise.all(open);
      server.closeAllConnections();
    },
  };
}

/** Throws EnvironmentError. */
export async function sendCommand({ port, token }: ControlAddress, words: readonly string[]): Promise<Reply> {
  try {
    const headers = { authorization: `Bearer ${token}` };
    const sent = request({ host, port, method: 'POST', headers, agent: false }).end(JSON.stringify(words));
    const [response] = (await once(sent, 'response')) as [IncomingMessage];
    if (response.statusCode !== 200) throw new Error(`HTTP status ${response.resume().statusCode}`);
    return (await json(response)) as Reply;
  } catch (cause) {
    throw new EnvironmentError(`"faultline cluster up" did not reply: ${errorMessage(cause)}`, { cause });
  }
}

function hasToken({ headers }: IncomingMessage, token: string): boolean {
  const given = Buffer.from(headers.authorization ?? '');
  const expected = Buffer.from(`Bearer ${token}`);
  return given.length === expected.length && timingSafeEqual(given, expected);
}

async function answer(incoming: IncomingMessage, response: ServerResponse, serve: Serve): Promise<void> {
  const closed = new AbortController();
  response.once('close', () => closed.abort());
  const reply = await json(incoming)
    .then((words) => serve(words as string[], closed.signal))
    .catch((error: unknown): Reply => ({ kind: 'failed', text: errorMessage(error) }));
  await finished(response.end(JSON.stringify(reply))).catch(() => {});
}
