// A store and its adapter repeat a password wherever they can.

import { readdir, readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { execa } from 'execa';
import { expect, it } from 'vitest';
import { exitCodes } from '../../core/exit-codes.ts';
import { scriptPath } from '../../core/process/script-path.ts';
import { workplace } from './compiled-tool.fixture.ts';

const password = 'swordfish';
const server = `
const [address, login] = process.argv.slice(2);
console.log('connecting with', login, 'in mode', process.argv[4]);
require('node:http').createServer((request, response) => {
  if (request.url === '/crash') throw new Error('cannot log in with ' + login);
  response.end();
}).listen(Number(address.split(':')[1]), address.split(':')[0]);`;
const adapter = `
process.loadEnvFile(import.meta.dirname + '/.env');
const login = { password: process.env.LOGIN };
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

it.each(['local', 'sim'])('a gate with --env %s writes the password nowhere', async (environment) => {
  await using place = await workplace();
  await writeFile(join(place.path, 'server.cjs'), server);
  await writeFile(join(place.path, 'store.mjs'), adapter);
  await writeFile(join(place.path, '.env'), `LOGIN=${password}\n`);
  const flags = `--env ${environment} --nodes 1 --nemesis none --time-limit 10s --rate 50 --fail-fast --without rerun,laps --recovery-timeout 1s --final-timeout 1s`;
  const { all, exitCode } = await execa(
    process.execPath,
    [scriptPath('harness/cli/main.ts'), 'gate', 'register', ...flags.split(' ')],
    { cwd: place.path, env: { TRAIT: 'none' }, all: true, reject: false },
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
  expect(textOf('n1/log.txt')).toContain('connecting with ********* in mode none');
  expect(textOf('history.jsonl')).toContain('denied for ***');
  expect(textOf('results.json')).toContain('cannot log in with ***');
});
