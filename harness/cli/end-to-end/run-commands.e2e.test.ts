// End-to-end tests of the commands that work on existing run directories.

import { mkdir, readFile, rm, symlink, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { afterAll, beforeAll, beforeEach, describe, expect, it, vi } from 'vitest';
import { exitCodes } from '../../core/exit-codes.ts';
import { latestRun, listRuns } from '../../run-directory/list-runs.ts';
import { type CommandDirectory, commandDirectory } from './tool-in-process.fixture.ts';

let place: CommandDirectory;

beforeAll(async () => {
  place = await commandDirectory();
});
afterAll(() => place[Symbol.asyncDispose]());
beforeEach(() => rm(join(place.path, 'faultline-runs'), { recursive: true, force: true }));

interface Made {
  readonly name?: string;
  readonly day: number;
  readonly conclusion?: string;
  readonly readsOld?: boolean;
  readonly run?: string;
  readonly problems?: readonly object[];
}

/** A complete run directory with one acknowledged write and one read after it. */
async function makeRun({
  name = 'register',
  day,
  conclusion,
  readsOld,
  run,
  problems = [],
}: Made): Promise<string> {
  const id = `2026-01-${String(day).padStart(2, '0')}T000000-000Z`;
  const directory = join(place.path, 'faultline-runs', name, id);
  await mkdir(directory, { recursive: true });
  const plan = {
    name,
    workload: 'register',
    model: 'cas-register',
    required: [],
    environment: 'local',
    system: { name: 'register' },
    nodes: ['n1'],
    concurrency: 2,
    rate: 1,
    timeLimitMs: 1,
    opTimeoutMs: 1,
    seed: day,
    faults: [],
    command: 'faultline test register',
  };
  const verdict =
    conclusion === undefined ? {} : { verdict: { conclusion, sentence: 'so it was', partial: false } };
  const content = {
    format: 1,
    plan,
    startedAt: `2026-01-${String(day).padStart(2, '0')}T00:00:00.000Z`,
    versions: {},
    completed: conclusion !== undefined && conclusion !== 'interrupted',
    problems,
    ...verdict,
  };
  await writeFile(join(directory, 'run.json'), run ?? JSON.stringify(content));
  const ops = [
    { type: 'invoke', process: 0, f: 'write', value: 1 },
    { type: 'ok', process: 0, f: 'write', value: 1 },
    { type: 'invoke', process: 1, f: 'read' },
    { type: 'ok', process: 1, f: 'read', ...(readsOld === true ? {} : { value: 1 }) },
  ];
  const history = ops.map((op, i) => JSON.stringify({ ...op, key: 'k', time: i })).join('\n');
  await writeFile(join(directory, 'history.jsonl'), `${history}\n`);
  return directory;
}

describe('faultline runs', () => {
  it('lists the newest run first, includes unfinished and damaged runs, and omits links', async () => {
    await makeRun({ day: 1, conclusion: 'valid' });
    const newest = await makeRun({ day: 3, conclusion: 'violation', name: 'other' });
    await makeRun({ day: 2 });
    await makeRun({ day: 4, run: '{"format":' });
    await symlink(newest, join(place.path, 'faultline-runs', 'latest'));
    const listed = await listRuns(join(place.path, 'faultline-runs'));
    expect(listed.map(({ conclusion }) => conclusion)).toEqual([
      'violation',
      'unfinished',
      'valid',
      'unreadable',
    ]);
    const { stdout, exitCode } = await place.start('runs');
    expect(exitCode).toBe(0);
    expect(stdout.split('\n')).toHaveLength(5);
    expect(stdout.split('\n')[1]).toMatch(/^2026-01-03 00:00:00 {2}invalid .*other\/2026-01-03T000000-000Z$/);
    const { stdout: json } = await place.start('runs', '--json', '--verdict', 'valid');
    expect(JSON.parse(json)).toMatchObject([{ conclusion: 'valid', seed: 1, workload: 'register' }]);
    expect(await latestRun(join(place.path, 'faultline-runs'))).toBe(newest);
  });

  it('reports that there are no runs, and rejects an invalid limit', async () => {
    expect(await place.start('runs')).toMatchObject({
      exitCode: 0,
      stdout: 'There are no runs in faultline-runs yet; start one with: faultline test register',
    });
    expect(await place.start('runs', '--limit', '-1')).toMatchObject({
      exitCode: exitCodes.usage,
      stderr: 'faultline: --limit: -1; must be a non-negative integer (0 lists all)',
    });
  });
});

describe('faultline explain', () => {
  it('draws the counterexample of the latest run and explains why no order is valid', async () => {
    await makeRun({ day: 1, conclusion: 'valid' });
    await makeRun({ day: 2, conclusion: 'violation', readsOld: true });
    const { stdout, exitCode } = await place.start('explain');
    expect(exitCode).toBe(exitCodes.violation);
    expect(stdout).toContain('Stale read on key k:');
    expect(stdout).toContain('process 0  ├write 1 → ok┤');
    expect(stdout).toContain('Why no order is possible:');
  });

  it('reports a missing run', async () => {
    for (const command of ['explain', 'check']) {
      expect(await place.start(command, 'nowhere')).toMatchObject({
        exitCode: exitCodes.usage,
        stderr: 'faultline: nowhere: does not exist; give a run directory or a history file',
      });
    }
  });
});

describe('faultline check', () => {
  it('reports whether the run was stopped early or did not finish', async () => {
    const stopped = await makeRun({ day: 1, conclusion: 'interrupted' });
    const again = await place.start('check', stopped);
    expect(again.exitCode).toBe(exitCodes.interrupted);
    expect(again.stdout).toMatch(/^INTERRUPTED: stopped early; no violation /);
    const cutOff = await place.start('check', await makeRun({ day: 2 }));
    expect(cutOff.exitCode).toBe(exitCodes.unknown);
    expect(cutOff.stdout).toMatch(/^UNKNOWN: the run did not finish/);
  });
});

describe('faultline report', () => {
  it('works for a run that failed before its first operation', async () => {
    const problems = [{ stage: 'system up', message: 'n1 did not serve' }];
    const directory = await makeRun({ day: 1, conclusion: 'harness-failure', problems });
    await writeFile(join(directory, 'history.jsonl'), '');
    const { exitCode, stdout } = await place.start('report');
    expect(exitCode).toBe(exitCodes.harnessFailure);
    expect(stdout).toContain('HARNESS FAILURE: the system did not start: n1 did not serve');
    expect(await readFile(join(directory, 'report.html'), 'utf8')).toContain('n1 did not serve');
  });

  it('regenerates every report from the recording and the notes of the harness', async () => {
    const problems = [{ stage: 'system down', message: 'n1 would not stop' }];
    const directory = await makeRun({ day: 1, conclusion: 'harness-failure', problems });
    const { exitCode, stdout } = await place.start('report');
    expect({ exitCode, first: stdout.split('\n')[0] }).toEqual({
      exitCode: exitCodes.harnessFailure,
      first: expect.stringContaining('HARNESS FAILURE: system down: n1 would not stop'),
    });
    expect(await readFile(join(directory, 'report.html'), 'utf8')).toContain('n1 would not stop');
    expect(JSON.parse(await readFile(join(directory, 'results.json'), 'utf8'))).toMatchObject({
      verdict: 'harness-failure',
      problems,
    });
  });

  it('keeps the verdict if other files beside the history are damaged', async () => {
    const directory = await makeRun({ day: 1, readsOld: true });
    await writeFile(join(directory, 'history.jsonl'), '{"type":"invoke","proc', { flag: 'a' });
    await writeFile(join(directory, 'leaders.jsonl'), 'no line of ours\n');
    await writeFile(join(directory, 'results.json'), '{"verdict"');
    // A directory is in the place of the report page.
    await mkdir(join(directory, 'report.html', 'in the way'), { recursive: true });
    const { exitCode, stdout, stderr } = await place.start('report', directory);
    expect(exitCode).toBe(exitCodes.violation);
    expect(stdout).toMatch(/^INVALID: .*stale read on key k/);
    expect(stderr).toContain('leaders.jsonl:1: skipped an unrecognized line');
    expect(stderr).toMatch(/report\.html could not be written[^]*some reports could not be written$/);
    const results: unknown = JSON.parse(await readFile(join(directory, 'results.json'), 'utf8'));
    expect(results).toMatchObject({ verdict: 'violation', partial: true });
    const { stdout: listed } = await place.start('runs', '--json');
    expect(JSON.parse(listed)).toMatchObject([{ conclusion: 'violation' }]);
  });
});

describe('faultline open', () => {
  it('opens the report in the browser, or prints its path if there is no browser', async () => {
    const directory = await makeRun({ day: 1, conclusion: 'valid' });
    const report = join(directory, 'report.html');
    expect(await place.start('open')).toMatchObject({
      exitCode: exitCodes.usage,
      stderr: expect.stringContaining('report.html: does not exist'),
    });
    await writeFile(report, '');
    const seen = join(place.path, 'browser');
    await writeFile(`${seen}.sh`, `#!/bin/sh\nprintf %s "$1" > ${seen}\n`, { mode: 0o755 });
    vi.stubEnv('BROWSER', `${seen}.sh`);
    const opened = await place.start('open');
    expect(opened).toMatchObject({ exitCode: 0, stdout: report });
    expect(await readFile(seen, 'utf8')).toBe(report);
    vi.stubEnv('BROWSER', '/does/not/exist');
    const failed = await place.start('open');
    vi.unstubAllEnvs();
    expect(failed).toMatchObject({
      exitCode: 0,
      stdout: report,
      stderr: expect.stringContaining('could not start a browser'),
    });
  });
});
