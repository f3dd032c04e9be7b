// A simulated store that sends scripted Raft messages as datagrams.

import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { readRaftRecording } from '../../run-directory/raft/recording-file.ts';
import { canSimulate } from '../../simulator/native/simulator.fixture.ts';
import { workplace } from './compiled-tool.fixture.ts';

/** n1 asks for a vote on each of two ports, and then keeps sending appends of two terms. */
const server = `
const [name, address, peer] = process.argv.slice(2);
const [host, port] = address.split(':');
require('node:http').createServer((_, response) => response.end()).listen(port, host);
const socket = require('node:dgram').createSocket('udp4').bind(9000, host);
const send = (message, to = 9000) => socket.send(JSON.stringify(message), to, peer.split(':')[0]);
if (name === 'n1') {
  for (const to of [9000, 9001]) send({ term: 1, lastLogIndex: 0, lastLogTerm: 0 }, to);
  for (const term of [1, 2]) setInterval(send, 500, { term, prevLogIndex: 0, entries: [], leaderCommit: 0 });
}`;

const adapter = `
const values = new Map();
export default {
  name: 'scripted',
  start: ({ name, listen, peers }) => [process.execPath, import.meta.dirname + '/server.cjs', name, listen.client, peers[0].client],
  read: ({ url }, key) => fetch(url).then(() => values.get(key)),
  write: ({ url }, key, value) => fetch(url).then(() => void values.set(key, value)),
};`;

test.skipIf(!canSimulate())(
  'datagrams are recorded with their ports, also in a partition, and an old term gets a warning',
  {
    timeout: 120_000,
  },
  async () => {
    await using place = await workplace();
    await writeFile(join(place.path, 'server.cjs'), server);
    await writeFile(join(place.path, 'store.mjs'), adapter);
    const { stdout } = await place.start(
      ...'test register --system ./store.mjs --env sim --nodes 2 --seed 1 --rate 5 --time-limit 20s'.split(
        ' ',
      ),
      ...'--warm-up 1s --nemesis partition --fault-calls'.split(' '),
      '[[3000,"start-partition",[["n1"],["n2"]]],[7000,"stop-partition"]]',
    );
    expect(stdout).toMatch(/n1 kept sending term 1 for \d+ s/);

    const recording = await readRaftRecording(join(place.path, 'faultline-runs/latest'));
    const events = [...(recording?.events ?? [])];
    const inPartition = events.filter(({ time }) => time > 4e9 && time < 6e9);
    expect(new Set(inPartition.map(({ kind }) => kind))).toEqual(new Set(['send']));
    const votes = events.flatMap((event) =>
      event.kind === 'send' && event.message.type === 'vote' ? event.message : [],
    );
    expect(votes.map(({ hasSoleShape }) => hasSoleShape)).toEqual([true, undefined]);
  },
);
