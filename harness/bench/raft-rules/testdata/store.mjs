// The Faultline adapter. RAFT_BUG names a bug to inject, and RAFT_BUG_TRACE a file that logs when it is triggered.
import { resolve } from 'node:path';
import { editsOf } from './inject.mjs';

const bug = process.env.RAFT_BUG;
const trace = process.env.RAFT_BUG_TRACE;
// An unknown name fails here, before any node starts.
editsOf(bug);

const status = async ({ url }, signal) => (await fetch(url, { signal })).json();

async function submit({ url }, command, signal) {
  const reply = await fetch(url, { method: 'POST', body: JSON.stringify(command), signal });
  const { result, error } = await reply.json();
  if (reply.ok) return result;
  throw Object.assign(new Error(error), { status: reply.status });
}

export default {
  name: 'node-store',
  raft: true,
  settings: { snapshotEntries: [50, 5], preVote: [true, false] },
  start: ({ name, data, listen, peers, settings }) => [
    process.execPath,
    `${import.meta.dirname}/server.mjs`,
    `--id=${name}`,
    `--data=${data}`,
    `--http=${listen.client}`,
    `--raft=${listen.peer}`,
    ...peers.map((other) => `--peer=${other.name}=${other.peer}`),
    `--snapshot-entries=${settings.snapshotEntries}`,
    `--pre-vote=${settings.preVote}`,
    ...(bug ? [`--bug=${bug}`] : []),
    ...(trace ? [`--trace=${resolve(import.meta.dirname, trace)}`] : []),
  ],
  read: (node, key, signal) => submit(node, { op: 'read', key }, signal),
  write: (node, key, value, signal) => submit(node, { op: 'write', key, value }, signal),
  cas: (node, key, from, to, signal) => submit(node, { op: 'cas', key, from, to }, signal),
  definite: [421],
  clientsFollowLeader: true,
  leads: async (node, signal) => (await status(node, signal)).role === 'leader',
  status,
};
