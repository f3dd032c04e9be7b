// What becomes of a simulated trial when the time is up, after a signal, and if no trial can be valid.

import { existsSync, writeFileSync } from 'node:fs';
import { cp, readFile, writeFile } from 'node:fs/promises';
import { join, resolve } from 'node:path';
import { describe, expect, it } from 'vitest';
import { SimulatedTrials } from '../../campaigns/fuzz/store/simulated-trials.ts';
import { runStoreTrial } from '../../campaigns/fuzz/store/store-trial.ts';
import { exitCodes } from '../../core/exit-codes.ts';
import { readSavedRun } from '../../run-directory/read-run.ts';
import { insideVariable } from '../../simulator/commands.ts';
import { canSimulate } from '../../simulator/native/simulator.fixture.ts';
import type { Activity } from '../../terminal/activity-file.ts';
import { eventually, type Workplace, workplace } from './compiled-tool.fixture.ts';

/** A correct store that counts its clusters. Its adapter gets these members. */
async function project(members: string): Promise<Workplace> {
  const place = await workplace();
  await cp(join(import.meta.dirname, 'testdata/moody'), place.path, { recursive: true });
  await writeFile(join(place.path, 'habits.json'), '{"0":"none"}');
  await writeFile(
    join(place.path, 'adapter.mjs'),
    `import fs from 'node:fs';
     import store from './store.mjs';
     const here = import.meta.dirname;
     export default { ...store, ${members} };`,
  );
  return place;
}

/** Holds the simulation once its history has this text, until the file `released` exists. */
function holdingAt(text: string): string {
  return `read(...args) {
    if (fs.readFileSync(process.env.${insideVariable} + '/latest/history.jsonl', 'utf8').includes('${text}')) {
      fs.writeFileSync(here + '/held', '');
      while (!fs.existsSync(here + '/released'));
    }
    return store.read(...args);
  }`;
}

const untilHeld = ({ path }: Workplace) =>
  eventually(300_000, async () => existsSync(join(path, 'held')) || undefined);
const release = ({ path }: Workplace): void => writeFileSync(join(path, 'released'), '');
const clustersOf = async ({ path }: Workplace): Promise<number> =>
  (await readFile(join(path, 'clusters'))).length;
const flags = '--system ./adapter.mjs --env sim --nodes 1 --rate 20 --nemesis pause --jobs 1'.split(' ');
const shortTrial = ({ path }: Workplace) => ({
  workload: 'register',
  environment: 'sim',
  system: join(path, 'adapter.mjs'),
  nodes: 1,
  rate: 20,
  nemesis: ['none'],
  timeLimitMs: 1_000,
  seed: 1,
});

describe.skipIf(!canSimulate())('a simulated trial', { timeout: 400_000 }, () => {
  it('continues unchanged if the time is up during its recovery', async () => {
    await using place = await project(holdingAt('"recovery"'));
    await using executor = new SimulatedTrials({ maxCpuMs: 300_000, timeLimitMs: Infinity });
    const config = shortTrial(place);
    const [{ signal }, deadline] = [new AbortController(), new AbortController()];
    const activities: Activity[] = [];
    const observer = {
      onChecked() {},
      onActivity: (next: Activity) => void activities.push(next),
      onOverdue: () => release(place),
    };
    const running = runStoreTrial(config, executor, 'corpus', {
      signal,
      deadline: deadline.signal,
      observer,
    });
    await untilHeld(place);
    const activity = activities.at(-1)?.();
    deadline.abort();
    await using overdue = await running;
    expect([activity, overdue.line.isUnknown, await clustersOf(place)]).toEqual(['recovery', false, 1]);
    await writeFile(join(place.path, 'clusters'), '');
    await using undisturbed = await runStoreTrial(config, executor, 'corpus', { signal });
    expect(overdue.line.digest).toBe(undisturbed.line.digest);
  });

  it('of the opening is deferred if it burns CPU time without getting anywhere', async () => {
    await using place = await project(holdingAt('"final"'));
    await using executor = new SimulatedTrials({ maxCpuMs: 300_000, timeLimitMs: Infinity });
    const control = { signal: new AbortController().signal, deferral: 'on-stall' } as const;
    await using trial = await runStoreTrial(shortTrial(place), executor, 'corpus', control);
    expect([trial.isDeferred, trial.line.isUnknown]).toEqual([true, true]);
  });

  it('is saved and named after SIGTERM', async () => {
    // The second cluster runs for a day.
    await using place = await project(`async read(...args) {
      if (fs.statSync(here + '/clusters').size > 1 && (globalThis.reads = (globalThis.reads ?? 0) + 1) > 20)
        fs.writeFileSync(here + '/held', '');
      return store.read(...args);
    }`);
    const running = place.start(
      'fuzz',
      ...flags,
      '--seeds',
      '1',
      '--time-limit',
      '24h',
      '--trial-cpu',
      '10m',
    );
    await untilHeld(place);
    running.kill('SIGTERM');
    const { stdout, exitCode } = await running;
    const [, run = ''] = /seed 1 was interrupted; its run is in\s+(\S+)/.exec(stdout) ?? [];
    expect((await readSavedRun(resolve(place.path, run))).history.length).toBeGreaterThan(20);
    expect(exitCode).toBe(exitCodes.terminated);
  });

  it.each(['fuzz --for 1h', 'gate --fuzz 1h'])(
    'ends `%s` if a check cannot read the store',
    async (command) => {
      await using place = await project(`status: () => Promise.reject(new Error('HTTP 404'))`);
      const { stdout, exitCode } = await place.start(...command.split(' '), ...flags);
      expect(stdout.replaceAll(/\s+/g, ' ')).toMatch(
        /gave up after 1 trial: status never returned a result: .*404/i,
      );
      expect(stdout).not.toMatch(/for longer|more trials/);
      expect(stdout).toContain(' 1 trial, such as');
      expect(exitCode).toBe(exitCodes.unknown);
    },
  );
});
