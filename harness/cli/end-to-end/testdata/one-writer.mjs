// A store for tests: the node db1 answers all requests from a file, and the others forward theirs to it. With `?cached`, they repeat
// their first answer for the key.

import { readFileSync, renameSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import { hostname } from 'node:os';

const port = 7000;
const isWriter = hostname() === 'db1';
const file = '/tmp/values.json';
const cache = {};
let values = {};
try {
  values = JSON.parse(readFileSync(file, 'utf8'));
} catch {
  // The first start.
}

const forward = (method, url, body) =>
  fetch(`http://db1:${port}${url}`, { method, body, signal: AbortSignal.timeout(1_000) });

createServer(async (request, response) => {
  const { method } = request;
  const [url, query] = request.url.split('?');
  let body = '';
  try {
    for await (const chunk of request) body += chunk;
  } catch {
    return; // The client has gone.
  }
  if (!isWriter) {
    if (query === 'cached' && url in cache) return void response.end(cache[url]);
    const answer = await forward(method, url, method === 'PUT' ? body : undefined).catch(() => undefined);
    const text = await answer?.text().catch(() => '');
    if (query === 'cached' && answer?.ok && text) cache[url] = text;
    response.writeHead(answer?.status ?? 504).end(text);
    return;
  }
  if (method === 'PUT') {
    values[url] = body;
    // A kill may come in the middle of a write.
    writeFileSync(`${file}.new`, JSON.stringify(values));
    renameSync(`${file}.new`, file);
  }
  response.writeHead(values[url] === undefined ? 404 : 200).end(values[url]);
}).listen(port, '0.0.0.0');

if (!isWriter) setInterval(() => forward('GET', '/alive').catch(() => undefined), 50);
