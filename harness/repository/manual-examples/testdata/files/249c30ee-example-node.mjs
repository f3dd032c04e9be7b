// The example node: a toy store, so that the adapter runs as it is. Delete this
// file once the adapter starts your own system.
import { openSync, readFileSync, truncateSync, writeSync } from 'node:fs';
import { text } from 'node:stream/consumers';
import { setTimeout as sleep } from 'node:timers/promises';

// An import would also load `fetch`, which slows down each of the many restarts.
const http = process.getBuiltinModule('node:http');

// The primary holds all data and gets no third argument. Other nodes forward to it.
const [listen, dataDirectory, primary] = process.argv.slice(2);

/** Each operation maps the current value of a key to [new value, result]. */
const operations = {
  read: (current) => [current, current],
  write: (_current, value) => [value],
  cas: (current, [from, to]) => (current === from ? [to, true] : [current, false]),
  delete: () => [undefined],
};

const values = new Map();
function apply({ f, key, value }) {
  const [next, result = null] = operations[f](values.get(key), value);
  values.set(key, next);
  return JSON.stringify(result);
}

// Operations are synced to this log before they are acknowledged, and replayed on restart.
const logPath = `${dataDirectory}/operations.jsonl`;
const log = openSync(logPath, 'as');
// A power loss can tear the last entry, which was never acknowledged.
const bytes = readFileSync(logPath);
const end = bytes.lastIndexOf('\n') + 1;
truncateSync(logPath, end);
for (const entry of bytes.toString('utf8', 0, end).split('\n')) {
  if (entry) apply(JSON.parse(entry));
}

let isPrimaryReachable = true;

async function askPrimary(method, body, signal) {
  const reply = await new Promise((resolve, reject) => {
    http.request(`http://${primary}`, { method, signal }, resolve).on('error', reject).end(body);
  });
  return [reply.statusCode, await text(reply)];
}

async function handle(request) {
  const body = await text(request);
  if (request.method === 'GET') return [200, 'pong'];
  if (!primary) {
    writeSync(log, `${body}\n`);
    return [200, apply(JSON.parse(body))];
  }
  // The request is not forwarded, so this failure is definite.
  if (!isPrimaryReachable) return [503, 'the primary is unreachable'];
  return askPrimary('POST', body);
}

const [host, port] = listen.split(':');
http.createServer(async (request, response) => {
  // After any other error, the operation may or may not have taken effect.
  const [status, body] = await handle(request).catch((error) => [500, String(error)]);
  response.writeHead(status).end(body);
}).listen(Number(port), host);

while (primary) {
  await sleep(250);
  const ping = askPrimary('GET', '', AbortSignal.timeout(500));
  isPrimaryReachable = await ping.then(() => true, () => false);
  if (!isPrimaryReachable) {
    console.error('lost the database');
    process.exit(1);
  }
}
