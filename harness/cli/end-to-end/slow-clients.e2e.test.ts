// Client processes that take longer to start than the warm-up and the operation timeout.

import { readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import type { Op } from '../../../checkers/history/operation.ts';
import { processesIn, workplace } from './compiled-tool.fixture.ts';
import { patient } from './real-time.fixture.ts';

const startupMs = 3_000;

/** Exits after its third write, so that replacements start during the run too. */
const client = `
let writes = 0;
setTimeout(() => require('readline').createInterface({ input: process.stdin }).on('line', (line) => {
  const { f, key, value } = JSON.parse(line);
  const fs = require('fs');
  if (f === 'write' && ++writes > 3) process.exit(1);
  if (f === 'write') fs.writeFileSync(key, JSON.stringify(value));
  const stored = fs.existsSync(key) ? JSON.parse(fs.readFileSync(key)) : null;
  console.log(JSON.stringify({ type: 'ok', value: f === 'read' ? stored : undefined }));
}), ${startupMs});`;

const adapter = `export default {
  name: 'slow-clients',
  start: ({ listen }) => [process.execPath, '-e', 'require("net").createServer().listen(+process.argv[1].split(":")[1], "127.0.0.1")', listen.client],
  client: () => [process.execPath, import.meta.dirname + '/client.cjs'],
};`;

it('starting a client process counts against neither the warm-up nor the timeout', async () => {
  await using place = await workplace();
  await writeFile(join(place.path, 'client.cjs'), client);
  await writeFile(join(place.path, 'store.mjs'), adapter);
  const flags = '--nodes 1 --concurrency 1 --nemesis none --rate 20 --time-limit 6s --op-timeout 2s --seed 1';
  await place.start('test', 'register', '--system', './store.mjs', ...flags.split(' '), ...patient);
  const history = await readFile(join(place.path, 'faultline-runs/latest/history.jsonl'), 'utf8');
  const ops = history
    .trim()
    .split('\n')
    .map((line) => JSON.parse(line) as Op);
  const completions = ops.filter(({ type, process }) => type !== 'invoke' && typeof process === 'number');
  expect(completions[0]?.type).toBe('ok');
  expect(completions[0]?.time).toBeLessThan(startupMs * 1e6);
  const crashed = completions.findIndex(({ type }) => type === 'info');
  expect(completions.slice(crashed, crashed + 2).map(({ type }) => type)).toEqual(['info', 'ok']);
  expect(await processesIn(place.path)).toEqual([]);
}, 300_000);
