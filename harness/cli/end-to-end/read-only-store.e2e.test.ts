// A store that keeps running after its disk was full, but no longer accepts writes.

import { afterAll, beforeAll, expect, it } from 'vitest';
import { exitCodes } from '../../core/exit-codes.ts';
import { type WarmWorkplace, warmWorkplace } from './warm-simulator.fixture.ts';

/** After a failed write, it refuses each call for which the expression `refuses` is true, until it is restarted. */
const server = (refuses: string) => `
const { openSync, readFileSync, writeSync } = require('node:fs');
const [address, path] = process.argv.slice(1);
const log = openSync(path, 'as');
const values = new Map(readFileSync(path, 'utf8').split(';').slice(0, -1).map((entry) => entry.split('=')));
let hasFailed = false;
require('node:http').createServer(({ url }, reply) => {
  const [key, value] = url.split('=');
  try {
    if (hasFailed && ${refuses}) throw new Error('an earlier write failed');
    if (value !== undefined) {
      writeSync(log, url + ';');
      values.set(key, value);
    }
    reply.end(values.get(key) ?? 'null');
  } catch {
    hasFailed = true;
    reply.writeHead(500).end();
  }
}).listen(address.split(':')[1], address.split(':')[0]);`;

const adapter = (refuses: string) => `
async function call(url, signal) {
  const reply = await fetch(url, { signal });
  if (!reply.ok) throw new Error('HTTP ' + reply.status);
  return reply.json();
}
export default {
  name: 'mine',
  start: ({ listen, data }) => [process.execPath, '-e', ${JSON.stringify(server(refuses))}, listen.client, data + '/log'],
  read: ({ url }, key, signal) => call(url + '/' + key, signal),
  write: ({ url }, key, value, signal) => call(url + '/' + key + '=' + value, signal),
};`;

let place: WarmWorkplace;
beforeAll(async () => {
  place = await warmWorkplace();
});
afterAll(() => place[Symbol.asyncDispose]());

it.skipIf(process.platform !== 'linux').each([
  ['writes is restarted, and passes', 'value !== undefined', exitCodes.valid, 'read-only'],
  ['every call does not pass', 'true', exitCodes.unknown, 'needs-operator'],
])('a store that refuses %s', async (_, refuses, exitCode, excuse) => {
  await place.writeAdapter(adapter(refuses));
  const ended = await place.simulate(
    'register --system ./adapter.mjs --nodes 1 --nemesis disk-full --seed 1 --time-limit 4s --rate 10 --recovery-timeout 15s --final-timeout 2s --json',
  );
  expect(ended.exitCode).toBe(exitCode);
  expect(JSON.parse(ended.stdout).excused).toContainEqual(expect.objectContaining({ excuse }));
});
