// Two tiers of a set. `server.mjs db HOST:PORT DIRECTORY` stores elements, and `server.mjs app HOST:PORT DB` forwards to it.
// With RETRY=1, the application server sends a request again after a timeout, so an element can be added twice.
import { appendFileSync, readFileSync } from 'node:fs';
import { createServer } from 'node:http';

const [role, listen, target] = process.argv.slice(2);

function store(path) {
  const [, key, value] = path.split('/');
  const file = `${target}/${key}`;
  appendFileSync(file, value === undefined ? '' : `${value},`, { flush: true });
  return value === undefined ? `[${readFileSync(file, 'utf8').slice(0, -1)}]` : 'null';
}

async function forward(path, attempts = process.env.RETRY === '1' ? 4 : 1) {
  try {
    return await (await fetch(`http://${target}${path}`, { signal: AbortSignal.timeout(400) })).text();
  } catch (error) {
    if (attempts === 1) throw error;
    return forward(path, attempts - 1);
  }
}

const [host, port] = listen.split(':');
createServer(async ({ url }, response) => {
  if (process.env.HANG === '1') return;
  try {
    response.end(role === 'db' ? store(url) : await forward(url));
  } catch (error) {
    response.writeHead(500).end(String(error));
  }
}).listen(Number(port), host);
