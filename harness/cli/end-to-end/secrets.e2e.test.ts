// A store and its adapter repeat a password wherever they can.

import { chmod, readdir, readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { execa } from 'execa';
import { expect, it, vi } from 'vitest';
import { exitCodes } from '../../core/exit-codes.ts';
import { scriptPath } from '../../core/process/script-path.ts';
import { workplace } from './compiled-tool.fixture.ts';

const password = 'swordfish';
const server = `
const [address, login] = process.argv.slice(2);
console.log('connecting with', login, 'in mode', process.argv[4]);
const { REGION, CLOUD_TOKEN } = process.env;
require('node:fs').writeFileSync('own.log', login);
require('node:fs').appendFileSync('/dev/stdout', 'inherited ' + [REGION, CLOUD_TOKEN] + '.\\n');
require('node:http').createServer((request, response) => {
  if (request.url === '/crash') throw new Error('cannot log in with ' + login);
  response.end();
}).listen(Number(address.split(':')[1]), address.split(':')[0]);`;
const adapter = `
process.loadEnvFile(import.meta.dirname + '/.env');
const login = { password: process.env.LOGIN };
// The server reads REGION.
const data = new Map();
let calls = 0;
export default {
  name: 'leaky',
  start: ({ listen }) => [process.execPath, import.meta.dirname + '/server.cjs', listen.client, login.password, process.env.TRAIT],
  async read({ url }, key, signal) {
    await fetch(url + (++calls === 40 ? '/crash' : '/'), { signal });
    console.log('reading with', login.password);
    if (calls > 20 && calls % 3 === 0) throw new Error('denied for ' + login.password);
    return data.get(key);
  },
  write: (at, key, value) => void data.set(key, value),
};`;

async function writeProject(directory: string, source = adapter): Promise<void> {
  await writeFile(join(directory, 'server.cjs'), server);
  await writeFile(join(directory, 'store.mjs'), source);
  await writeFile(join(directory, '.env'), `LOGIN=${password}\n`);
}

it.each(['local', 'sim'])('a gate with --env %s writes the password nowhere', async (environment) => {
  await using place = await workplace();
  await writeProject(place.path);
  const flags = `--env ${environment} --nodes 1 --nemesis none --time-limit 10s --rate 50 --fail-fast --without rerun,laps --recovery-timeout 1s --final-timeout 1s`;
  const { all, exitCode } = await execa(
    process.execPath,
    [scriptPath('harness/cli/main.ts'), 'gate', 'register', ...flags.split(' ')],
    {
      cwd: place.path,
      env: { TRAIT: 'none', REGION: 'west', CLOUD_TOKEN: 'unrelated' },
      all: true,
      reject: false,
    },
  );
  expect(exitCode, all).toBe(exitCodes.violation);
  expect(all).not.toContain(password);
  const entries = await readdir(join(place.path, 'faultline-runs'), { recursive: true, withFileTypes: true });
  const files = entries
    .filter((entry) => entry.isFile())
    .map(({ parentPath, name }) => join(parentPath, name));
  const texts = await Promise.all(files.map((file) => readFile(file, 'utf8')));
  const textOf = (name: string) => texts[files.findIndex((file) => file.endsWith(name))];
  expect(files.filter((_, i) => texts[i]?.includes(password))).toEqual([]);
  expect(textOf('n1/log.txt')).toMatch(/connecting with \*+ in mode none\ninherited west,\.\n/);
  expect(textOf('history.jsonl')).toContain('denied for ***');
  expect(textOf('results.json')).toContain('cannot log in with ***');
});

it('a local run that is killed leaves the password nowhere', async () => {
  await using place = await workplace();
  await writeProject(place.path, adapter.replace('=== 40', '< 0'));
  const argv = [
    scriptPath('harness/cli/main.ts'),
    'test',
    '--system',
    './store.mjs',
    '--nodes',
    '1',
    '--nemesis',
    'none',
  ];
  const run = execa(process.execPath, argv, { cwd: place.path, env: { TRAIT: 'none' }, reject: false });
  const read = (file: string) => readFile(join(place.path, 'faultline-runs/latest/nodes/n1', file), 'utf8');
  const patiently = { timeout: 60_000 };
  try {
    await vi.waitFor(async () => expect(await read('log.txt')).toContain('inherited'), patiently);
    expect(await read('log.txt')).toContain('connecting with *** in mode none');
  } finally {
    run.kill('SIGKILL');
    await run;
  }
  await vi.waitFor(async () => expect(await read('own.log')).toBe('*********'), patiently);
});

it.each([
  ['--system', './store.mjs', 'register', "mention its name in the adapter's file"],
  ['--bin', './server.cjs', 'echo', 'give --bin a script that sets it'],
])(
  'a store of %s that exits at its start is told how to get a variable',
  async (flag, file, workload, advice) => {
    await using place = await workplace();
    await writeProject(place.path);
    await writeFile(join(place.path, 'server.cjs'), '#!/usr/bin/env node\nprocess.env.LICENSE.trim()');
    await chmod(join(place.path, 'server.cjs'), 0o755);
    const argv = [
      scriptPath('harness/cli/main.ts'),
      'test',
      workload,
      flag,
      file,
      '--nodes',
      '1',
      '--nemesis',
      'none',
    ];
    const env = { TRAIT: 'none', LICENSE: 'set' };
    const { stdout } = await execa(process.execPath, argv, { cwd: place.path, env, reject: false });
    expect(stdout.replaceAll(/\s+/g, ' ')).toContain(`shell's variables; if the store needs one, ${advice}`);
  },
);
