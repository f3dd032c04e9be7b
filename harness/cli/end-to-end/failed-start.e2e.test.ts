// The likeliest mistakes in a first adapter: a wrong port, and a wrong URL.

import { readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { exitCodes } from '../../core/exit-codes.ts';
import { workplace } from './compiled-tool.fixture.ts';

/** `port` is an expression. The server answers every request with 404. */
const adapter = (port: string) => `
const server = \`const server = require('node:http').createServer((_, reply) => reply.writeHead(404).end());
server.listen(process.argv[1], '127.0.0.1', () => console.log('serving at', server.address().port));\`;
const call = async ({ url }) => { throw new Error('HTTP ' + (await fetch(url)).status); };
export default {
  name: 'mine',
  start: ({ listen }) => [process.execPath, '-e', server, String(${port})],
  read: call,
  write: call,
};`;

async function failedStart(port: string) {
  await using place = await workplace();
  await writeFile(join(place.path, 'store.mjs'), adapter(port));
  const ended = await place.start('test', ...'--nodes 1 --nemesis none --start-timeout 15s'.split(' '));
  expect(ended.exitCode).toBe(exitCodes.harnessFailure);
  expect(ended.stdout).toMatch(/^HARNESS FAILURE: n1 was not ready within 15 s: /);
  expect(`${ended.stdout}${ended.stderr}`.match(/was not ready/g)).toHaveLength(1);
  expect(ended.stdout).not.toContain('no violation');
  const page = await readFile(join(place.path, 'faultline-runs/latest/report.html'), 'utf8');
  return { stdout: ended.stdout, stderr: ended.stderr, page };
}

it.skipIf(process.platform !== 'linux')('names the port on which the node listens', async () => {
  const { stdout, stderr } = await failedStart('0');
  expect(stderr).toContain('still starting: n1: nothing is listening on port');
  const [, port] = /serving at (\d+)/i.exec(stdout) ?? [];
  expect(stdout).toContain(`n1 listens on port ${port}, but clients use`);
});

it.skipIf(process.platform !== 'linux')(
  'a gate shows the error while it waits, and meets no guarantee',
  async () => {
    await using place = await workplace();
    await writeFile(join(place.path, 'store.mjs'), adapter('0'));
    const flags =
      '--system ./store.mjs --nodes 1 --nemesis kill --seeds 1 --start-timeout 15s --retry-harness 0';
    const { stdout, stderr } = await place.start('gate', 'register', ...flags.split(' '));
    expect(stderr).toContain('seed 1: still starting: n1: nothing is listening on port');
    expect(stdout).toMatch(/Log of n1:\n {4}> serving at \d+/);
    expect(stdout).not.toContain('✓');
  },
);

it("shows the error of the first call while it waits, and the node's log afterward", async () => {
  const { stdout, stderr, page } = await failedStart("listen.client.split(':')[1]");
  expect(stderr).toContain('still starting: n1: read: HTTP 404');
  expect(stdout).not.toContain('listens on port');
  expect(page).toMatch(/<pre>serving at \d+<\/pre>/);
});

it('a missing Docker engine is reported once, without statistics of an empty history', async () => {
  await using empty = await workplace();
  const variables = { DOCKER_HOST: `unix://${empty.path}/none` };
  const { stdout, stderr } = await empty.startWith(variables, 'test', 'register', '--env', 'docker');
  expect(`${stdout}${stderr}`.match(/no Docker engine/g)).toHaveLength(1);
  expect(stdout).not.toMatch(/^(?:Operations|Check|Warnings):/m);
});

it.each([
  ['crashes', "process.kill(process.pid, 'SIGSEGV')", exitCodes.violation, 1],
  ['exits', 'process.exit(1)', exitCodes.harnessFailure, 1],
  [
    'finds its port taken',
    "throw new Error('listen EADDRINUSE: address already in use')",
    exitCodes.harnessFailure,
    2,
  ],
])('a gate retries only bad luck, if a node %s at its first start', async (_, code, exitCode, attempts) => {
  await using place = await workplace();
  const start = `[process.execPath, '-e', ${JSON.stringify(code)}]`;
  await writeFile(
    join(place.path, 'store.mjs'),
    `const call = async ({ url }) => void (await fetch(url));
export default { name: 'mine', start: () => ${start}, read: call, write: call };`,
  );
  const flags = '--system ./store.mjs --nodes 1 --nemesis kill --seeds 1 --json';
  const ended = await place.start('gate', 'register', ...flags.split(' '));
  expect(ended.exitCode).toBe(exitCode);
  expect(Object.values(JSON.parse(ended.stdout).results)).toMatchObject([{ attempts: { length: attempts } }]);
});
