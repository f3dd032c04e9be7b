// User code that ends or stalls the process never earns exit code 0.

import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { execa } from 'execa';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { exitCodes } from '../../core/exit-codes.ts';
import { scriptPath } from '../../core/process/script-path.ts';
import { type Workplace, workplace } from './compiled-tool.fixture.ts';

const never = 'new Promise(() => {})';
const history = 'process,f,value,type,start_ms,end_ms\n0,write,1,ok,0,1\n0,read,1,ok,2,3\n';

let place: Workplace;
const write = (name: string, text: string) => writeFile(join(place.path, name), text);
beforeEach(async () => {
  place = await workplace();
  await write('history.csv', history);
});
afterEach(() => place[Symbol.asyncDispose]());

async function checkWith(body: string, ...argv: readonly string[]) {
  await write('checker.mjs', `let calls = 0; export default { check() { ${body} } };`);
  return place.start('check', 'history.csv', ...argv, '--checker', './checker.mjs');
}

it.each([
  [`process.exitCode = 0; await ${never};`, 'the import of ./config.mjs awaits a promise that never settles'],
  [`process.on('exit', () => process.exit(0)); await ${never};`, 'never settles'],
  ["import { exit } from 'node:process'; exit(1);", 'process.exit was called at config.mjs:1'],
  ['process.exit(256);', 'process.exit was called'],
])('a gate fails if its configuration is: %s', async (text, cause) => {
  await write('config.mjs', text);
  const { exitCode, stderr } = await place.start('gate', '--config', './config.mjs');
  expect(stderr).toContain(cause);
  expect(exitCode).toBe(exitCodes.harnessFailure);
});

it('a gate does not wait for a stalled worker', async () => {
  const adapter = "export default { name: 'mine', start: () => ['true'], read() {}, write() {} };";
  await write('store.mjs', `if (process.send) await ${never}; ${adapter}`);
  const flags = '--system ./store.mjs --retry-harness 0 --json';
  const { exitCode, stdout } = await place.start('gate', 'register', ...flags.split(' '));
  expect(stdout).toContain('the import of ./store.mjs awaits a promise that never settles');
  expect(exitCode).toBe(exitCodes.harnessFailure);
});

it.each([
  "process.on('exit', () => { process.exitCode = 0; });",
  "process.prependListener('exit', () => process.exit(0));",
  'if (++calls === 2) process.exit(0);',
])('a violation keeps its exit code despite: %s', async (text) => {
  const { exitCode, stdout } = await checkWith(`${text} return { validity: 'invalid' };`, 'history.csv');
  expect(stdout).toContain('INVALID');
  expect(exitCode).toBe(exitCodes.violation);
});

it.each([
  [`return ${never};`, [], 'returned a promise that never settles'],
  [
    `setInterval(() => {}, 1000); return ${never};`,
    ['--time-budget', '10ms'],
    'did not finish within 0.01 s',
  ],
  ['for (;;);', ['--time-budget', '10ms'], 'did not finish within 0.01 s'],
])('a checker is unknown if it runs: %s', async (body, flags, reason) => {
  const { exitCode, stdout } = await checkWith(body, ...flags, '--json');
  expect(JSON.parse(stdout).sentence).toContain(reason);
  expect(exitCode).toBe(exitCodes.unknown);
});

describe('a process that uses the library', () => {
  const run = (system: string) => `faultline.run({ workload: 'register', system: '${system}' })`;
  const check = `faultline.check((await faultline.readHistoryFile('history.csv')).history, faultline.register, faultline.budget({}))`;

  it.each([
    ['fails while a run is stalled', run('./stalled.mjs'), 3, /run\(\) did not finish: the import/],
    [
      'fails if it exits during a run',
      `${run('./stalled.mjs')}; process.exit(0)`,
      3,
      /run\(\) did not finish/,
    ],
    ['chooses its exit code during a check', `${check}; process.exit(0)`, 0, /^$/],
    ['still reports its own errors', `${run('./stalled.mjs')}; throw new Error('mine')`, 3, /Error: mine/],
    ['chooses its exit code afterward', `await ${run('./missing.mjs')}.catch(() => {})`, 0, /^$/],
  ])('%s', async (_, text, code, message) => {
    await write('stalled.mjs', `await ${never};`);
    await write(
      'host.mjs',
      `import * as faultline from '${pathToFileURL(scriptPath('bundle/library.js')).href}'; ${text};`,
    );
    const { exitCode, stderr } = await execa(process.execPath, ['host.mjs'], {
      cwd: place.path,
      reject: false,
    });
    expect(stderr).toMatch(message);
    expect(exitCode).toBe(code);
  });
});
