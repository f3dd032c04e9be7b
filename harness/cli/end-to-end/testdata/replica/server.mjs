// server.mjs CLIENT PEER DATA PRIMARY: n1 keeps a log of adds. The replica copies it whenever it is asked anything, but not after a restart.

import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { createServer, get } from 'node:http';
import { json } from 'node:stream/consumers';

const [client, peer, data, primary] = process.argv.slice(2);
const file = `${data}/log`;
const isRestart = existsSync(file);
let log = isRestart ? JSON.parse(readFileSync(file, 'utf8')) : [];
writeFileSync(file, JSON.stringify(log));

const askPrimary = (path) => new Promise((resolve, reject) => get(`http://${primary}${path}`, (reply) => resolve(json(reply))).on('error', reject));

async function answer(path) {
  const [, verb, key, value] = path.split('/');
  if (primary === undefined) {
    if (verb === 'add') log.push([key, Number(value)]);
    return log;
  }
  if (verb !== 'local') return askPrimary(path);
  if (!isRestart) writeFileSync(file, JSON.stringify((log = await askPrimary('/local'))));
  return log;
}

// By default, an HTTP server wakes up twice a minute, and a run waits a day for the replica.
const options = { connectionsCheckingInterval: 2 ** 30 };

for (const address of [client, peer]) {
  const [host, port] = address.split(':');
  createServer(options, async ({ url }, reply) => reply.end(JSON.stringify(await answer(url)))).listen(Number(port), host);
}
