// A script that follows results from one command to the next.

import { existsSync } from 'node:fs';
import { mkdir, rm, writeFile } from 'node:fs/promises';
import { join, relative } from 'node:path';
import { expect, it } from 'vitest';
import type { GatePlan } from '../../campaigns/gate/reports/gate-plan.ts';
import type { ResultLocation } from '../../run-directory/result-location.ts';
import { workplace } from './compiled-tool.fixture.ts';

const words = (line: string): string[] => line.split(' ');

function located(json: string): ResultLocation {
  const result = [JSON.parse(json) as ResultLocation].flat()[0] as ResultLocation;
  expect(result.report).toBe(join(result.directory, 'report.html'));
  expect(existsSync(result.report)).toBe(true);
  return result;
}

it('test, check, runs and why name their directory and report', { timeout: 600_000 }, async () => {
  await using place = await workplace();
  const flags =
    '--env sim --mutant stale-read --nemesis partition --seed 1 --nodes 3 --time-limit 8s --rate 20 --json';
  const { directory } = located((await place.start('test', 'register', ...words(flags))).stdout);
  expect(located((await place.start('check', directory, '--json')).stdout).directory).toBe(directory);
  expect(located((await place.start('runs', '--json')).stdout).directory).toBe(directory);
  const why = await place.start('why', directory, '--json', '--time-budget', '1m');
  const cause = located(why.stdout);
  expect(cause).toMatchObject({ verdict: 'violation', explanation: { format: 1 } });
  expect([why.exitCode, why.stderr]).toEqual([
    1,
    expect.stringContaining(relative(place.path, cause.report)),
  ]);
});

it('a gate prints its plan and its result', async () => {
  await using place = await workplace();
  const gate = words('gate register --env sim --seeds 1..1 --time-limit 2s --nemesis none --rate 20');
  const plan = JSON.parse((await place.start(...gate, '--dry-run', '--json')).stdout) as GatePlan;
  const { stdout: command } = await place.start(...gate, '--dry-run');
  expect(plan.tests).toMatchObject([{ workload: 'register', seed: 1, command }]);
  expect(located((await place.start(...gate, '--json')).stdout)).toMatchObject({
    verdict: { conclusion: 'valid' },
  });
});

it('a campaign without a system is refused above a project, and else names the built-in register', async () => {
  await using place = await workplace();
  await mkdir(join(place.path, 'store'));
  await writeFile(join(place.path, 'store/faultline.config.mjs'), 'throw new Error("not asked for");');
  const refused = await place.start('fuzz');
  expect(refused.stderr).toContain('in the directory of store/faultline.config.mjs');
  expect(refused.exitCode).toBe(254);
  await rm(join(place.path, 'store'), { recursive: true });
  const { exitCode, stdout, stderr } = await place.start(...words('fuzz --seeds 1 --json'));
  located(stdout);
  expect(stderr).toContain('VALID: no findings in 1 trial (system: the built-in register)');
  expect(exitCode).toBe(0);
});
