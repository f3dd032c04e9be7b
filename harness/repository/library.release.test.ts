// The library with a user's own store, from a program of the user.

import { cp, readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { execa } from 'execa';
import { expect, it } from 'vitest';
import { type Workplace, workplace } from '../cli/end-to-end/compiled-tool.fixture.ts';
import { scriptPath } from '../core/process/script-path.ts';

const library = pathToFileURL(scriptPath('bundle/library.ts')).href;
const small = "workload: 'register', environment: 'sim', nodes: 1, rate: 50, timeLimitMs: 4000, seed: 1";

async function project(): Promise<Workplace> {
  const place = await workplace();
  await place.start('init');
  return place;
}

function runProgram({ path }: Workplace, code: string, env = {}) {
  const program = `import { assertLinearizable, run } from '${library}';\n${code}`;
  return execa(process.execPath, ['--input-type=module', '--eval', program], {
    cwd: path,
    env,
    reject: false,
  });
}

it("simulates a store with the command line's verdict, and shows the counterexample", {
  timeout: 600_000,
}, async () => {
  await using place = await project();
  const node = join(place.path, 'example-node.mjs');
  await cp(node, `${node}.correct`);
  await writeFile(node, (await readFile(node, 'utf8')).replace("'as'", "'a'"));
  const code = `const result = await run({ ${small}, system: './store.mjs', nemesis: ['power'], name: 'mine' });
    console.log(JSON.stringify({ sentence: result.run.verdict.sentence, folder: result.folder }));
    assertLinearizable(result);`;
  const red = await runProgram(place, code);
  const { sentence, folder } = JSON.parse(red.stdout) as { sentence: string; folder: string };
  const flags =
    '--env sim --nodes 1 --rate 50 --time-limit 4s --seed 1 --nemesis power --without rerun --json'.split(
      ' ',
    );
  const command = JSON.parse(
    (await place.start('test', 'register', '--system', './store.mjs', ...flags)).stdout,
  );
  expect(command).toMatchObject({
    verdict: 'violation',
    sentence,
    report: join(command.directory, 'report.html'),
  });
  expect(folder).toContain('faultline-runs/mine/');
  const text = (await place.start('check', folder)).stdout;
  expect(text.split('\n').length).toBeGreaterThan(10);
  expect(red.stderr).toContain(text.slice(0, text.indexOf('\nOperations:')));
  expect(red.stderr).toContain(`${folder}/report.html`);

  await cp(`${node}.correct`, node);
  expect(await runProgram(place, code)).toMatchObject({ exitCode: 0, stderr: '' });
});

it('says why a store cannot be simulated', async () => {
  await using place = await project();
  const object = await runProgram(
    place,
    `await run({ ${small}, nemesis: [], system: (await import('./store.mjs')).default });`,
  );
  expect(object.stderr).toMatch(/UsageError.*put the adapter in a file/);

  await writeFile(
    join(place.path, 'mac.cjs'),
    "Object.defineProperty(process, 'platform', { value: 'darwin' });",
  );
  const mac = { NODE_OPTIONS: '--require ./mac.cjs', DOCKER_HOST: 'unix:///nonexistent/docker.sock' };
  const code = `console.log((await run({ ${small}, nemesis: [], system: './store.mjs' })).run.verdict.sentence);`;
  expect((await runProgram(place, code, mac)).stdout).toMatch(/^HARNESS FAILURE: .*darwin.*no Docker engine/);
});

it("tests the project's adapter only if the test names no system", async () => {
  await using place = await project();
  const test = (more: string) =>
    runProgram(place, `console.log((await run({ ${small}, nemesis: [], ${more} })).run.plan.command);`);
  expect((await test('')).stdout).toContain('--system ./store.mjs');
  expect((await test("system: 'register'")).stdout).toContain('--system register');
});
