// n1 leads for good, and sends an empty Raft entry for each write. A follower that has restarted needs a snapshot of 5 MB.
// With the habit `drops`, it rejects each one for its size. With `burst`, it installs them, but the leader sends twenty at once.
// With `opaque`, the snapshot is unreadable and arrives after the last write, and the leader sends no heartbeats.
// With `huge`, the leader first transfers 120 MB from its memory, in equal chunks.
import { EventEmitter, once } from 'node:events';
import { createServer } from 'node:http';
import { json } from 'node:stream/consumers';
import { setTimeout as sleep } from 'node:timers/promises';

const [habit, name, listen, ...peers] = process.argv.slice(2);
const [host, port] = listen.split(':');
const term = 1;
const values = new Map();
const writes = new EventEmitter();
let length = 0;
let commit = 0;

async function call(peer, path, message) {
  const reply = await fetch(`http://${peer}/${path}`, { method: 'POST', body: JSON.stringify({ term, ...message }) });
  return reply.json();
}

async function requestVote(peer) {
  const request = { candidateId: name, lastLogIndex: 0, lastLogTerm: 0 };
  while (!(await call(peer, 'RequestVote', request).catch(() => false))) await sleep(100);
}

async function sendOpaqueSnapshot(peer) {
  await sleep(15_000);
  await fetch(`http://${peer}/blob`, { method: 'POST', body: Buffer.alloc(999, 200) });
  return commit;
}

async function sendFile(peer) {
  for (let chunk = 0; chunk < 120; chunk++) {
    await fetch(`http://${peer}/blob`, { method: 'POST', body: 'x'.repeat(1e6) });
    await sleep(100);
  }
}

async function sendSnapshot(peer) {
  if (habit === 'opaque') return sendOpaqueSnapshot(peer);
  if (habit === 'huge') await sendFile(peer);
  const last = commit;
  const snapshot = { leaderId: name, lastIncludedIndex: last, lastIncludedTerm: term, data: 'x'.repeat(5e6) };
  await Promise.all(Array.from({ length: habit === 'burst' ? 20 : 1 }, () => call(peer, 'InstallSnapshot', snapshot)));
  return last;
}

async function sendEntries(peer, prevLogIndex, count) {
  const entries = Array.from({ length: count }, () => ({ term }));
  const prevLogTerm = prevLogIndex === 0 ? 0 : term;
  await call(peer, 'AppendEntries', { leaderId: name, prevLogIndex, prevLogTerm, entries, leaderCommit: commit });
  return prevLogIndex + count;
}

async function replicate(peer) {
  let match = 0;
  let needsSnapshot = false;
  for (;;) {
    if (habit === 'opaque' && match === length) await once(writes, 'write');
    try {
      // The heartbeat fails while the follower is down.
      if (needsSnapshot) await sendEntries(peer, match, 0);
      match = await (needsSnapshot ? sendSnapshot(peer) : sendEntries(peer, match, length - match));
      commit = Math.max(commit, match);
      needsSnapshot = false;
    } catch {
      needsSnapshot = match > 0;
    }
    await sleep(100);
  }
}

function answer(path, { key, value }) {
  if (path === '/RequestVote') return { term, voteGranted: true };
  if (path !== '/') return { term, success: true };
  if (value === undefined) return values.get(key) ?? null;
  values.set(key, value);
  writes.emit('write');
  return ++length;
}

createServer(async (request, response) => {
  const { url } = request;
  const isRejected = url === '/' ? name !== 'n1' : url === '/InstallSnapshot' && habit === 'drops';
  if (isRejected) request.resume().on('end', () => response.writeHead(url === '/' ? 421 : 413).end());
  else if (url === '/blob') request.resume().on('end', () => response.end());
  else response.end(JSON.stringify(answer(url, await json(request))));
}).listen(Number(port), host);
if (name === 'n1') {
  await Promise.all(peers.map(requestVote));
  await Promise.all(peers.map(replicate));
}
