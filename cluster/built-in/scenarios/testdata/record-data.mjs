// Runs three nodes of an earlier version on loopback, and prints a module for simulator/features/earlier-data/ with their files,
// and with the answers that they gave afterward.
//
//   node record-data.mjs NAME VERSION SERVER_MAIN_JS [FLAG…]

import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { createServer } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { brotliCompressSync } from 'node:zlib';

const [name, writtenBy, main, ...given] = process.argv.slice(2);
const flags = ['--cluster=earlier', ...given];
const root = mkdtempSync(join(tmpdir(), 'faultline-record-'));
/** n1 has the final state in a snapshot, n3 only in its log, and n2 needs both. */
const snapshotEvery = { n1: 1, n2: 18, n3: 10_000 };
const nodes = Object.keys(snapshotEvery);

async function freeAddress() {
  const server = createServer().listen(0, '127.0.0.1');
  await once(server, 'listening');
  const { port } = server.address();
  server.close();
  return `127.0.0.1:${port}`;
}

const addresses = {};
for (const id of nodes) addresses[id] = { client: await freeAddress(), peer: await freeAddress() };

function start(id) {
  const args = [
    `--id=${id}`,
    `--data=${join(root, id)}`,
    `--listen-client=${addresses[id].client}`,
    `--listen-peer=${addresses[id].peer}`,
    ...nodes.filter((peer) => peer !== id).map((peer) => `--peer=${peer}=${addresses[peer].peer}`),
    `--snapshot-every=${snapshotEvery[id]}`,
    '--segment-bytes=4096',
    '--election-ms=2000',
  ];
  return spawn(process.execPath, [main, ...args, ...flags], { stdio: 'ignore' });
}

/** Returns the body of the reply, or the code of its error. */
async function ask([line, body]) {
  const [method, path] = line.split(' ');
  const reply = await fetch(`http://${addresses.n1.client}${path}`, { method, body: JSON.stringify(body) });
  if (reply.status >= 500) throw new Error(`${line}: ${await reply.text()}`);
  const answer = await reply.json();
  return answer.error?.code ?? answer;
}

const inSession = ([line, body], session, sequence) => [`${line}?session=${session}&sequence=${sequence}`, body];

const commands = [
  ['PUT /registers/json', { nested: [1, null, 'ü😀'], a: 0.5 }],
  ['POST /registers/list/append', 'a'],
  ['POST /registers/sum/add', -3],
  ['POST /registers/json/add', 1],
  ['POST /registers/sum/cas', { from: -3, to: 10 }],
  ['POST /registers/absent/cas', { from: null, to: 1 }],
];

/** Uses every kind of log entry. A version refuses the requests that it does not know. Returns the requests that show the state. */
async function write() {
  const open = async (idleMs) => (await ask(['POST /sessions', { idleMs }])).session;
  const [lasting, closed, expired] = [await open(3_600_000), await open(3_600_000), await open(10)];
  await ask(['PUT /registers/early', null]);
  await ask(['PUT /registers/large', 'x'.repeat(2_000)]);
  for (const command of commands) await ask(command);
  await ask(['POST /membership', { add: 'n4', address: '127.0.0.1:1' }]);
  await ask(['POST /membership', { remove: 'n4' }]);
  await ask([`DELETE /sessions/${closed}`]);
  // The last append exceeds the limit of a list.
  for (let n = 0; n < 17; n++) await ask(['POST /registers/long/append', 'x'.repeat(62_000)]);
  // The last result is too large for a session to keep.
  const retried = [...commands, ['POST /registers/large/add', 1]].map((each, n) => inSession(each, lasting, n + 1));
  for (const command of retried) await ask(command);
  await ask(['PUT /registers/deleted', 1]);
  const then = [{ op: 'delete', key: 'deleted' }, { op: 'add', key: 'sum', amount: 5 }];
  await ask(['POST /txn', { if: [{ key: 'early', version: 0 }], then }]);
  await ask(['POST /txn', { if: [{ key: 'sum', absent: true }], else: [{ op: 'append', key: 'list', value: 'b' }] }]);
  await ask(['POST /txn', { then: [{ op: 'write', key: 'early', value: 1 }, { op: 'add', key: 'list', amount: 1 }] }]);
  for (let shard = 0; shard < 16; shard += 2) await ask(['POST /shards', { shard, to: 1 }]);
  await ask(['POST /registers/list/append', 'c']);
  return [
    ...['early', 'json', 'list', 'sum', 'absent', 'deleted'].map((key) => [`GET /registers/${key}`]),
    ['POST /txn', { then: ['early', 'list', 'sum'].map((key) => ({ op: 'read', key })) }],
    ...retried.slice(1, 3),
    ...[closed, expired].map((session) => inSession(commands[2], session, 1)),
  ];
}

function filesOf(id) {
  const entries = readdirSync(join(root, id), { recursive: true, withFileTypes: true });
  const paths = entries
    .filter((entry) => entry.isFile() && entry.name !== 'lock' && !entry.name.endsWith('.tmp'))
    .map((entry) => join(entry.parentPath, entry.name));
  return paths.map((path) => [path.slice(join(root, id).length + 1), readFileSync(path, 'latin1')]);
}

const processes = nodes.map(start);
try {
  // Every group elects its leader.
  await sleep(12_000);
  const requests = await write();
  await sleep(2_000);
  const text = JSON.stringify(Object.fromEntries(nodes.map((id) => [id, Object.fromEntries(filesOf(id))])));
  const steps = [];
  for (const request of requests) steps.push({ request, expected: await ask(request) });
  const files = brotliCompressSync(text).toString('base64');
  const data = { writtenBy, flags, steps: steps.filter(({ expected }) => expected !== 'not-found'), files };
  process.stdout.write(`// Recorded by scenarios/testdata/record-data.mjs. Never change it to make a check pass.

import type { EarlierData } from './earlier-data.ts';

export const ${name}: EarlierData = ${JSON.stringify(data)};
`);
} finally {
  for (const child of processes) child.kill('SIGKILL');
  await Promise.all(processes.map((child) => child.exitCode ?? once(child, 'exit')));
  rmSync(root, { recursive: true });
}
