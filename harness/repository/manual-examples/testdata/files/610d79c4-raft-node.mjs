// A small key-value store on Raft, without snapshots or membership changes. Reads go through the log.
// It has a bug: unless SAVE_VOTE is true, a node forgets its vote when it restarts.
// Usage: node raft-node.mjs NAME ADDRESS DIRECTORY SAVE_VOTE PEER_ADDRESS...
import { appendFileSync, readFileSync, truncateSync } from 'node:fs';
import { createServer, request } from 'node:http';
import { json } from 'node:stream/consumers';

const [name, address, directory, saveVote, ...peers] = process.argv.slice(2);
const journal = `${directory}/journal.jsonl`;
const isMajority = (count) => count > (peers.length + 1) / 2;

// Persistent state. The first entry is a placeholder, so that indexes start at 1.
const state = { term: 0, votedFor: '' };
const log = [{ term: 0, key: '', value: null, deletes: false }];

let role = 'follower';
let commitIndex = 0;
let electionTimer;
let followers = [];
const values = new Map();
const waitingClients = new Map();

function restore({ from = log.length, entries = [], ...changes }) {
  Object.assign(state, changes);
  log.splice(from, Infinity, ...entries);
}

function save(record) {
  appendFileSync(journal, `${JSON.stringify(record)}\n`, { flush: true });
  restore(record);
}

function recover() {
  const text = readFileSync(journal, { encoding: 'utf8', flag: 'a+' });
  const complete = text.slice(0, text.lastIndexOf('\n') + 1);
  for (const line of complete.split('\n').slice(0, -1)) restore(JSON.parse(line));
  // A crash may have left half a record, or a whole one that is not synced yet.
  truncateSync(journal, Buffer.byteLength(complete));
  appendFileSync(journal, '', { flush: true });
}

function observeTerm(term) {
  if (term <= state.term) return;
  save({ term, votedFor: '' });
  role = 'follower';
}

/** Returns nothing if the peer does not answer, or if the term has changed meanwhile. */
async function send(peer, path, message) {
  const { term } = state;
  const reply = await new Promise((resolve, reject) => {
    const options = { method: 'POST', signal: AbortSignal.timeout(500) };
    request(`http://${peer}${path}`, options, (response) => resolve(json(response)))
      .on('error', reject)
      .end(JSON.stringify({ term, ...message }));
  }).catch(() => undefined);
  if (reply) observeTerm(reply.term);
  return state.term === term ? reply : undefined;
}

function resetElectionTimer() {
  clearTimeout(electionTimer);
  electionTimer = setTimeout(campaign, 500 + Math.random() * 500);
}

function campaign() {
  resetElectionTimer();
  if (role === 'leader') return;
  role = 'candidate';
  save({ term: state.term + 1, votedFor: name });
  const lastLogIndex = log.length - 1;
  const message = { candidateId: name, lastLogIndex, lastLogTerm: log[lastLogIndex].term };
  let votes = 1;
  peers.forEach(async (peer) => {
    const reply = await send(peer, '/vote', message);
    if (!reply?.voteGranted || role !== 'candidate' || !isMajority(++votes)) return;
    role = 'leader';
    followers = peers.map((each) => ({ peer: each, nextIndex: log.length, matchIndex: 0, isBusy: false }));
    followers.forEach(replicate);
  });
}

function onVoteRequest({ term, candidateId, lastLogIndex, lastLogTerm }) {
  observeTerm(term);
  const ownTerm = log[log.length - 1].term;
  const isUpToDate = lastLogTerm > ownTerm || (lastLogTerm === ownTerm && lastLogIndex >= log.length - 1);
  const voteGranted = term === state.term && isUpToDate && ['', candidateId].includes(state.votedFor);
  if (voteGranted) {
    if (saveVote === 'true') save({ votedFor: candidateId });
    else state.votedFor = candidateId; // The bug.
    resetElectionTimer();
  }
  return { term: state.term, voteGranted };
}

async function replicate(follower) {
  if (role !== 'leader' || follower.isBusy) return;
  const prevLogIndex = follower.nextIndex - 1;
  const entries = log.slice(follower.nextIndex);
  const message = { prevLogIndex, prevLogTerm: log[prevLogIndex].term, entries, leaderCommit: commitIndex };
  follower.isBusy = true;
  const reply = await send(follower.peer, '/append', message);
  follower.isBusy = false;
  if (!reply) return;
  if (reply.success) follower.matchIndex = prevLogIndex + entries.length;
  follower.nextIndex = follower.matchIndex + 1;
  const copies = 1 + followers.filter(({ matchIndex }) => matchIndex >= follower.matchIndex).length;
  if (isMajority(copies) && log[follower.matchIndex].term === state.term) commit(follower.matchIndex);
  if (follower.nextIndex < log.length) await replicate(follower);
}

function onAppend({ term, prevLogIndex, prevLogTerm, entries, leaderCommit }) {
  observeTerm(term);
  if (term < state.term) return { term: state.term, success: false };
  role = 'follower';
  resetElectionTimer();
  if (log[prevLogIndex]?.term !== prevLogTerm) return { term, success: false };
  const firstNew = entries.findIndex((entry, offset) => log[prevLogIndex + 1 + offset]?.term !== entry.term);
  if (firstNew >= 0) save({ from: prevLogIndex + 1 + firstNew, entries: entries.slice(firstNew) });
  commit(Math.min(leaderCommit, prevLogIndex + entries.length));
  return { term, success: true };
}

function commit(index) {
  while (commitIndex < index) {
    const entry = log[++commitIndex];
    if (entry.deletes) values.delete(entry.key);
    else if (entry.value !== null) values.set(entry.key, entry.value);
    waitingClients.get(entry)?.({ value: values.get(entry.key) });
    waitingClients.delete(entry);
  }
}

/** A command without a value is a read, unless it deletes. */
function onCommand({ key, value = null, deletes }) {
  if (role !== 'leader') return { error: 'not the leader' };
  const entry = { term: state.term, key, value, deletes };
  save({ entries: [entry] });
  followers.forEach(replicate);
  return new Promise((resolve) => waitingClients.set(entry, resolve));
}

const routes = {
  '/vote': onVoteRequest,
  '/append': onAppend,
  '/command': onCommand,
  '/status': () => ({ term: state.term, role, commitIndex }),
};

recover();
resetElectionTimer();
setInterval(() => followers.forEach(replicate), 150);
const [host, port] = address.split(':');
createServer(async (incoming, response) => {
  const route = routes[incoming.url ?? ''];
  const message = await json(incoming).catch(() => undefined);
  if (route && message) response.end(JSON.stringify(await route(message)));
  else response.writeHead(400).end();
}).listen(Number(port), host);
