// A store that writes scripted Raft messages to its file.

import { readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { exitCodes } from '../../core/exit-codes.ts';
import { type Workplace, workplace } from './compiled-tool.fixture.ts';

const server = `
const [address, lines] = process.argv.slice(2);
require('node:fs').writeFileSync(process.env.FAULTLINE_RAFT_LOG, lines);
const [host, port] = address.split(':');
require('node:net').createServer((socket) => socket.destroy()).listen(port, host);`;

/** Only n3 writes messages. The time limit is longer than the test's timeout. */
async function run(place: Workplace, messages: readonly object[]) {
  const lines = JSON.stringify(messages.map((message) => `${JSON.stringify(message)}\n`).join(''));
  const adapter = `
    const values = new Map();
    export default {
      name: 'scripted',
      raft: true,
      start: ({ name, listen }) => ['node', import.meta.dirname + '/server.cjs', listen.client, name === 'n3' ? ${lines} : ' '],
      async read(node, key) {
        const [host, port] = new URL(node.url).host.split(':');
        await once(connect(port, host), 'close');
        return values.get(key);
      },
      write: async (node, key, value) => void values.set(key, value),
    };`;
  const imports = "import { once } from 'node:events'; import { connect } from 'node:net';";
  await writeFile(join(place.path, 'server.cjs'), server);
  await writeFile(join(place.path, 'store.mjs'), imports + adapter);
  return place.start(
    ...'test register --system ./store.mjs --env local --nodes 3 --nemesis none --time-limit 10m'.split(' '),
  );
}

const unusable = { to: 2, term: 1, success: true };
const voteFor = (candidate: string) => [
  { from: candidate, term: 1, lastLogIndex: 0, lastLogTerm: 0 },
  { to: candidate, term: 1, voteGranted: true },
];

test('an unusable line stops the test', { timeout: 90_000 }, async () => {
  await using place = await workplace();
  const { exitCode, stdout } = await run(place, [unusable]);
  expect(stdout).toContain("line 1 of n3's FAULTLINE_RAFT_LOG");
  expect(exitCode).toBe(3);
});

test('it hides no earlier breach, which a later check finds in the messages again', {
  timeout: 90_000,
}, async () => {
  await using place = await workplace();
  const { exitCode } = await run(place, [...voteFor('n1'), ...voteFor('n2'), unusable]);
  expect(exitCode).toBe(exitCodes.violation);
  const latest = join(place.path, 'faultline-runs/latest');
  expect(await readFile(join(latest, 'report.html'), 'utf8')).toContain('The messages that led there');

  const saved = JSON.parse(await readFile(join(latest, 'run.json'), 'utf8'));
  saved.raftFindings.breaches = [];
  await writeFile(join(latest, 'run.json'), JSON.stringify(saved));
  expect((await place.start('check', latest)).stdout).toMatch(/^INVALID: two-votes/);
});
