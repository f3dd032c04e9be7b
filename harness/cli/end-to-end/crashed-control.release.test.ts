// A store whose accepted crash comes so early that the control run has hardly any calls before it, and one that exits cleanly.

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

describe.skipIf(!canSimulate())('a store that exits early, and', { timeout: 300_000 }, () => {
  let place: WarmWorkplace;
  beforeAll(async () => {
    place = await warmWorkplace();
  });
  afterAll(() => place[Symbol.asyncDispose]());

  it.each([
    ['fails writes after a kill, did not come back', 'starts > 2', 'violated'],
    ['fails writes once it is full, is not accused', 'entries.length > 70', 'not-shown'],
  ])('%s', async (_, isBroken, status) => {
    await place.writeAdapter(adapter(start(server(isBroken))));
    const { stdout } = await place.simulate(
      'register --system ./adapter.mjs --nodes 1 --nemesis kill --seed 1 --time-limit 12s --rate 20 --recovery-timeout 5s --continue-after ["crashes"] --json',
    );
    expect(JSON.parse(stdout).checklist).toContainEqual(
      expect.objectContaining({ name: 'n1', status, detail: expect.stringContaining('HTTP 500') }),
    );
  });

  it('slows down as it fills, is not accused', async () => {
    await place.writeAdapter(adapter(`roles: { app: { count: 1, restart: 'always', ${start(recycling)} } }`));
    const { stdout } = await place.simulate(
      'register --system ./adapter.mjs --nemesis kill --seed 1 --time-limit 16s --rate 20 --recovery-timeout 5s',
    );
    expect(stdout).toMatch(/^UNKNOWN: app stayed slow.*only after a node exited/m);
  });
});
