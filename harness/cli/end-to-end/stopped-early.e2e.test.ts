// What stops a command from outside of the store: an error in the adapter, and a signal to the whole job.

import { readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { exitCodes } from '../../core/exit-codes.ts';
import { eventually, type Workplace, workplace } from './compiled-tool.fixture.ts';

/** The data is in the controller's memory. The node only listens. */
async function project(read: string): Promise<Workplace> {
  const place = await workplace();
  const server = `require('net').createServer().listen(...process.argv[1].split(':').reverse())`;
  await writeFile(
    join(place.path, 'store.mjs'),
    `const data = new Map();
export default {
  name: 'small',
  start: ({ listen }) => [process.execPath, '-e', ${JSON.stringify(server)}, listen.client],
  read: ${read},
  write: (at, key, value) => void data.set(key, value),
};`,
  );
  return place;
}

const flags = ['--system', './store.mjs', '--nodes', '1', '--nemesis', 'none'];
const onLinux = it.runIf(process.platform === 'linux');

onLinux.each([
  ['fuzz', '--env', 'sim'],
  ['gate', '--fuzz', '5m', '--env', 'local'],
])('%s stops at an error in the adapter', { timeout: 120_000 }, async (...command) => {
  await using place = await project('(at, key) => data.get(`other-${key}`)');
  const { exitCode, stdout, stderr } = await place.start(...command, ...flags);
  expect(`${stdout} ${stderr}`.replaceAll(/\s+/g, ' ')).toMatch(
    /acknowledged .*faultline-canary.* \(store\.mjs\)/,
  );
  expect(exitCode).toBe(exitCodes.usage);
});

async function descendants(pid: number): Promise<readonly number[]> {
  const text = await readFile(`/proc/${pid}/task/${pid}/children`, 'utf8').catch(() => '');
  const children = text.split(' ').filter(Boolean).map(Number);
  return [...(await Promise.all(children.map(descendants))).flat(), ...children];
}

onLinux.each(['all its processes', 'its node'])(
  'a test is interrupted if SIGTERM also reaches %s',
  { timeout: 120_000 },
  async (which) => {
    await using place = await project('(at, key) => data.get(key)');
    const test = place.start('test', 'register', ...flags, '--rate', '10', '--time-limit', '100s');
    const history = join(place.path, 'faultline-runs/latest/history.jsonl');
    await eventually(
      90_000,
      async () => (await readFile(history, 'utf8').catch(() => '')).includes('"ok"') || undefined,
    );
    const { pid = Number.NaN } = test;
    const others = await descendants(pid);
    const commands = await Promise.all(
      others.map((each) => readFile(`/proc/${each}/cmdline`, 'utf8').catch(() => '')),
    );
    const hit = others.filter(
      (_, i) => which !== 'its node' || commands[i]?.startsWith(`${process.execPath}\0-e\0require('net')`),
    );
    expect(hit).not.toEqual([]);
    for (const each of [...hit, pid]) process.kill(each, 'SIGTERM');
    const { exitCode, stdout } = await test;
    expect(stdout).toMatch(/^INTERRUPTED/);
    expect(exitCode).toBe(143);
  },
);
