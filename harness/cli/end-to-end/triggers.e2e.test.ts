// What a fault at a trigger lets happen, as the nodes' own logs show it.

import { readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { canSimulate } from '../../simulator/native/simulator.fixture.ts';
import { workplace } from './compiled-tool.fixture.ts';

/** For a write to the key `tcp` or `udp`, a node stores the value, syncs it, sends it to its peer, and replies. */
const server = `
const fs = require('node:fs');
const [data, ...addresses] = process.argv.slice(2);
const [[host, port], [, ownPort], [peer, peerPort]] = addresses.map((address) => address.split(':'));
const file = fs.openSync(data + '/log', 'a+');
fs.fsyncSync(fs.openSync(data, 'r'));
console.log('> has [' + fs.readFileSync(file) + ']');
const got = (bytes) => [...String(bytes)].forEach((value) => console.log('> got ' + value));
const datagrams = require('node:dgram').createSocket('udp4', got).bind(ownPort, host);
require('node:net').createServer((socket) => socket.on('data', got).on('error', () => {})).listen(ownPort, host);
let stream;
require('node:http').createServer(async ({ url }, response) => {
  const [, key, value] = url.split('/');
  if (key !== 'tcp' && key !== 'udp') return response.end();
  fs.writeSync(file, value);
  fs.fsyncSync(file);
  stream ??= require('node:net').connect({ port: peerPort, host: peer, noDelay: true });
  await new Promise((sent) => (key === 'tcp' ? stream.write(value, sent) : datagrams.send(value, peerPort, peer, sent)));
  response.end();
}).listen(port, host);`;

const adapter = `
const values = new Map();
export default {
  name: 'relay',
  start: ({ data, listen, peers }) => [process.execPath, import.meta.dirname + '/server.cjs', data, listen.client, listen.peer, peers[0].peer],
  read: ({ url }, key) => fetch(url).then(() => values.get(key)),
  write: ({ url }, key, value) => fetch(url + '/' + key + '/' + value).then(() => void values.set(key, value)),
};`;

async function play(verbs: string, steps: string, environment = 'sim') {
  await using place = await workplace();
  await writeFile(join(place.path, 'server.cjs'), server);
  await writeFile(join(place.path, 'store.mjs'), adapter);
  await writeFile(join(place.path, 'steps.mjs'), `export async function scenario({ ${verbs} }) {${steps}}`);
  const { stdout, stderr, exitCode } = await place.start(
    ...`test ./steps.mjs --system ./store.mjs --env ${environment} --nodes 2 --seed 1`.split(' '),
    ...'--rate 10 --warm-up 500ms --without laps'.split(' '),
  );
  const read = (file: string) => readFile(join(place.path, 'faultline-runs/latest', file), 'utf8');
  const logOf = async (node: string) => (await read(`nodes/${node}/log.txt`)).match(/(?<=> ).*/g)?.slice(1);
  const [n1, n2, history] = await Promise.all([logOf('n1'), logOf('n2'), read('history.jsonl')]);
  return { exitCode, output: `${stdout}${stderr}`, n1, n2, history };
}

describe.skipIf(!canSimulate())('in the simulator', () => {
  test.for(['tcp', 'udp'])(
    'a crash or a cut stops a message only if it comes before it (%s)',
    async (key) => {
      const { n2, output, exitCode, history } = await play(
        'before, after, write, kill, start, cut, heal, sleep',
        `
      const crash = () => kill('n1').then(() => start('n1'));
      await Promise.all([before('n1', 'message', crash), write('n1', '${key}', 1)]);
      await write(['n1'], 'wake', 1);
      await Promise.all([after('n1', 'message', crash, { to: 'n2' }), write('n1', '${key}', 2)]);
      await write(['n1'], 'wake', 2);
      await Promise.all([after('n1', 'message', () => cut('n1')), write('n1', '${key}', 3)]);
      await sleep(100);
      await heal();
      await Promise.all([before('n1', 'message', () => cut('n1')), write('n1', '${key}', 4)]);
      await sleep(100);
      await kill('n2');`,
      );
      expect(exitCode, output).toBe(0);
      expect(n2).toEqual(['got 2', 'got 3', 'has []']);
      expect(history).toContain('"trigger":{"event":"message","node":"n1","to":"n2","when":"after"}');
    },
  );

  test('a sync and a reply are each complete only after their event', async () => {
    const { n1, n2, output, exitCode } = await play(
      'before, after, write, powerOff, powerOn, assert',
      `
      const reboot = () => powerOff('n1').then(() => powerOn('n1'));
      let value = 0;
      for (const [trigger, event] of [[after, 'sync'], [before, 'sync'], [before, 'reply'], [after, 'reply']]) {
        const [, { ok }] = await Promise.all([trigger('n1', event, reboot), write('n1', 'udp', ++value)]);
        assert(ok === (value === 4), 'the outcome of write ' + value);
        await write(['n1'], 'wake', value);
      }`,
    );
    expect(exitCode, output).toBe(0);
    expect(n2).toEqual(['got 3', 'got 4']);
    // A power loss may keep what has not been synced.
    expect(n1?.at(0)).toBe('has [1]');
    expect(n1?.at(-1)).toMatch(/^has \[1.?34\]$/);
  });

  test('a held message holds up its connection, and datagrams overtake it', async () => {
    const { n2, output, exitCode } = await play(
      'hold, write, sleep',
      `
      const [segment] = await Promise.all([hold('n1', 'n2'), write('n1', 'tcp', 1)]);
      await write('n1', 'tcp', 2);
      const [datagram] = await Promise.all([hold('n1', 'n2'), write('n1', 'udp', 3)]);
      await write('n1', 'udp', 4);
      await sleep(1000);
      await segment.release();
      await sleep(100);
      await write('n1', 'udp', 5);
      await sleep(100);
      await datagram.release();
      await hold('n2', 'n1', 'message', { timeoutMs: 100 });`,
    );
    expect(exitCode, output).toBe(0);
    expect(n2).toEqual(['got 4', 'got 1', 'got 2', 'got 5', 'got 3']);
    expect(output).toMatch(/the trigger at steps\.mjs:12 \(its event did not come/);
  });
});

test('real time acts after a reply, and refuses to act before a message', async () => {
  const { exitCode, output, history } = await play(
    'before, after, write, kill, start',
    `
    await Promise.all([after('n1', 'reply', () => kill('n1')), write(['n1'], 'x', 1)]);
    await start('n1');
    await before('n1', 'reply');`,
    'local',
  );
  expect(history, output).toContain('"trigger":{"event":"reply","node":"n1","when":"after"}');
  expect(output.replaceAll(/\s+/g, ' ')).toMatch(/steps\.mjs:4.*needs --env sim/);
  expect(exitCode).toBe(2);
});
