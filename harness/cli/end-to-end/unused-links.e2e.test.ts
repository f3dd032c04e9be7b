// Tests stores whose nodes do not use the links that faults act on. Such faults have no effect, so they must not count.

import { chmod, copyFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { exitCodes } from '../../core/exit-codes.ts';
import { type Workplace, workplace } from './compiled-tool.fixture.ts';
import { eachFaultOnce, threeNodes } from './real-time.fixture.ts';
import { runIn } from './tool-in-process.fixture.ts';

let place: Workplace;

/** Nodes that never communicate: the clients hold the data. */
const silentStore = `
const data = new Map();
const server = "const [host, port] = process.argv[1].split(':'); require('net').createServer((s) => s.on('error', () => {})).listen(port, host)";
export default {
  name: 'silent',
  start: ({ listen }) => ['node', '-e', server, listen.client],
  read: (at, key) => data.get(key),
  write: (at, key, value) => void data.set(key, value),
};`;

/** All nodes forward requests to the first one, at its own address instead of the one in `peers`. */
const directStore = `
let first;
export default {
  name: 'one-node',
  start({ name, listen, peers, data }) {
    if (name === 'n1') first = listen.client;
    const way = name === 'n1' ? [] : ['--peer', 'n1=' + first];
    return [import.meta.dirname + '/program', '--id', name, '--data', data, '--listen', listen.client, ...way];
  },
  async read({ url }, key, signal) {
    const reply = await fetch(url + '/' + key, { signal });
    if (reply.status === 404) return undefined;
    if (!reply.ok) throw new Error('HTTP ' + reply.status);
    return Number(await reply.text());
  },
  async write({ url }, key, value, signal) {
    const reply = await fetch(url + '/' + key, { method: 'PUT', body: String(value), signal });
    if (!reply.ok) throw new Error('HTTP ' + reply.status);
  },
};`;

async function run(file: string, targets: Readonly<Record<string, string>>) {
  const faults = await eachFaultOnce(place.path, threeNodes, targets);
  return place.start('test', 'register', '--system', file, '--rate', '40', ...faults);
}

beforeAll(async () => {
  place = await workplace();
  const program = new URL('../../../cluster/adapter/testdata/my-store.cjs', import.meta.url);
  await copyFile(fileURLToPath(program), join(place.path, 'program'));
  await chmod(join(place.path, 'program'), 0o755);
  await chmod(place.path, 0o755);
  await writeFile(join(place.path, 'silent.mjs'), silentStore);
  await writeFile(join(place.path, 'direct.mjs'), directStore);
});
afterAll(() => place[Symbol.asyncDispose]());

const unused = /^UNKNOWN: .*\bpartition had no effect: n1, n2 and n3 were not using the links between them/;

describe('network faults', { timeout: 300_000 }, () => {
  it('have no effect on nodes that never communicate, and the verdict says so', async () => {
    const { exitCode, stdout } = await run('silent.mjs', { partition: 'one', slow: 'all' });
    expect(stdout).toMatch(unused);
    expect(stdout).toContain('slow had no effect: ');
    expect(stdout).toMatch(/connect to each other only at the addresses in `peers`/);
    expect(stdout).toContain('partition never applied');
    expect(exitCode).toBe(exitCodes.unknown);
    const directory = /^Check: +faultline check (\S+)$/m.exec(stdout)?.[1] ?? '';
    const again = await runIn(place.path, ['check', directory]);
    expect(again.stdout.split('\n')[0]).toBe(stdout.split('\n')[0]);
    expect(again.exitCode).toBe(exitCodes.unknown);
  });

  it('have no effect on nodes that bypass them, and the verdict names the connection', async () => {
    const { exitCode, stdout } = await run('direct.mjs', { partition: 'one' });
    const connection =
      process.platform === 'linux'
        ? /partition had no effect: n[23] is connected to n1 directly at 127\.0\.0\.1:\d+, bypassing the proxy/
        : unused;
    expect(stdout).toMatch(connection);
    expect(exitCode).toBe(exitCodes.unknown);
  });
});
