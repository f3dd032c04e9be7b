// A simulated store whose runs differ: no violation is lost, and the difference is shown.

import { existsSync } from 'node:fs';
import { appendFile, cp, readFile, realpath, utimes, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { execa } from 'execa';
import { describe, expect, it } from 'vitest';
import { signatureOf, violationsOf } from '../../campaigns/runner/attempt.ts';
import { readCheckedRun } from '../../campaigns/runner/read-checked-run.ts';
import { changeRun } from '../../campaigns/simulation/simulate-store.ts';
import { takeControl } from '../../controller/control-run.ts';
import { exitCodes } from '../../core/exit-codes.ts';
import { canSimulate } from '../../simulator/native/simulator.fixture.ts';
import { eventually, type Workplace, workplace } from './compiled-tool.fixture.ts';
import { runIn } from './tool-in-process.fixture.ts';

async function project(habits: Readonly<Record<number, string>>): Promise<Workplace> {
  const place = await workplace();
  await cp(join(import.meta.dirname, 'testdata/moody'), place.path, { recursive: true });
  await writeFile(join(place.path, 'habits.json'), JSON.stringify(habits));
  return place;
}

const store = ['--system', './store.mjs', '--nodes', '1', '--rate', '20'];
const test = [
  'test',
  'register',
  '--env',
  'sim',
  ...store,
  '--nemesis',
  'none',
  '--time-limit',
  '1s',
  '--seed',
  '1',
];
const fuzz = ['fuzz', ...store, '--nemesis', 'pause', '--time-limit', '2s', '--seeds', '1..2', '--jobs', '1'];
const oneLine = (text: string): string => text.replaceAll(/\s+/g, ' ');
const firstDifference =
  /First difference: at 0\.\d+ s of the simulation on n1, the first run has ".+, and the second "/;

async function trialsIn({ path }: Workplace) {
  const campaign = join(path, 'faultline-runs/fuzz/latest');
  const lines = (await readFile(join(campaign, 'trials.jsonl'), 'utf8')).trim().split('\n');
  const trials = lines.map((line) => JSON.parse(line)).filter(({ violations }) => violations !== undefined);
  return trials.map(({ run, ...trial }) => ({ ...trial, run: join(campaign, run) }));
}

describe.skipIf(!canSimulate())('a store that does not repeat its runs', { timeout: 400_000 }, () => {
  // The second cluster is the first of a reused controller, and the third is its cold rerun.
  it('keeps the violation of a trial whose rerun is valid', { tags: 'sample' }, async () => {
    await using place = await project({ 2: 'forgets' });
    const { exitCode, stderr } = await place.start(...fuzz);
    expect(stderr).toContain('[the rerun differed]');
    expect(exitCode).toBe(exitCodes.violation);
    const [trial, ...others] = await trialsIn(place);
    expect([trial.repeats, others]).toEqual([false, []]);
    expect((await runIn(place.path, ['check', trial.run])).exitCode).toBe(exitCodes.violation);
    expect((await runIn(place.path, ['check', join(trial.run, 'rerun')])).exitCode).toBe(exitCodes.valid);
    expect(await readFile(join(trial.run, 'run.json'), 'utf8')).toContain('First difference: at 0.');
  });

  it.each([
    ['the first trial', 1],
    ['a reused controller', 2],
  ])('prints a finding of %s before its rerun, and counts it after Ctrl-C', async (_, cluster) => {
    await using place = await project({ [cluster]: 'forgets', [cluster + 1]: 'hangs' });
    const running = place.start(...fuzz, '--json');
    let printed = '';
    running.stderr.on('data', (text: Buffer) => {
      printed += String(text);
    });
    const isRepeating = (): boolean => existsSync(join(place.path, 'hanging'));
    await eventually(300_000, async () => (isRepeating() && printed.includes(': violation: ')) || undefined);
    expect(printed).not.toContain('saved in');
    running.kill('SIGINT');
    const { exitCode, stderr } = await running;
    expect(stderr.match(/: violation: |: "lost-write" saved in runs/g)).toHaveLength(2);
    expect(exitCode).toBe(exitCodes.violation);
  });

  it('keeps both violations if the rerun has another', async () => {
    await using place = await project({ 2: 'forgets', 3: 'crashes' });
    await place.start(...fuzz);
    const [first, second] = await trialsIn(place);
    expect(second.seed).toBe(first.seed);
    expect(first.violations).toMatchObject([{ signature: 'lost-write' }]);
    expect(second.violations).toContainEqual(expect.objectContaining({ signature: 'crash: SIGABRT' }));
  });

  it('keeps the violation of a trial whose reused controller dies', async () => {
    await using place = await project({ 2: 'forgets' });
    // It dies just before it hands an invalid run over to the simulator.
    const dying = `
      import fs from 'node:fs';
      import { syncBuiltinESMExports } from 'node:module';
      const { readFileSync } = fs;
      fs.readFileSync = (path, ...rest) => {
        if (String(path).startsWith('/sim/finish-run 1')) process.kill(process.pid, 'SIGKILL');
        return readFileSync(path, ...rest);
      };
      syncBuiltinESMExports();
      export { default } from './store.mjs';`;
    await writeFile(join(place.path, 'dying.mjs'), dying);
    const { exitCode } = await place.start(...fuzz.map((word) => word.replace('store.mjs', 'dying.mjs')));
    expect(exitCode).toBe(exitCodes.violation);
    const [trial] = await trialsIn(place);
    expect(existsSync(join(trial.run, 'simulation.json'))).toBe(false);
  });

  it('keeps a crash during startup if the store starts the next time', async () => {
    await using place = await project({ 1: 'aborts' });
    expect((await place.start(...fuzz)).exitCode).toBe(exitCodes.violation);
    expect(await trialsIn(place)).toMatchObject([{ crashedAtStartup: true }]);
  });

  it('shows where the rerun of a test differs, and does not promise that the seed repeats it', async () => {
    await using place = await project({ 1: 'forgets' });
    const { exitCode, stdout } = await place.start(...test);
    expect(oneLine(stdout)).toMatch(/Not reproducible: a rerun differed/);
    expect(oneLine(stdout)).toMatch(firstDifference);
    expect(exitCode).toBe(exitCodes.violation);
    const run = join(place.path, 'faultline-runs/latest');
    for (const trace of ['calls.txt.gz', 'rerun/calls.txt.gz'])
      expect(existsSync(join(run, trace))).toBe(true);
    expect(await readFile(join(run, 'report.html'), 'utf8')).toContain('Seed 1 may not repeat this run');
  });

  it('keeps a violation that the time limit of the check is too short for', async () => {
    await using place = await project({ 1: 'forgets' });
    const { exitCode, stdout } = await place.start(...test, '--check-timeout', '1ms');
    expect(exitCode, stdout).toBe(exitCodes.violation);
  });

  it('counts a wrong result of its control run, under the same signature', async () => {
    await using place = await project({ 1: 'forgets' });
    const directoryOfRun = async () =>
      JSON.parse((await place.start(...test, '--json', '--without', 'rerun')).stdout).directory;
    const [invalid, valid] = [await directoryOfRun(), await directoryOfRun()];
    const { result } = await readCheckedRun(invalid);
    const control = await takeControl(invalid, result, valid);
    changeRun(valid, () => ({ control }));
    const { exitCode, stdout } = await runIn(place.path, ['report', valid]);
    expect(exitCode).toBe(exitCodes.violation);
    expect(oneLine(stdout)).toContain('in the control run without faults (see control/report.html');
    const [own, taken] = [result, (await readCheckedRun(valid)).result].map(
      (each) => new Set(violationsOf(each).map(signatureOf)),
    );
    expect(taken).toEqual(own);
    expect((await runIn(place.path, ['check', join(valid, 'control')])).exitCode).toBe(exitCodes.violation);
  });

  it('does not say that an interrupted rerun differed', async () => {
    await using place = await project({ 1: 'forgets', 2: 'hangs' });
    const running = place.start(...test);
    await eventually(300_000, async () => existsSync(join(place.path, 'hanging')) || undefined);
    running.kill('SIGINT');
    const { exitCode, stdout } = await running;
    expect(stdout).toContain('Not repeated: the rerun did not finish');
    expect(stdout).not.toContain('differed');
    expect(exitCode).toBe(exitCodes.violation);
  });

  it('stops a replay where a signal stopped the recorded run', async () => {
    await using place = await project({});
    await writeFile(
      join(place.path, 'telling.mjs'),
      `import { writeFileSync } from 'node:fs';
       import store from './store.mjs';
       let reads = 0;
       function read(...args) {
         if (++reads === 50) writeFileSync(import.meta.dirname + '/under-way', '');
         return store.read(...args);
       }
       export default { ...store, read };`,
    );
    const replaced: Readonly<Record<string, string>> = { '1s': '3600s', './store.mjs': './telling.mjs' };
    const running = place.start(...test.map((word) => replaced[word] ?? word));
    await eventually(300_000, async () => existsSync(join(place.path, 'under-way')) || undefined);
    running.kill('SIGINT');
    await running;
    const { exitCode, stdout } = await place.start('replay', 'faultline-runs/latest');
    expect(stdout).toMatch(/^INTERRUPTED.*so the replay stopped there too/s);
    expect(exitCode).toBe(exitCodes.unknown);
  });

  it('replays in another checkout whatever its bytecode and file times, and names a module that changed', async () => {
    await using ci = await project({});
    await ci.start(...test);
    const recorded = await realpath(join(ci.path, 'faultline-runs/latest'));
    await using laptop = await project({});
    await utimes(join(laptop.path, 'greeting.py'), 1234, 1234);
    await execa('/usr/bin/python3', ['-m', 'compileall', 'greeting.py'], { cwd: laptop.path });
    const replay = () => laptop.start('replay', recorded, '--system', './store.mjs');
    expect((await replay()).stdout).toContain('The replay is identical');
    await appendFile(join(laptop.path, 'greeting.py'), "text = 'howdy'\n");
    const { stdout, exitCode } = await replay();
    expect(stdout).toContain('Changed since it was recorded: greeting.py.\n');
    expect(stdout).toMatch(firstDifference);
    expect(stdout).toMatch(/\("hello.*\("howdy/);
    expect(exitCode).toBe(exitCodes.unknown);
  });
});
