// The results that releases have stored open with their verdicts. Never edit or remove one of these archives.

import { execFileSync } from 'node:child_process';
import { readFile } from 'node:fs/promises';
import { join, resolve } from 'node:path';
import { fileURLToPath } from 'node:url';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { exitCodes } from '../../core/exit-codes.ts';
import { recordedFaults } from '../../plan/faults/recorded-faults.ts';
import { type CommandDirectory, commandDirectory } from './tool-in-process.fixture.ts';

let place: CommandDirectory;
beforeAll(async () => {
  place = await commandDirectory();
});
afterAll(() => place[Symbol.asyncDispose]());

describe('a run directory', () => {
  const archive = fileURLToPath(new URL('testdata/run-format-1.tar.gz', import.meta.url));
  const violation = /INVALID: .*stale read/;

  beforeAll(() => {
    execFileSync('tar', ['-xzf', archive, '-C', place.path]);
  });

  it('gets the same verdict as before', async () => {
    const { stdout, exitCode } = await place.start('check', 'run');
    expect(stdout).toMatch(violation);
    expect(exitCode).toBe(exitCodes.violation);
  });

  it('can be explained, and regenerated reports have all earlier fields', async () => {
    const results = join(place.path, 'run/results.json');
    const before = JSON.parse(await readFile(results, 'utf8'));
    expect((await place.start('explain', 'run')).stdout).toMatch(violation);
    await place.start('report', 'run');
    expect(pathsOf(JSON.parse(await readFile(results, 'utf8')))).toEqual(
      expect.arrayContaining(pathsOf(before)),
    );
    expect(await readFile(join(place.path, 'run/report.html'), 'utf8')).toMatch(violation);
  });
});

describe('the results of version 0.2.0', () => {
  const archive = fileURLToPath(new URL('testdata/results-0.2.0.tar.gz', import.meta.url));

  beforeAll(() => {
    execFileSync('tar', ['-xzf', archive, '-C', place.path]);
  });

  it('a minimized run of a simulated store gets its verdict and its report again', async () => {
    expect((await place.start('check', 'stored/minimized')).stdout).toMatch(/^INVALID: missing write/);
    await place.start('report', 'stored/minimized');
    const page = await readFile(join(place.path, 'stored/minimized/report.html'), 'utf8');
    expect(page).toMatch(/point of no return/i);
    expect(page).not.toContain('Requested but never applied');
  });

  it("a gate leads to its campaign's finding, and that campaign merges", async () => {
    expect((await place.start('explain', 'stored/gate')).stdout).toMatch(/^INVALID: missing write/);
    const merged = await place.start('merge', 'stored/gate/fuzz');
    expect(merged.stdout).toContain('1 finding in 3 trials');
    expect(merged.exitCode).toBe(exitCodes.violation);
  });

  it('a saved finding can be read', async () => {
    const { recording } = await recordedFaults(join(place.path, 'stored/faultline-findings/lost-write.json'));
    expect(recording.calls.map(({ f }) => f)).toEqual(['power-off', 'power-on']);
  });
});

describe('results with the members that 0.2.0 did not have', () => {
  const archive = fileURLToPath(new URL('testdata/roles-and-campaign.tar.gz', import.meta.url));

  beforeAll(() => {
    execFileSync('tar', ['-xzf', archive, '-C', place.path]);
  });

  it('a run keeps its roles, each of which has its own leader in one term', async () => {
    const { plan, verdict, result } = JSON.parse(
      (await place.start('check', 'current/roles', '--json')).stdout,
    );
    expect(plan.roles.map(({ name }: { name: string }) => name)).toEqual(['app', 'db', 'setup']);
    expect([verdict, result.parts.invariants.validity]).toEqual(['valid', 'valid']);
  });

  it('a campaign keeps all its members when it is merged', async () => {
    const stored = JSON.parse(await readFile(join(place.path, 'current/campaign/campaign.json'), 'utf8'));
    const { stdout } = await place.start('merge', 'current/campaign');
    const [, directory = ''] = /^Report: (.*)\/report\.html$/m.exec(stdout) ?? [];
    const merged = JSON.parse(await readFile(resolve(place.path, directory, 'campaign.json'), 'utf8'));
    const { plan, timing, functions, faultFreeTrials, ineffectiveFaults } = stored;
    expect(merged).toMatchObject({ plan, timing, functions, faultFreeTrials, ineffectiveFaults });
    expect(merged.findings).toMatchObject([
      { kind: 'lost-write', commonFaults: [], rerunSeed: 1 },
      { kind: 'stale-read', commonFaults: ['disk-error'], rerunSeed: 3 },
    ]);
  });
});

describe('the results of version 0.3.0', () => {
  const archive = fileURLToPath(new URL('testdata/results-0.3.0.tar.gz', import.meta.url));

  beforeAll(() => {
    execFileSync('tar', ['-xzf', archive, '-C', place.path]);
  });

  it('a run gets the same checklist again, with its targets and its nodes', async () => {
    const run = 'checklists/gate/fuzz/runs/seed-1';
    const stored = JSON.parse(await readFile(join(place.path, run, 'results.json'), 'utf8'));
    const { checklist } = JSON.parse((await place.start('check', run, '--json')).stdout);
    expect(checklist).toMatchObject(
      stored.checklist.map(({ kind, name, status }: Record<string, string>) => ({ kind, name, status })),
    );
    expect(checklist).toContainEqual(expect.objectContaining({ name: 'standby', status: 'violated' }));
  });

  it('a gate keeps its accepted crash apart from its new finding', async () => {
    const { stdout, exitCode } = await place.start('merge', 'checklists/gate');
    expect(stdout).toContain('1 invalid as expected; fuzzing: 1 new finding');
    expect(stdout).toContain("--signature 'down: standby'");
    expect(exitCode).toBe(exitCodes.violation);
  });
});

describe('the results of version 0.4.0', () => {
  const archive = fileURLToPath(new URL('testdata/results-0.4.0.tar.gz', import.meta.url));

  beforeAll(() => {
    execFileSync('tar', ['-xzf', archive, '-C', place.path]);
  });

  it('a run keeps the comparisons of its members', async () => {
    const { stdout, exitCode } = await place.start('check', 'members');
    expect(stdout).toContain('n1 lists [n1, n3]; n2 and n3 list [n1, n2, n3] (members-diverged)');
    expect(exitCode).toBe(exitCodes.violation);
  });

  it('a gate keeps the log of a node that did not start, in its test and in its campaign', async () => {
    const { stdout, exitCode } = await place.start('merge', 'not-started');
    expect(stdout.match(/> no license/g)).toHaveLength(2);
    expect(exitCode).toBe(exitCodes.harnessFailure);
  });
});

describe('results of format 2', () => {
  const archive = fileURLToPath(new URL('testdata/results-format-2.tar.gz', import.meta.url));

  beforeAll(() => {
    execFileSync('tar', ['-xzf', archive, '-C', place.path]);
  });

  it('a run gets its verdict again', async () => {
    const { stdout } = await place.start('check', 'format-2/gate/fuzz/runs/seed-0');
    expect(stdout).toMatch(/^INVALID: lost write/);
  });

  it('a gate keeps its test and its campaign', async () => {
    const { stdout, exitCode } = await place.start('merge', 'format-2/gate');
    expect(stdout).toContain('1 test: 1 valid; fuzzing: 1 finding in 2 trials');
    expect(exitCode).toBe(exitCodes.violation);
  });

  it('a saved finding can be read', async () => {
    const { recording } = await recordedFaults(join(place.path, 'format-2/faultline-findings/lost.json'));
    expect(recording.calls.map(({ f }) => f)).toEqual(['kill', 'start', 'kill', 'start']);
  });
});

/** All field paths below a value, with the elements of an array merged: `keys[].name`. */
function pathsOf(value: unknown, path = ''): string[] {
  if (Array.isArray(value)) return [...new Set(value.flatMap((element) => pathsOf(element, `${path}[]`)))];
  if (typeof value !== 'object' || value === null) return [path];
  return Object.entries(value).flatMap(([name, field]) => pathsOf(field, `${path}.${name}`));
}

it('a run with thresholds keeps its figures, which count only the calls without a mark', async () => {
  await using directory = await commandDirectory();
  execFileSync('tar', [
    '-xzf',
    join(import.meta.dirname, 'testdata/run-with-thresholds.tar.gz'),
    '-C',
    directory.path,
  ]);
  const { stdout, exitCode } = await directory.start('check', 'run');
  expect(stdout).toContain('max latency: 79.56 ms, unsuccessful operations: 21.74 %');
  expect(exitCode).toBe(exitCodes.valid);
});
