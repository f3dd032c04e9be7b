// The Faultline adapter for server.go.
//
// Even unchanged, this store can fail `faultline fuzz` and `faultline gate`, because hashicorp/raft
// has three known bugs. Faultline finds them in version 1.1.2, which Debian 12 has. They were
// reported in 2026, so expect them in newer versions too, unless their issues name a fix.
//
// https://github.com/hashicorp/raft/issues/695: a heartbeat races with the main loop.
//   Symptom: "n3's term decreased without a restart". More rarely, logs diverge, or a node "had
//   stored" an entry "and then asked for votes" without it.
//   To go on: accept the decreasing term until a date, in faultline.config.mjs:
//     expectedViolations: [
//       { signature: 'invariant: term-decreased', reason: 'hashicorp/raft#695', until: 'YYYY-MM-DD' },
//     ],
//   A command with `--system` ignores that file while it has `fallback: true`. The rarer symptoms
//   stay red, and only a fix in the library ends them. A bug in your storage can look the same.
//
// https://github.com/hashicorp/raft/issues/696: a leadership transfer never ends.
//   Symptom: "did not recover", and writes fail with "leadership transfer in progress".
//   To go on: fuzz with --except transfer.
//
// https://github.com/hashicorp/raft/issues/697: a former leader installs snapshots forever.
//   Symptom: "did not catch up", "did not recover" or "a healthy majority served nothing", and
//   one node logs "Installed remote snapshot" over and over. That node may also list old members.
//   To go on: remove `takeSnapshot` below, and fuzz with --settings snapshotEntries=8192. That
//   leaves your Snapshot and Restore untested, so also fuzz with snapshots, and read each finding.
//
// For a gate, set `except` and `settings` in the `fuzz` entry of faultline.config.mjs. Do not add
// the stalls of 696 and 697 to expectedViolations: that would accept your own stalls too.
import { execFileSync } from 'node:child_process';

const folder = import.meta.dirname;
// With --env sim, this file is loaded again inside the simulation.
if (process.env.FAULTLINE_SIMULATION === undefined) {
  // Without cgo, the binary runs in any container.
  const env = { ...process.env, CGO_ENABLED: '0' };
  execFileSync('go', ['build', '-o', 'server', 'server.go'], {
    cwd: folder,
    env,
    stdio: 'inherit',
  });
}

async function send(url, options) {
  const reply = await fetch(url, options);
  if (reply.ok || reply.status === 404 || reply.status === 409) return reply;
  // The server answers 421 if the request has no effect, now or later.
  const definite = reply.status === 421;
  const reason = (await reply.text()).trim();
  throw Object.assign(new Error(reason), { definite, leader: reply.headers.get('leader') });
}

/** Sends a command that only the leader executes to every node. */
async function sendToLeader({ nodes, reach }, what, signal) {
  const urls = nodes.map(({ client }) => `${reach(client).url}/raft/${what}`);
  const replies = await Promise.allSettled(urls.map((url) => send(url, { method: 'POST', signal })));
  if (replies.some(({ status }) => status === 'fulfilled')) return;
  throw new Error(replies.map(({ reason }, i) => `${nodes[i].name}: ${reason.message}`).join('; '));
}

export default {
  name: 'hashicorp-raft',
  // `faultline fuzz` draws from these values; the first is the default.
  settings: { trailingLogs: [100, 5], snapshotEntries: [8192, 1] },
  start({ name, listen, data, allNodes, rejoins, settings }) {
    const own = ['-id', name, '-data', data, '-listen', listen.client, '-raft', listen.peer];
    const all = allNodes.flatMap((node) => ['-node', `${node.name}=${node.peer}`]);
    const tuning = [
      `-trailing-logs=${settings.trailingLogs}`,
      `-snapshot-entries=${settings.snapshotEntries}`,
    ];
    return [`${folder}/server`, ...own, ...all, ...tuning, ...(rejoins ? ['-join'] : [])];
  },
  // Faultline checks Raft's rules on the messages between the nodes.
  raft: true,
  clientsFollowLeader: true,
  neverLogged: ['http: panic serving', 'DATA RACE'],

  async read({ url }, key, signal) {
    const reply = await send(`${url}/keys/${key}`, { signal });
    return reply.status === 404 ? undefined : reply.text();
  },
  write: ({ url }, key, value, signal) =>
    send(`${url}/keys/${key}`, { method: 'PUT', body: String(value), signal }),
  async cas({ url }, key, from, to, signal) {
    const body = new URLSearchParams({ from, to });
    return (await send(`${url}/keys/${key}`, { method: 'POST', body, signal })).ok;
  },
  delete: ({ url }, key, signal) => send(`${url}/keys/${key}`, { method: 'DELETE', signal }),
  // One fuzz trial writes strings of up to this size in place of integers.
  maxValueBytes: 500_000,

  // For the invariants: one leader per term, no regression, equal hashes.
  status: async ({ url }, signal) => (await send(`${url}/raft/status`, { signal })).json(),

  // For faults that target the leader, and --nemesis membership,transfer,snapshot.
  leads: async ({ url }, signal) => (await send(`${url}/raft/leads`, { signal })).json(),
  members: async ({ url }, signal) => (await send(`${url}/raft/members`, { signal })).json(),
  leave: (node, signal) => sendToLeader(node, `leave?id=${node.name}`, signal),
  rejoin: (node, signal) => sendToLeader(node, `join?id=${node.name}`, signal),
  transferLeadership: ({ url }, to, signal) =>
    send(`${url}/raft/transfer?id=${to.name}`, { method: 'POST', signal }),
  takeSnapshot: ({ url }, signal) => send(`${url}/raft/snapshot`, { method: 'POST', signal }),
};
