import http from 'node:http';
import { json } from 'node:stream/consumers';
import { asLeader, Gateway } from './gateway.mjs';
import { nameOf } from './membership.mjs';
import { RaftNode } from './node.mjs';
import { serve, splitAddress } from './rpc.mjs';

const options = JSON.parse(process.argv[2]);
const node = new RaftNode(options);
const gateway = new Gateway(node);

const rpcs = {
  requestVote: (request) => node.onRequestVote(request),
  appendEntries: (request) => node.onAppendEntries(request),
  installSnapshot: (request) => node.onInstallSnapshot(request),
  timeoutNow: (request) => node.onTimeoutNow(request),
  forward: async (request) => ({ outcome: await gateway.onForward(request) }),
};

function status() {
  const replicators = [...(node.leader?.replicators ?? [])];
  return {
    id: node.id,
    term: node.term,
    role: node.role,
    commitIndex: node.commitIndex,
    appliedIndex: node.commitIndex,
    matchIndex: Object.fromEntries(replicators.map(([id, { matchIndex }]) => [nameOf(id), matchIndex])),
    hash: node.state.hash(),
    voters: node.membership.latest.voters,
  };
}

const routes = {
  '/read': ({ key }) => gateway.submit({ f: 'read', key }),
  '/write': ({ key, value }) => gateway.submit({ f: 'write', key, value }),
  '/cas': ({ key, expected, value }) => gateway.submit({ f: 'cas', key, expected, value }),
  '/delete': ({ key }) => gateway.submit({ f: 'delete', key }),
  '/status': () => ({ result: status() }),
  '/snapshot': () => ({ result: node.takeSnapshot(0) }),
  '/add': ({ id }) => asLeader(node, (leader) => leader.addVoter(id)),
  '/remove': ({ id }) => asLeader(node, (leader) => leader.removeVoter(id)),
  '/transfer': ({ name }) => asLeader(node, (leader) => leader.transferTo(name)),
};

async function respond(request, response) {
  const body = await json(request).catch(() => undefined);
  const route = routes[request.url];
  if (!body || !route) return response.writeHead(400).end('bad request');
  const { result = null, refused, unknown } = await route(body);
  if (refused) response.writeHead(421).end(refused);
  else if (unknown) response.writeHead(504).end(unknown);
  else response.end(JSON.stringify(result));
}

serve(options.listen.peer, (request) =>
  request.recipient === node.id ? rpcs[request.type](request) : { wrongRecipient: true },
);
http.createServer({ keepAliveTimeout: 0 }, respond).listen(splitAddress(options.listen.client));
