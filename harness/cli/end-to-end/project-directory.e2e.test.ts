// Commands in the project that `init` writes.

import { mkdir, readdir, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { execa } from 'execa';
import { afterAll, expect, it } from 'vitest';
import { exitCodes } from '../../core/exit-codes.ts';
import { scriptPath } from '../../core/process/script-path.ts';
import { workplace } from './compiled-tool.fixture.ts';

const place = await workplace();
afterAll(() => place[Symbol.asyncDispose]());
await place.start('init');
const source = join(place.path, 'src');
await mkdir(source);

async function run(cwd: string, command: string) {
  const argv = [scriptPath('harness/cli/main.ts'), ...command.split(' ')];
  const { exitCode, all } = await execa(process.execPath, argv, { cwd, reject: false, all: true });
  return { exitCode, output: all };
}

const writeAdapter = (file: string, fields: string): Promise<void> =>
  writeFile(
    join(place.path, file),
    `import store from './store.mjs';\nexport default { ...store, ${fields} };`,
  );

const briefly = '--nodes 1 --nemesis none --time-limit 1s --rate 20 --overtime 60s';

it("a subdirectory uses the project's results until it has its own", { timeout: 300_000 }, async () => {
  const start =
    "store.start(node).toSpliced(1, 0, '--import', 'data:text/javascript,console.log(`CORRUPT`)')";
  await writeAdapter('noisy.mjs', `start: (node) => ${start}, neverLogged: ['CORRUPT']`);
  const test = await run(place.path, `test register --system ./noisy.mjs ${briefly}`);
  expect(test.exitCode, test.output).toBe(exitCodes.violation);
  expect((await run(source, 'runs')).output).toContain('invalid');
  expect((await run(source, 'runs --out ./faultline-runs')).output).toContain('There are no runs');
  expect((await run(source, 'explain')).output).toContain('CORRUPT');
  const why = await run(source, 'why --time-budget 1s');
  // It gets this far only after it has loaded the adapter.
  expect(why.output).toContain('Minimizing the violation');
  expect(await readdir(source)).toEqual([]);

  await run(source, `test ${briefly}`);
  expect(await readdir(source)).toEqual(['faultline-runs']);
  expect((await run(source, 'runs')).output).not.toContain('invalid');
});

it.each([
  ["neverLoged: ['CORRUPT']", "did you mean 'neverLogged'?"],
  ['faultline: 0.10', 'has 0.1 for the version of Faultline; write a string'],
])('an adapter with %s is refused', async (fields, message) => {
  await writeAdapter('refused.mjs', fields);
  const { exitCode, output } = await run(place.path, `test register --system ./refused.mjs ${briefly}`);
  expect(exitCode, output).toBe(exitCodes.usage);
  expect(output.replaceAll(/\s+/g, ' ')).toContain(message);
});

it('the configuration suits an adapter that gets localhostPorts later', async () => {
  await writeAdapter('fixed.mjs', 'localhostPorts: (number) => ({ client: 8100 + number })');
  expect((await run(place.path, 'gate store --dry-run')).output).toContain('--env local');
  expect((await run(place.path, 'gate store --dry-run --system ./fixed.mjs')).output).toContain('--env sim');
  const { output } = await run(place.path, 'test --dry-run --json --system ./fixed.mjs');
  expect(output).toContain('"environment": "sim"');
});
