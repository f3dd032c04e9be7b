// A fuzz campaign as a result that the other commands take, in the simulator and in real time.

import { existsSync } from 'node:fs';
import { cp, mkdir, readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { readCampaign } from '../../campaigns/fuzz/campaign-directory.ts';
import { exitCodes } from '../../core/exit-codes.ts';
import { type Workplace, workplace } from './compiled-tool.fixture.ts';
import { runIn } from './tool-in-process.fixture.ts';

vi.setConfig({ testTimeout: 600_000 });

let place: Workplace;
beforeEach(async () => {
  place = await workplace();
});
afterEach(() => place[Symbol.asyncDispose]());

const start = (line: string) => place.start(...line.split(' '));
const inProcess = (line: string) => runIn(place.path, line.split(' '));
const latest = (path = 'faultline-runs/fuzz/latest') => readCampaign(join(place.path, path));

it('the shards of a campaign merge into a result that is listed, explained, replayed and kept', async () => {
  // Every trial of this mutant is likely to fail; the shards have one each.
  const fuzz = 'fuzz --mutant early-ack --seeds 1..2 --jobs 1';
  await Promise.all(
    [1, 2].map((i) => start(`${fuzz} --shard ${i}/2 --out shards/${i} --corpus corpus-${i}`)),
  );
  expect((await inProcess('merge shards')).exitCode).toBe(exitCodes.violation);
  const { trials, missing, findings } = await latest();
  expect({ trials, missing }).toEqual({ trials: 2, missing: [] });
  expect((await inProcess('runs')).stdout).toMatch(/invalid .* fuzz\/20/);
  expect((await inProcess('explain')).exitCode).toBe(exitCodes.violation);
  const replay = await inProcess(`replay faultline-runs/fuzz/latest/${findings[0]?.shortest.run}`);
  expect(replay.stdout).toContain('This run is identical to the saved one');
  expect((await inProcess('keep --name early')).stdout).toContain('reproduced in 1 of 1 run');
  expect((await start('gate')).stdout).toMatch(/✗ early \(saved\).*still invalid in 1 of 1 run/s);
});

it('an interrupted gate leaves the reports of its campaign', async () => {
  const gate = start('gate --fuzz 1h --jobs 1');
  gate.stderr.on('data', (text: Buffer) => String(text).includes('Fuzzing register') && gate.kill('SIGTERM'));
  expect((await gate).exitCode).toBe(exitCodes.terminated);
  expect((await latest('faultline-runs/gate/latest/fuzz')).verdict.conclusion).toBe('interrupted');
  for (const file of ['report.html', 'summary.md', 'junit.xml', 'fuzz/report.html'])
    expect(existsSync(join(place.path, 'faultline-runs/gate/latest', file)), file).toBe(true);
  expect((await inProcess('merge faultline-runs/gate/latest/fuzz --out merged')).exitCode).toBe(
    exitCodes.unknown,
  );
});

it('a store that crashes at every start has failed to start, in real time too', async () => {
  await writeFile(
    join(place.path, 'store.mjs'),
    `export default {
      name: 'fragile',
      start: () => ['sh', '-c', 'echo "panic: no log at index $$" >&2; exit 2'],
      read: () => Promise.reject(new Error('down')),
      write: () => Promise.reject(new Error('down')),
    };`,
  );
  const fuzz = 'fuzz --system ./store.mjs --env local --nodes 1 --nemesis kill --seeds 1';
  const { stdout, exitCode } = await start(fuzz);
  expect(stdout).toMatch(/exited\s+during\s+startup.*panic:\s+no\s+log/s);
  expect((await latest()).verdict.sentence).toMatch(/^HARNESS FAILURE: no findings in 2 trials/);
  expect(exitCode).toBe(exitCodes.harnessFailure);
});

it('reads a campaign in format 1', async () => {
  const directory = join(place.path, 'faultline-runs/fuzz/2026-01-02T030405-000Z');
  await mkdir(directory, { recursive: true });
  await writeFile(
    join(directory, 'campaign.json'),
    await readFile(new URL('testdata/campaign-format-1.json', import.meta.url)),
  );
  expect(JSON.parse((await inProcess('runs --json')).stdout)).toMatchObject([
    { kind: 'campaign', conclusion: 'violation', system: 'register' },
  ]);
});

it('merges a stored campaign with the coverage of a Go binary', async () => {
  await cp(new URL('testdata/campaign-with-functions', import.meta.url), join(place.path, 'stored'), {
    recursive: true,
  });
  await inProcess('merge stored');
  expect(await readFile(join(place.path, 'faultline-runs/fuzz/latest/junit.xml'), 'utf8')).toContain(
    'functions: 6 of 12 entered in etcd',
  );
});
