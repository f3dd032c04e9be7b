// The addresses at which curl reaches the built-in register. They pass each request on to its node, and note which keys it may
// change, because the history will lack that change.

import { once } from 'node:events';
import { createServer, type IncomingMessage, request, type Server, type ServerResponse } from 'node:http';
import type { AddressInfo } from 'node:net';
import { unescape } from 'node:querystring';
import { pipeline } from 'node:stream/promises';
import { isJsonObject, type Json, parseJson } from '../../../checkers/json.ts';
import type { Node } from '../../core/environment.ts';

export interface Relays extends Disposable {
  /** By node. */
  readonly urls: ReadonlyMap<string, string>;
  readonly changedKeys: ReadonlySet<string>;
}

/** The register rejects a longer body. */
const maxBodyBytes = 16 * 1024 * 1024;

export async function openRelays(nodes: readonly Node[]): Promise<Relays> {
  const urls = new Map<string, string>();
  const changedKeys = new Set<string>();
  const servers: Server[] = [];
  for (const node of nodes) {
    const server = createServer((incoming, response) => {
      relay(node, incoming, response, changedKeys).catch(() => response.destroy());
    });
    servers.push(server);
    await once(server.listen(0, '127.0.0.1'), 'listening');
    urls.set(node.name, `http://127.0.0.1:${(server.address() as AddressInfo).port}`);
  }
  return {
    urls,
    changedKeys,
    [Symbol.dispose]() {
      for (const server of servers) server.close().closeAllConnections();
    },
  };
}

/** Those in the path `/registers/KEY`, and in the changes of a transaction. */
export function keysChangedBy(method: string, url: string, body: string): readonly string[] {
  if (method === 'GET' || method === 'HEAD') return [];
  const [, key] = /^\/registers\/([^/?]+)/.exec(url) ?? [];
  if (key !== undefined) return [unescape(key)];
  const transaction = parseJson(body);
  const operations = isJsonObject(transaction) ? [transaction['then'], transaction['else']].flat() : [];
  return operations.flatMap((each: Json | undefined) =>
    isJsonObject(each) && each['op'] !== 'read' && typeof each['key'] === 'string' ? [each['key']] : [],
  );
}

async function relay(
  node: Node,
  incoming: IncomingMessage,
  response: ServerResponse,
  changedKeys: Set<string>,
): Promise<void> {
  const { method = 'GET', url: path = '/', headers } = incoming;
  const body = await bodyOf(incoming);
  for (const key of keysChangedBy(method, path, body.toString())) changedKeys.add(key);
  const { host, port } = node.endpoint('client');
  const sent = request({ host, port, method, path, headers, agent: false }).end(body);
  sent.on('error', () => response.destroy());
  response.once('close', () => sent.destroy());
  const [reply] = (await once(sent, 'response')) as [IncomingMessage];
  await pipeline(reply, response.writeHead(reply.statusCode ?? 502, reply.headers));
}

async function bodyOf(incoming: IncomingMessage): Promise<Buffer> {
  const chunks: Buffer[] = [];
  let bytes = 0;
  for await (const chunk of incoming as AsyncIterable<Buffer>) {
    bytes += chunk.length;
    if (bytes > maxBodyBytes) throw new RangeError('the body is too long');
    chunks.push(chunk);
  }
  return Buffer.concat(chunks);
}
