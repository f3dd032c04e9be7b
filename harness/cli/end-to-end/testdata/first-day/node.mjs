// One node of a store in which only a leader serves. Usage: node.mjs ADDRESS ROLE [PEER…]
// `leader` serves, `follower` refuses, `fragile` crashes at its first write, and `cache` serves reads from its last answers.
// `standby` refuses until it has not heard from its first peer for five seconds.
import { createServer, request as send } from 'node:http';
import { text } from 'node:stream/consumers';

const [address, role, ...peers] = process.argv.slice(2);
const [host, port] = address.split(':');
const data = new Map();
let heardAt = Date.now();
let hasTakenOver = false;

// Resolves to undefined if the peer does not answer in time. Loading `fetch` would cost more than all else that a node does.
function ask(peer, op) {
  const options = { method: 'POST', signal: AbortSignal.timeout(300) };
  return new Promise((resolve, reject) => send(`http://${peer}`, options, resolve).on('error', reject).end(JSON.stringify(op)))
    .then(text)
    .catch(() => undefined);
}

async function viaPrimary(op) {
  const answer = await ask(peers[0], op);
  if (answer !== undefined) data.set(op.key, answer);
  return answer === undefined && op.value !== undefined ? [504, 'no primary'] : [200, data.get(op.key) ?? 'null'];
}

function answer(op) {
  if (op.key === undefined) return [200, 'null'];
  hasTakenOver ||= role === 'standby' && Date.now() - heardAt > 5000;
  if (role === 'follower' || (role === 'standby' && !hasTakenOver)) return [421, 'ask the leader'];
  if (role === 'cache') return viaPrimary(op);
  if (typeof op.value === 'string') return [400, 'values must be numbers'];
  if (op.value !== undefined) data.set(op.key, role === 'fragile' ? op.value.bytes.length : op.value);
  return [200, JSON.stringify(data.get(op.key) ?? null)];
}

// By default, an HTTP server wakes up twice a minute, and a run may wait a day for a lost write.
createServer({ connectionsCheckingInterval: 2 ** 30 }, async (request, response) => {
  const [status, body] = await answer(JSON.parse(await text(request)));
  response.writeHead(status).end(body);
}).listen(Number(port), host);

// Every node pings every other, so the traffic shows no leader.
for (const peer of peers)
  setInterval(async () => {
    if ((await ask(peer, {})) !== undefined && peer === peers[0]) heardAt = Date.now();
  }, 300);
