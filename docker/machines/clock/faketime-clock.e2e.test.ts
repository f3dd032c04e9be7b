import { type ChildProcess, spawn } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { setTimeout as sleep } from 'node:timers/promises';
import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import type { Shell } from '../../../harness/core/process/shell.ts';
import { localShell } from '../local-shell.fixture.ts';
import { FaketimeClock, faketimeEnvironment, faketimeLibrary, prepareClock } from './faketime-clock.ts';

/** Allows for a busy machine. */
const toleranceMs = 700;
const timeoutMs = 90_000;

/** A reading of a program under the fake clock. */
interface Reading {
  /** Difference to the clock of this machine. */
  readonly offsetMs: number;
  /** Difference of the monotonic clocks since the first reading. */
  readonly monotonicOffsetMs: number;
  /** The largest step back of the monotonic clock. */
  readonly monotonicBackMs: number;
}

/** A program that keeps printing its clocks. */
class Watcher {
  readonly #child: ChildProcess;
  #asked: { readonly resolve: (line: string) => void } | undefined;
  #origin: { readonly mine: number; readonly its: number } | undefined;

  constructor(environment: Record<string, string>) {
    this.#child = spawn(process.execPath, ['-e', watching], {
      env: { ...process.env, ...environment },
      stdio: ['pipe', 'pipe', 'inherit'],
    });
    if (this.#child.stdout === null) throw new Error('it has an output');
    createInterface({ input: this.#child.stdout }).on('line', (line) => this.#asked?.resolve(line));
  }

  async read(): Promise<Reading> {
    const asked = performance.now();
    const line = await new Promise<string>((resolve) => {
      this.#asked = { resolve };
      this.#child.stdin?.write('?\n');
    });
    const answered = performance.now();
    // All later readings are compared with the first one, which is as precise as it is short. It includes the start of the program.
    if (this.#origin === undefined && answered - asked > toleranceMs / 2) return this.read();
    const mine = (asked + answered) / 2;
    const { now, monotonic, back } = JSON.parse(line) as { now: number; monotonic: number; back: number };
    this.#origin ??= { mine, its: monotonic };
    return {
      offsetMs: now - (Date.now() - (answered - asked) / 2),
      monotonicOffsetMs: monotonic - this.#origin.its - (mine - this.#origin.mine),
      monotonicBackMs: back,
    };
  }

  end(): void {
    this.#child.kill('SIGKILL');
  }
}

const watching = `
let last = performance.now(), back = 0;
setInterval(() => {
  const monotonic = performance.now();
  back = Math.max(back, last - monotonic);
  last = monotonic;
}, 1);
process.stdin.on('data', () => {
  process.stdout.write(JSON.stringify({ now: Date.now(), monotonic: performance.now(), back }) + '\\n');
});
`;

const library = await faketimeLibrary(localShell);
if (library === undefined) {
  if (process.env['CI'] === 'true')
    throw new Error('the tests of fake clocks must run in CI: install libfaketime');
  process.stderr.write('\nNOT TESTED: fake clocks of local programs: libfaketime is not installed\n\n');
}

describe.skipIf(library === undefined)('process clocks with libfaketime', { timeout: timeoutMs }, () => {
  const watchers: Watcher[] = [];
  let directory: string;

  beforeEach(() => {
    directory = join(mkdtempSync(join(tmpdir(), 'faultline-clock-')), 'clock');
  });

  afterEach(async () => {
    for (const watcher of watchers.splice(0)) watcher.end();
    // The driver of the clock ends when its plan is removed.
    rmSync(join(directory, '..'), { recursive: true, force: true });
    await localShell.run(`rm -f /dev/shm/*${directory.replaceAll('/', '-')}`);
  });

  async function prepared(monotonic: boolean) {
    const options = { monotonic, directory, library: library ?? '' };
    await prepareClock(localShell, options);
    const watch = (): Watcher => {
      const watcher = new Watcher(faketimeEnvironment(options));
      watchers.push(watcher);
      return watcher;
    };
    const running = watch();
    await running.read();
    return { clock: new FaketimeClock(localShell, options), running, watch };
  }

  async function expectOffset(read: () => Promise<number>, offsetMs: number): Promise<void> {
    // Readings may be late on a busy machine, so one of several has to be right.
    let seen = await read();
    for (let again = 0; again < 50 && Math.abs(seen - offsetMs) >= toleranceMs; again++) {
      await sleep(200);
      seen = await read();
    }
    expect(Math.abs(seen - offsetMs), `${seen} where ${offsetMs} is right`).toBeLessThan(toleranceMs);
  }

  test('jumps for running and new programs, and for its own reading', async () => {
    const { clock, running, watch } = await prepared(false);
    await expectOffset(() => clock.offsetMs(), 0);
    for (const [byMs, offsetMs] of [
      [60_000, 60_000],
      [-200_000, -140_000],
      [86_400_000, 86_260_000],
    ] as const) {
      await clock.bump(byMs);
      await expectOffset(() => clock.offsetMs(), offsetMs);
      await expectOffset(async () => (await running.read()).offsetMs, offsetMs);
      await expectOffset(async () => (await watch().read()).offsetMs, offsetMs);
    }
    await clock.reset();
    await expectOffset(() => clock.offsetMs(), 0);
    await expectOffset(async () => (await running.read()).offsetMs, 0);
    await expectOffset(async () => (await running.read()).monotonicOffsetMs, 0);
    expect((await running.read()).monotonicBackMs).toBe(0);
  });

  test('changes its rate without a jump, for old and new programs', async () => {
    const { clock, running, watch } = await prepared(false);
    await sleep(1_500);
    await clock.bump(100_000);
    await clock.setRate(3);
    const begun = performance.now();
    const passed = (): number => performance.now() - begun;
    await expectOffset(async () => (await running.read()).offsetMs - passed() * 2, 100_000);
    await sleep(1_500);
    const young = watch();
    await expectOffset(async () => (await young.read()).offsetMs - passed() * 2, 100_000);
    await expectOffset(async () => (await running.read()).offsetMs - passed() * 2, 100_000);
    await expectOffset(async () => (await clock.offsetMs()) - passed() * 2, 100_000);
    await clock.setRate(0.5);
    const gained = (await running.read()).offsetMs;
    const slowedAt = performance.now();
    await sleep(1_500);
    for (const program of [running, young]) {
      await expectOffset(
        async () => (await program.read()).offsetMs + (performance.now() - slowedAt) / 2,
        gained,
      );
    }
    // Timers use the monotonic clock, which is not changed.
    await expectOffset(async () => (await running.read()).monotonicOffsetMs, 0);
    await clock.reset();
    await expectOffset(async () => (await young.read()).offsetMs, 0);
  });

  test('a strobe jumps back and forth, and a reset ends it early', async () => {
    const { clock, running } = await prepared(false);
    const seen = new Set<number>();
    const strobe = clock.strobe({ deltaMs: 50_000, periodMs: 60, durationMs: 1_500 });
    const until = performance.now() + 1_200;
    while (performance.now() < until) {
      seen.add(Math.round((await running.read()).offsetMs / 10_000));
      await sleep(13);
    }
    await strobe;
    expect(seen).toEqual(new Set([0, 5]));
    await expectOffset(async () => (await running.read()).offsetMs, 0);

    const begun = performance.now();
    const long = clock.strobe({ deltaMs: 50_000, periodMs: 1, durationMs: 600_000 });
    while ((await running.read()).offsetMs < 40_000) await sleep(1);
    await clock.reset();
    await long;
    expect(performance.now() - begun).toBeLessThan(timeoutMs);
    await sleep(100);
    await expectOffset(async () => (await running.read()).offsetMs, 0);
  });

  test('a second preparation keeps the settings', async () => {
    const { clock, running } = await prepared(false);
    await clock.bump(-30_000);
    await prepareClock(localShell, { monotonic: false, directory });
    await expectOffset(async () => (await running.read()).offsetMs, -30_000);
  });

  test('the monotonic clock changes its rate without jumps, and returns to the right time', async () => {
    const { clock, running, watch } = await prepared(true);
    await sleep(1_000);
    await clock.setMonotonicRate?.(2);
    await sleep(1_000);
    await clock.setMonotonicRate?.(0.5);
    await sleep(500);
    const young = watch();
    await young.read();
    await clock.setMonotonicRate?.(3);
    await expect.poll(async () => (await running.read()).monotonicOffsetMs).toBeGreaterThan(1_000);
    // A reset takes longer the further the clock is ahead.
    await clock.setMonotonicRate?.(1);
    await expectOffset(async () => {
      const { monotonicOffsetMs, offsetMs } = await running.read();
      return monotonicOffsetMs - offsetMs;
    }, 0);
    await expectOffset(async () => (await young.read()).offsetMs - (await running.read()).offsetMs, 0);
    await clock.reset();
    await expectOffset(() => clock.offsetMs(), 0);
    await expectOffset(async () => (await running.read()).offsetMs, 0);
    await expectOffset(async () => (await running.read()).monotonicOffsetMs, 0);
    expect((await running.read()).monotonicBackMs).toBe(0);
  });

  test('the monotonic clock returns to the right time on a machine where every sleep ends late', async () => {
    const options = { monotonic: true, directory, library: library ?? '' };
    const busy: Shell = {
      run: (script, limitMs) =>
        localShell.run(script.replace('sleep($pause)', 'sleep($pause + 0.03)'), limitMs),
    };
    await prepareClock(busy, options);
    const clock = new FaketimeClock(busy, options);
    await clock.setRate(2);
    await sleep(1_000);
    await clock.reset();
    await expectOffset(() => clock.offsetMs(), 0);
  });

  test('with a fake monotonic clock jumps are refused, without it a monotonic rate', async () => {
    const { clock, running } = await prepared(true);
    await expect(clock.bump(1_000)).rejects.toThrow('a jump of the monotonic clock would hang the process');
    const strobe = { deltaMs: 1, periodMs: 1, durationMs: 1 };
    await expect(clock.strobe(strobe)).rejects.toThrow('a jump of the monotonic clock');
    await expectOffset(async () => (await running.read()).offsetMs, 0);
    const options = { monotonic: false, directory, library: library ?? '' };
    expect(new FaketimeClock(localShell, options).setMonotonicRate).toBeUndefined();
  });

  test('a machine without Perl or without a writable folder is an error', async () => {
    const broken: Shell = { run: (script) => localShell.run(`PATH=/nowhere; ${script}`) };
    await expect(prepareClock(broken, { monotonic: false, directory })).rejects.toThrow(
      /\(prepare\): .*not found/s,
    );
    const nowhere = { monotonic: false, directory: '/proc/faultline' };
    await expect(prepareClock(localShell, nowhere)).rejects.toThrow('/proc/faultline: No such file');
  });
});
