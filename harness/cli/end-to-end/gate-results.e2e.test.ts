// After a gate, commands that take a run use the gate's results instead of an older run's.

import { readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { exitCodes } from '../../core/exit-codes.ts';
import { serveRuns } from '../../serve/run-server.ts';
import { workplace } from './compiled-tool.fixture.ts';
import { runIn } from './tool-in-process.fixture.ts';

const quick = [
  '--env',
  'sim',
  '--nodes',
  '3',
  '--nemesis',
  'partition',
  '--time-limit',
  '3s',
  '--rate',
  '60',
];

async function afterValidRun() {
  const place = await workplace();
  onTestFinished(async () => place[Symbol.asyncDispose]());
  const test = () => runIn(place.path, ['test', 'register', ...quick, '--seed', '1']);
  expect((await test()).exitCode).toBe(exitCodes.valid);
  const opened = async () => (await place.startWith({ BROWSER: 'true' }, 'open')).stdout;
  return { place, test, opened };
}

it('a failed gate resolves to its first failing run', { timeout: 300_000 }, async () => {
  const { place, test, opened } = await afterValidRun();
  await place.start('gate', 'register', ...quick, '--system', 'register,register-stale');
  expect(await opened()).toMatch(/gate\/[^/]+\/register-register-stale-[^/]+\/[^/]+\/report\.html$/);
  const explained = await runIn(place.path, ['explain']);
  expect(explained.stdout).toMatch(/^INVALID: stale read/);
  expect(explained.stderr).toContain('Gate: INVALID: 2 tests: 1 invalid, 1 valid');

  const [gate, run] = JSON.parse((await runIn(place.path, ['runs', '--json'])).stdout);
  expect(gate).toMatchObject({ kind: 'gate', conclusion: 'violation', system: 'register,register-stale' });
  expect(run).toMatchObject({ conclusion: 'valid' });
  const server = await serveRuns(join(place.path, 'faultline-runs'), 0);
  onTestFinished(() => void server.close());
  const page = async (path: string) =>
    (await fetch(`http://127.0.0.1:${(server.address() as { port: number }).port}${path}`)).text();
  expect(await page('/?system=register-stale')).toContain(`href="/runs/${gate.id}/report.html"`);
  expect(await page(`/runs/${gate.id}/report.html`)).toContain('2 tests');

  expect((await runIn(place.path, ['keep', '--tries', '5', '--time-budget', '10m'])).stdout).toMatch(
    /^Kept as /,
  );
  const planned = async (...flags: string[]) =>
    (await runIn(place.path, ['gate', '--dry-run', ...flags])).stdout.split('\n');
  expect(await planned()).toEqual(Array(5).fill(expect.stringContaining('faultline-findings/stale-read.')));
  expect(await planned('set')).toHaveLength(6);

  await test();
  expect((await runIn(place.path, ['explain'])).stdout).toMatch(/^VALID/);
  expect((await runIn(place.path, ['explain', gate.id])).stdout).toMatch(/^INVALID/);
});

it('a gate that fails although its runs are valid is never explained as valid', async () => {
  const { place, opened } = await afterValidRun();
  const config = { tests: { a: { workload: 'register' } }, requiredFaults: ['kill'] };
  await writeFile(join(place.path, 'faultline.config.json'), JSON.stringify(config));
  expect((await place.start('gate', ...quick)).exitCode).toBe(exitCodes.unknown);
  expect(await readFile(await opened(), 'utf8')).toContain('the required fault kill');
  const { exitCode, stderr } = await runIn(place.path, ['explain']);
  expect(stderr).toContain(
    'no single run explains this gate (UNKNOWN: 1 test: 1 valid; missing: the required',
  );
  expect(exitCode).toBe(exitCodes.usage);
});

it('a gate draws fresh seeds, and prints how to repeat them', async () => {
  await using place = await workplace();
  const plan = (...flags: string[]) =>
    runIn(place.path, ['gate', 'register', '--dry-run', '--seeds', ...flags]);
  const drawn = await plan('random:3');
  const [, seeds = ''] = /repeat them with --seeds (\d+\.\.\d+)/.exec(drawn.stderr) ?? [];
  expect(drawn.stdout.split('\n')).toHaveLength(3);
  expect((await plan(seeds)).stdout).toBe(drawn.stdout);
  expect((await plan('random:3')).stdout).not.toBe(drawn.stdout);
  expect((await plan('random:3', '--shard', '1/2')).stderr).toContain('different random seeds');
});
