// One node of the store. Clients POST a command as JSON, or GET the node's status.
import * as fs from 'node:fs';
import { createServer } from 'node:http';
import { json } from 'node:stream/consumers';
import * as timers from 'node:timers';
import { parseArgs } from 'node:util';
import { loadStore, traceOnce } from './inject.mjs';

const { values: args } = parseArgs({
  options: {
    id: { type: 'string' },
    data: { type: 'string' },
    http: { type: 'string' },
    raft: { type: 'string' },
    // ID=host:port, once for each other node.
    peer: { type: 'string', multiple: true, default: [] },
    'snapshot-entries': { type: 'string', default: '50' },
    'pre-vote': { type: 'string', default: 'true' },
    bug: { type: 'string' },
    trace: { type: 'string' },
  },
});

const { Machine, Raft, Storage, Transport, parseAddress } = await loadStore(args.bug, traceOnce(args));
const addresses = new Map(args.peer.map((peer) => peer.split('=')));
const transport = new Transport(addresses);
const raft = new Raft({
  id: args.id,
  peers: [...addresses.keys()],
  storage: new Storage(fs, args.data),
  transport,
  machine: new Machine(),
  timers,
  random: Math.random,
  log: console.log,
  snapshotEntries: Number(args['snapshot-entries']),
  preVote: args['pre-vote'] === 'true',
});

// Returns an HTTP status and a body. After 400 or 421, the command had no effect.
async function serve(request) {
  if (request.method === 'GET') {
    const { role, currentTerm: term, commitIndex, lastApplied: appliedIndex, leader, machine } = raft;
    return [200, { role, term, commitIndex, appliedIndex, matchIndex: leader?.matchIndex, hash: machine.hash() }];
  }
  const command = await json(request).catch(() => null);
  if (!['read', 'write', 'cas'].includes(command?.op)) return [400, { error: 'bad command' }];
  if (!raft.leader) return [421, { error: 'not the leader' }];
  return new Promise((resolve, reject) => raft.leader.submit(command, { resolve, reject })).then(
    (result) => [200, { result }],
    (error) => {
      // After a failed system call, the state on disk is unknown, so the node must stop.
      if (error.syscall) throw error;
      return [503, { error: error.message }];
    },
  );
}

transport.listen(args.raft, (message) => raft.receive(message));
createServer(async (request, response) => {
  const [status, body] = await serve(request);
  response.writeHead(status, { 'content-type': 'application/json' }).end(JSON.stringify(body));
}).listen(parseAddress(args.http));
