// What a terminal of 80 columns shows for a test and a gate with each verdict. The snapshots are meant to be read.

import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { workplace } from './compiled-tool.fixture.ts';

const asTerminal = `if (process.argv[1]?.endsWith('main.js'))
  Object.assign(process.stdout, { isTTY: true, columns: 80, hasColors: () => false });`;

const test = { workload: 'register', environment: 'sim', nodes: 3, rate: 50, timeLimitMs: 10_000 };
const config = {
  tests: { links: { ...test, nemesis: ['partition'] }, crashes: { ...test, nemesis: ['kill'] } },
  fuzz: { seeds: '1..2' },
};

it.each([
  ['test-valid', 0, 'test links --seed 1'],
  ['test-invalid', 1, 'test links --seed 1 --mutant stale-read'],
  ['test-unknown', 2, 'test crashes --seed 1 --time-limit 1s --nemesis-interval 20s --overtime 0'],
  ['gate-valid', 0, 'gate --jobs 1'],
  ['gate-invalid', 1, 'gate --jobs 1 --system register-stale --fuzz none'],
  ['gate-unknown', 2, 'gate --jobs 1 --min-trials 10'],
])('%s', { timeout: 300_000 }, async (name, expectedCode, command) => {
  await using project = await workplace();
  await writeFile(join(project.path, 'faultline.config.json'), JSON.stringify(config));
  const preload = join(project.path, 'terminal.cjs');
  await writeFile(preload, asTerminal);
  const env = { NODE_OPTIONS: `--require ${preload}`, CI: '', TERM: 'xterm', GITHUB_ACTIONS: '' };
  const { stdout, exitCode } = await project.startWith(env, ...command.split(' '));
  const screen = stdout
    .replaceAll(/\d{4}-\d\d-\d\dT[\d-]+Z/g, 'TIME')
    .replaceAll(/\(\d+ (?:s|min|min \d+ s)\)$/gm, '(1 s)');
  await expect(`$ faultline ${command}\n${screen}\n`).toMatchFileSnapshot(`testdata/six-results/${name}.txt`);
  expect(exitCode).toBe(expectedCode);
  expect(screen.split('\n').length).toBeLessThan(24);
});
