// One node of a store in which only a leader serves. Usage: node.mjs ADDRESS ROLE [PEER…]
// `leader` serves, `follower` refuses, `fragile` crashes at its first write, and `cache` serves reads from its last answers.
// `standby` refuses until it has not heard from its first peer for five seconds.
import { createServer } from 'node:http';
import { text } from 'node:stream/consumers';

const [address, role, ...peers] = process.argv.slice(2);
const [host, port] = address.split(':');
const data = new Map();
let heardAt = Date.now();
let hasTakenOver = false;

async function viaPrimary(op) {
  const options = { method: 'POST', body: JSON.stringify(op), signal: AbortSignal.timeout(300) };
  const answer = await fetch(`http://${peers[0]}`, options).then((reply) => reply.text(), () => undefined);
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

createServer(async (request, response) => {
  const [status, body] = await answer(JSON.parse(await text(request)));
  response.writeHead(status).end(body);
}).listen(Number(port), host);

// Every node pings every other, so the traffic shows no leader.
setInterval(() => {
  for (const peer of peers)
    fetch(`http://${peer}`, { method: 'POST', body: '{}', signal: AbortSignal.timeout(300) })
      .then((reply) => reply.text())
      .then(() => peer === peers[0] && (heardAt = Date.now()), () => {});
}, 300);
