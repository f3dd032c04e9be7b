// kv-server.mjs
import { createServer } from 'node:http';
import { text } from 'node:stream/consumers';

const [address, replay] = process.argv.slice(2);
const changes = [];
const watchers = new Set();

const [host, port] = address.split(':');
createServer(async (request, response) => {
  const { f, key, value } = JSON.parse(await text(request));
  const send = (message) => response.write(`${JSON.stringify(message)}\n`);
  if (f === 'watch') {
    const from = value?.from ?? changes.length + 1;
    const notify = (change) => {
      if (change.key.startsWith(key) && change.revision >= from) send({ events: [change] });
    };
    if (value?.from === undefined) send({ started: changes.length });
    if (replay === 'true') changes.forEach(notify);
    watchers.add(notify);
    response.on('close', () => watchers.delete(notify));
    return;
  }
  if (f === 'put') {
    const change = { key, value, revision: changes.length + 1 };
    changes.push(change);
    for (const notify of watchers) notify(change);
    send({ revision: change.revision });
  } else {
    const last = changes.findLast((change) => change.key === key);
    send({ value: last?.value, version: last?.revision, revision: changes.length });
  }
  response.end();
}).listen(Number(port), host);
