// End-to-end tests of runs with real processes: the exit codes of a run, and what remains after each way of ending.
// The valid run is in smoke.test.ts.

import { readdir, readFile, stat } from 'node:fs/promises';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { exitCodes } from '../../core/exit-codes.ts';
import { eventually, processesIn, type Workplace, workplace } from './compiled-tool.fixture.ts';
import { patient } from './real-time.fixture.ts';
import { runIn } from './tool-in-process.fixture.ts';

let place: Workplace;

beforeAll(async () => {
  place = await workplace();
});
afterAll(() => place[Symbol.asyncDispose]());

const quick = [
  '--rate',
  '50',
  '--nodes',
  '3',
  '--concurrency',
  '2n',
  '--nemesis-interval',
  '1500ms',
  '--warm-up',
  '1s',
  ...patient,
];

async function files(directory: string): Promise<string[]> {
  return (await readdir(directory, { recursive: true })).sort();
}

async function latest(): Promise<string> {
  return join(place.path, 'faultline-runs', 'latest');
}

describe('a run from the command line', { timeout: 400_000 }, () => {
  it('exits 1 at the first violation with --fail-fast, with complete reports, a counterexample and no processes left', async () => {
    const { stdout, exitCode } = await place.start(
      'test',
      'register',
      ...quick,
      '--nemesis',
      'pause',
      '--mutant',
      'local-read',
      '--fail-fast',
      '--rate',
      '200',
      '--time-limit',
      '10m',
      '--seed',
      '3',
      '--json',
    );
    const results = JSON.parse(stdout) as { verdict: string; sentence: string };
    expect(exitCode).toBe(exitCodes.violation);
    expect(results.verdict).toBe('violation');
    expect(results.sentence).toMatch(/^INVALID \[mutant local-read\]: .* on key \S+: /);
    expect(results.sentence).toContain('the run stopped at its first violation');
    expect(await files(await latest())).toEqual(
      expect.arrayContaining(['counterexample.jsonl', 'report.html', 'results.json']),
    );
    expect(await processesIn(place.path)).toEqual([]);
    const counterexample = join(await latest(), 'counterexample.jsonl');
    const again = await runIn(place.path, ['check', counterexample, '--model', 'cas-register']);
    expect(again.exitCode).toBe(exitCodes.violation);
  });

  it('exits 2 if a requested fault never occurred', async () => {
    const flags = '--env sim --seed 1 --nemesis kill --warm-up 1900ms --nemesis-interval 1h --time-limit 2s';
    const { stdout, exitCode } = await runIn(place.path, ['test', 'register', ...quick, ...flags.split(' ')]);
    expect(stdout).toContain('UNKNOWN');
    expect(stdout).toContain('kill');
    expect(exitCode).toBe(exitCodes.unknown);
  });

  it('exits 3 when the environment fails, in one line', async () => {
    const { stderr, exitCode } = await place.start('test', 'register', ...quick, '--out', '/dev/null/runs');
    expect(stderr).toContain('/dev/null/runs');
    expect(stderr).not.toMatch(/\bat .*:\d+:\d+/);
    expect(exitCode).toBe(exitCodes.harnessFailure);
  });

  it.each([
    ['SIGINT', exitCodes.interrupted],
    ['SIGTERM', exitCodes.terminated],
  ] as const)(
    'after one %s heals faults, checks the recorded part, writes reports and ends all processes',
    async (signal, code) => {
      const running = place.start(
        'test',
        'register',
        ...quick,
        '--nemesis',
        'partition,pause',
        '--time-limit',
        '10m',
        '--out',
        signal,
      );
      await whileOperating(signal);
      running.kill(signal);
      const { stdout, exitCode, stderr } = await running;
      expect(stderr).toContain('Ctrl-C again');
      expect(stdout).toContain('INTERRUPTED');
      expect(exitCode, `${stderr}\n${stdout}`).toBe(code);
      expect(await files(join(place.path, signal, 'latest'))).toContain('report.html');
      expect(await processesIn(place.path)).toEqual([]);
    },
  );

  it('after a second SIGINT exits at once and leaves no process', async () => {
    const waiting = ['--time-limit', '10m', '--op-timeout', '5m', '--nemesis', 'none', '--out', 'twice'];
    const running = place.start('test', 'register', ...quick, ...waiting);
    const history = join(place.path, 'twice', 'latest', 'history.jsonl');
    await eventually(240_000, async () =>
      (await readFile(history, 'utf8').catch(() => '')).includes('"ok"') ? true : undefined,
    );
    // Without answers, the run waits for its open operations.
    for (const found of await processesIn(place.path)) {
      if (found.includes('cluster/built-in/server/main')) process.kill(Number.parseInt(found, 10), 'SIGSTOP');
    }
    // Signals within a second after the first one count as the same key press.
    const pressing = setInterval(() => running.kill('SIGINT'), 200);
    const { exitCode, stderr } = await running.finally(() => clearInterval(pressing));
    expect(exitCode).toBe(exitCodes.interrupted);
    expect(stderr).toContain('Quitting immediately.');
    await eventually(60_000, async () => ((await processesIn(place.path)).length === 0 ? true : undefined));
  });

  it('after kill -9 during a run leaves no process, and check reports the history as partial', async () => {
    const running = place.start(
      'test',
      'register',
      ...quick,
      '--nemesis',
      'partition,pause,kill',
      '--time-limit',
      '10m',
      '--out',
      'killed',
    );
    await whileOperating('killed');
    expect((await processesIn(place.path)).length).toBeGreaterThan(2);
    running.kill('SIGKILL');
    await running;
    await eventually(60_000, async () => ((await processesIn(place.path)).length === 0 ? true : undefined));
    const { stdout, exitCode } = await runIn(place.path, ['check', join('killed', 'latest')]);
    expect(stdout).toContain('partial');
    expect(exitCode).toBe(exitCodes.unknown);
    const cleaned = await place.start('clean', '--out', 'killed');
    expect(cleaned.exitCode).toBe(0);
  });
});

/** Resolves when a run has recorded operations and at least one fault. */
async function whileOperating(out: string): Promise<void> {
  const history = join(place.path, out, 'latest', 'history.jsonl');
  await eventually(240_000, async () => {
    if ((await stat(history).catch(() => undefined)) === undefined) return undefined;
    const text = await readFile(history, 'utf8');
    const hasFault = /"evidence":\{"[^\n]*"status":"applied"/.test(text);
    return hasFault ? true : undefined;
  });
}
