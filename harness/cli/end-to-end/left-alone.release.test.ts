// Stores that fail or exit without a fault: by an accepted crash, or by a clean exit that a restart policy follows.

import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { canSimulate } from '../../simulator/native/simulator.fixture.ts';
import { type WarmWorkplace, warmWorkplace } from './warm-simulator.fixture.ts';

/** Its first process crashes after a second. While the expression `isBroken` is true, every third write fails. */
const server = (isBroken: string) => `
const { appendFileSync, readFileSync } = require('node:fs');
const [address, path] = process.argv.slice(1);
appendFileSync(path, 'start;');
const entries = readFileSync(path, 'utf8').split(';').slice(0, -1);
const starts = entries.filter((entry) => entry === 'start').length;
const values = new Map(entries.map((entry) => entry.split('=')));
if (starts === 1) setTimeout(() => { console.error('panic: known bug'); process.exit(2); }, 1000);
let writes = 0;
require('node:http').createServer(({ url }, reply) => {
  const [key, value] = url.split('=');
  if (value !== undefined) {
    if (${isBroken} && ++writes % 3 === 0) return reply.writeHead(500).end();
    appendFileSync(path, url + ';');
    entries.push(url);
    values.set(key, value);
  }
  reply.end(values.get(key) ?? 'null');
}).listen(address.split(':')[1], address.split(':')[0]);`;

const start = (source: string) =>
  `start: ({ listen, data }) => [process.execPath, '-e', ${JSON.stringify(source)}, listen.client, data + '/log']`;

const adapter = (nodes: string) => `
async function call(url, signal) {
  const reply = await fetch(url, { signal });
  if (!reply.ok) throw new Error('HTTP ' + reply.status);
  return reply.json();
}
export default {
  name: 'mine',
  ${nodes},
  read: ({ url }, key, signal) => call(url + '/' + key, signal),
  write: ({ url }, key, value, signal) => call(url + '/' + key + '=' + value, signal),
};`;

/** Its first process exits without an error. It answers slowly once it has 90 writes, whatever the faults. */
const recycling = `
const { appendFileSync, existsSync, readFileSync } = require('node:fs');
const [address, path] = process.argv.slice(1);
if (!existsSync(path)) setTimeout(() => process.exit(0), 5500);
appendFileSync(path, '');
const entries = readFileSync(path, 'utf8').split(';').slice(0, -1);
require('node:http').createServer(({ url }, reply) => {
  const [key, value] = url.split('=');
  if (value !== undefined) {
    appendFileSync(path, url + ';');
    entries.push(url);
  }
  const stored = entries.findLast((entry) => entry.startsWith(key + '='))?.split('=')[1];
  setTimeout(() => reply.end(stored ?? 'null'), entries.length > 90 ? 250 : 0);
}).listen(address.split(':')[1], address.split(':')[0]);`;

/** Its first process fails a third of its writes. */
const curedByRestart = `
const { appendFileSync, existsSync, readFileSync } = require('node:fs');
const [address, path] = process.argv.slice(1);
const isFirst = !existsSync(path);
let calls = 0;
appendFileSync(path, '');
const values = new Map(readFileSync(path, 'utf8').split(';').map((entry) => entry.split('=')));
require('node:http').createServer(({ url }, reply) => {
  if (isFirst && url.includes('=') && ++calls % 3 === 0) return reply.writeHead(500).end();
  const [key, value] = url.split('=');
  if (value !== undefined) {
    appendFileSync(path, url + ';');
    values.set(key, value);
  }
  reply.end(values.get(key) ?? 'null');
}).listen(address.split(':')[1], address.split(':')[0]);`;

/** Its session expires after 30 idle seconds, which is in the quiet time. So is the exit of its worker. */
const sessionAdapter = `
const app = \`
let [usedAt, hasExpired] = [Date.now(), false];
require('node:http').createServer(({ url }, reply) => {
  if (url === '/cart') [usedAt, hasExpired] = [Date.now(), hasExpired || Date.now() - usedAt > 30_000];
  reply.end(url === '/cart' && hasExpired ? 'expired' : 'ok');
}).listen(process.argv[1].split(':')[1], process.argv[1].split(':')[0]);\`;
const call = (url, signal) => fetch(url, { signal }).then((reply) => reply.text());
export default {
  name: 'mine',
  clients: 'app',
  roles: {
    app: { start: ({ listen }) => [process.execPath, '-e', app, listen.client] },
    worker: { restart: 'always', start: () => [process.execPath, '-e', 'setTimeout(() => {}, 60_000)'] },
  },
  definite: ['expired'],
  actions: {
    async cart({ url }, _, signal) {
      if ((await call(url + '/cart', signal)) === 'expired') throw new Error('expired');
    },
    browse: ({ url }, _, signal) => call(url, signal),
  },
  eventually: { 'it answers': ({ url }, _, signal) => call(url, signal) },
};`;

/** Two nodes of a set, which fetch each other's values. The second exits after a second, and fetches none while `isBroken` is true. */
const replica = (exitCode: number, isBroken: string) => `
const { appendFileSync, readFileSync } = require('node:fs');
const [address, path, peer, name] = process.argv.slice(1);
appendFileSync(path, 'start;');
const entries = readFileSync(path, 'utf8').split(';').slice(0, -1);
const starts = entries.filter((entry) => entry === 'start').length;
const values = new Set(entries.filter((entry) => entry !== 'start'));
const isSecond = name.endsWith('2');
if (isSecond && starts === 1) setTimeout(() => process.exit(${exitCode}), 1000);
function add(value) {
  if (!values.has(value)) appendFileSync(path, value + ';');
  values.add(value);
}
setInterval(() => {
  if (isSecond && ${isBroken}) return;
  fetch('http://' + peer).then((reply) => reply.json()).then((all) => all.forEach(add), () => {});
}, 500);
require('node:http').createServer(({ url }, reply) => {
  if (url !== '/') add(url.slice(1));
  reply.end(JSON.stringify([...values]));
}).listen(address.split(':')[1], address.split(':')[0]);`;

const replicaAdapter = (source: string, restart: string) => `
const call = (url, signal) => fetch(url, { signal }).then((reply) => reply.json());
export default {
  name: 'mine',
  roles: {
    app: {
      count: 2,
      restart: '${restart}',
      start: ({ listen, data, peers, name }) =>
        [process.execPath, '-e', ${JSON.stringify(source)}, listen.client, data + '/log', peers[0].client, name],
    },
  },
  objects: {
    set: {
      add: async ({ url }, { key, value }, signal) => void (await call(url + '/' + key + '=' + value, signal)),
      read: async ({ url }, { key }, signal) =>
        (await call(url, signal)).filter((each) => each.startsWith(key + '=')).map((each) => Number(each.split('=')[1])),
    },
  },
};`;

describe.skipIf(!canSimulate())('a store that', { timeout: 300_000 }, () => {
  let place: WarmWorkplace;
  beforeAll(async () => {
    place = await warmWorkplace();
  });
  afterAll(() => place[Symbol.asyncDispose]());

  it.each([
    ['fails writes after a kill, is invalid', 'starts > 2'],
    ['fails writes once it is full, is invalid too', 'entries.length > 70'],
  ])('%s', async (_, isBroken) => {
    await place.writeAdapter(adapter(start(server(isBroken))));
    const { stdout } = await place.simulate(
      'register --system ./adapter.mjs --nodes 1 --nemesis kill --seed 1 --time-limit 12s --rate 20 --recovery-timeout 5s --continue-after ["crashes"] --json',
    );
    expect(JSON.parse(stdout).checklist).toContainEqual(
      expect.objectContaining({
        name: 'n1',
        status: 'violated',
        detail: expect.stringContaining('HTTP 500'),
      }),
    );
  });

  it('slows down as it fills, is valid', async () => {
    await place.writeAdapter(adapter(`roles: { app: { count: 1, restart: 'always', ${start(recycling)} } }`));
    const { stdout } = await place.simulate(
      'register --system ./adapter.mjs --nemesis kill --seed 1 --time-limit 16s --rate 20 --recovery-timeout 5s',
    );
    expect(stdout).toMatch(/^VALID[^]*app stayed slow.*also happens without faults/m);
  });

  it('fails calls only until its first restart, does not pass', async () => {
    await place.writeAdapter(adapter(start(curedByRestart)));
    const { stdout } = await place.simulate(
      'register --system ./adapter.mjs --nodes 1 --nemesis kill --seed 1 --time-limit 6s --rate 20',
    );
    expect(stdout).toMatch(/^UNKNOWN: n1 kept failing calls: at the end of the warm-up.*HTTP 500/m);
  });

  it('lets a session expire meanwhile, is valid', async () => {
    await place.writeAdapter(sessionAdapter);
    const { stdout } = await place.simulate(
      'actions --system ./adapter.mjs --nemesis pause:app --seed 1 --time-limit 12s --rate 20 --recovery-timeout 5s',
    );
    expect(stdout).toMatch(/^VALID[^]*expired.*also happens without faults/m);
  });

  it.each([
    ['has a replica that stays behind after a kill', 2, 'starts > 2'],
    ['has a replica that stays behind once it is full', 2, 'values.size > 60'],
    ['has a replica that stays behind after its clean exit', 0, 'starts > 1'],
  ])('%s, did not catch up', async (_, exitCode, isBroken) => {
    await place.writeAdapter(replicaAdapter(replica(exitCode, isBroken), 'always'));
    const { stdout } = await place.simulate(
      'set --system ./adapter.mjs --allow stale --nemesis kill:all --seed 1 --time-limit 12s --rate 20 --final-timeout 2s --continue-after ["crashes"] --json',
    );
    expect(JSON.parse(stdout).checklist).toContainEqual(
      expect.objectContaining({
        status: 'violated',
        detail: expect.stringContaining('app-2 did not catch up'),
      }),
    );
  });
});
