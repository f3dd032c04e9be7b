// A custom workload that declares only a generator and a checker still gets the recovery check.

import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { exitCodes } from '../../core/exit-codes.ts';
import { canSimulate } from '../../simulator/native/simulator.fixture.ts';
import { type WarmWorkplace, warmWorkplace } from './warm-simulator.fixture.ts';

/** After a restart, it refuses each call for which the expression `refuses` is true. */
const server = (refuses: string) => `
const { appendFileSync, existsSync, readFileSync } = require('node:fs');
const [address, path] = process.argv.slice(1);
const isRestart = existsSync(path);
appendFileSync(path, '');
require('node:http').createServer(({ url }, reply) => {
  if (isRestart && ${refuses}) return reply.writeHead(500).end();
  if (url === '/visit') appendFileSync(path, '.');
  reply.end(String(readFileSync(path).length));
}).listen(address.split(':')[1], address.split(':')[0]);`;

const adapter = (refuses: string) => `
const call = (path) => async ({ url }, _, signal) => {
  const reply = await fetch(url + path, { signal });
  if (!reply.ok) throw new Error('HTTP ' + reply.status);
  return reply.json();
};
export default {
  name: 'visits',
  start: ({ listen, data }) => [process.execPath, '-e', ${JSON.stringify(server(refuses))}, listen.client, data + '/log'],
  objects: { visits: { visit: call('/visit'), read: call('/') } },
};`;

const workload = `
export default ({ mix, repeat, stream }) => ({
  object: 'visits',
  generator: mix(stream, repeat({ f: 'visit' }), repeat({ f: 'read' })),
  checker(history) {
    const counts = [...history].filter(({ type, f }) => type === 'ok' && f === 'visit').map(({ value }) => value);
    return { validity: new Set(counts).size === counts.length ? 'valid' : 'invalid', summary: 'compared the counts' };
  },
});`;

describe.skipIf(!canSimulate())('a custom workload', { timeout: 300_000 }, () => {
  let place: WarmWorkplace;
  beforeAll(async () => {
    place = await warmWorkplace();
    await writeFile(join(place.path, 'visits.mjs'), workload);
  });
  afterAll(() => place[Symbol.asyncDispose]());

  it.each([
    ['passes a store that recovers', 'false', exitCodes.valid, 'VALID: visits passed'],
    ['fails one that refuses writes', "url === '/visit'", exitCodes.violation, 'INVALID: did not recover'],
    ['fails one that refuses every call', 'true', exitCodes.violation, 'INVALID: did not recover'],
  ])('%s after a restart', async (_, refuses, exitCode, verdict) => {
    await place.writeAdapter(adapter(refuses));
    const ended = await place.simulate(
      './visits.mjs --system ./adapter.mjs --nodes 1 --nemesis kill --seed 1 --time-limit 8s --rate 10 --recovery-timeout 15s',
    );
    expect(ended.stdout).toContain(verdict);
    expect(ended.exitCode).toBe(exitCode);
  });
});
