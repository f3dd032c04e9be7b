// The clock of the programs on a node, by libfaketime: programs show the time of a control file. The clock of the machine, which it shares
// with its host, is never changed. See faketime-script.ts for the control file.
//
// Limits:
// - Reading the clock takes about a hundred times as long (Node 20: 120,000 instead of 13,500,000 calls of Date.now() per second), since
//   FAKETIME_NO_CACHE makes libfaketime read the file each time. Otherwise changes would take up to ten seconds to be visible.
// - A wall clock with a wrong rate or a strobe moves in steps of a millisecond or more. A strobe with a period of 1 ms skips periods on a
//   busy machine.
// - Programs that use libuv hang while their monotonic clock goes back. So if it is faked, bumps and strobes are impossible.
// - A machine that is switched off loses these settings: its clock is right when it starts again.
// - Programs that do not use the C library to read the clock are not affected, see faketime-reach.ts.

import type { NodeClock } from '../../../harness/core/environment.ts';
import { EnvironmentError } from '../../../harness/core/errors.ts';
import { quoted, type Shell } from '../../../harness/core/process/shell.ts';
import { clockScript } from './faketime-script.ts';

/**
 * The directory of the control file. The node's user must be able to create it, and a full data disk must not affect it, so /run must be a
 * tmpfs or belong to the user.
 */
const clockDirectory = '/run/faultline';

interface ClockOptions {
  /** Also fakes the monotonic clock. Then only its rate can be changed; see NodeClock. */
  readonly monotonic: boolean;
  /** Default /run/faultline. Each clock needs its own. */
  readonly directory?: string;
}

/** The path of libfaketime in the machine; undefined if it is not installed. */
export async function faketimeLibrary(shell: Shell): Promise<string | undefined> {
  // The version for threads: the other one returns wrong times if two threads read the clock at once.
  const { stdout } = await shell.run(
    'ls /usr/lib/*/faketime/libfaketimeMT.so.1 /usr/lib/faketime/libfaketimeMT.so.1 2>/dev/null',
  );
  return stdout.split('\n').find((line) => line.endsWith('libfaketimeMT.so.1'));
}

/** The environment variables for a process with a fake clock. Call `prepareClock` first. */
export function faketimeEnvironment({
  library,
  monotonic,
  directory = clockDirectory,
}: ClockOptions & { readonly library: string }): Record<string, string> {
  const name = sharedName(directory);
  return {
    LD_PRELOAD: library,
    FAKETIME_TIMESTAMP_FILE: `${directory}/control`,
    FAKETIME_NO_CACHE: '1',
    FAKETIME_DONT_FAKE_MONOTONIC: monotonic ? '0' : '1',
    // The same start for all programs, and no shared memory left by killed ones.
    FAKETIME_SHARED: `/faketime_sem_${name} /faketime_shm_${name}`,
    // Timestamps of files are not changed.
    NO_FAKE_STAT: '1',
  };
}

/** Creates the control files, unless they exist. Call it after each start of the machine, before programs start. */
export async function prepareClock(shell: Shell, options: ClockOptions): Promise<void> {
  await runClockScript(shell, options, 'prepare', []);
}

/** Removes the control files, which sets the clock right. False if there are none. */
export async function removeClock(shell: Shell, directory: string): Promise<boolean> {
  const [current, old] = [quoted(directory), quoted(`${directory}.old`)];
  const name = sharedName(directory);
  const memory = ['faketime_shm_', 'sem.faketime_sem_', 'faketime_lock_']
    .map((kind) => quoted(`/dev/shm/${kind}${name}`))
    .join(' ');
  // Moved first, because the driver may be writing into it.
  const { status } = await shell.run(`mv ${current} ${old} 2>/dev/null && rm -rf ${old} ${memory}`);
  return status === 0;
}

/** Has no state: two instances for one machine control the same clock. */
export class FaketimeClock implements NodeClock {
  readonly #shell: Shell;
  readonly #options: ClockOptions & { readonly library: string };
  /** Set if the monotonic clock is faked too. The wall clock changes with it. */
  readonly setMonotonicRate?: (rate: number) => Promise<void>;

  /** The machine must have been prepared with the same options. */
  constructor(shell: Shell, options: ClockOptions & { readonly library: string }) {
    this.#shell = shell;
    this.#options = options;
    if (options.monotonic) this.setMonotonicRate = (rate) => this.setRate(rate);
  }

  /** Throws EnvironmentError if the monotonic clock is faked too, since it would also jump. */
  async bump(byMs: number): Promise<void> {
    await this.#change('bump', [byMs / 1000]);
  }

  async setRate(rate: number): Promise<void> {
    if (!(rate > 0 && rate <= 1000))
      throw new RangeError(`the clock rate must be above 0 and at most 1000, not ${rate}`);
    await this.#change('rate', [rate]);
  }

  async strobe({ deltaMs, periodMs, durationMs }: Parameters<NodeClock['strobe']>[0]): Promise<void> {
    if (!(periodMs > 0)) throw new RangeError(`the strobe period must be above 0 ms, not ${periodMs}`);
    await this.#change('strobe', [deltaMs / 1000, periodMs / 1000, durationMs / 1000], durationMs);
  }

  /** If the monotonic clock is faked too, it runs at 0.25 to 4 times its rate until it is right. */
  async reset(): Promise<void> {
    const takesMs = Number(await this.#run('reset-takes', [])) * 1000;
    await this.#change('reset', [], takesMs);
  }

  /** Compared with the clock of the machine, which no delay of the connection disturbs. */
  async offsetMs(): Promise<number> {
    const readings: { readonly tookMs: number; readonly offsetMs: number }[] = [];
    // A reading's precision depends on its duration, so slow ones are repeated.
    while (readings.length < 3 && !readings.some(({ tookMs }) => tookMs <= shortReadingMs)) {
      readings.push(await this.#readOffset());
    }
    return readings.reduce((best, next) => (next.tookMs < best.tookMs ? next : best)).offsetMs;
  }

  async #readOffset(): Promise<{ readonly tookMs: number; readonly offsetMs: number }> {
    const variables = Object.entries(faketimeEnvironment(this.#options));
    const settings = variables.map(([name, value]) => `${name}=${quoted(value)}`).join(' ');
    const { stdout, status } = await this.#shell.run(`date +%s%N; ${settings} date +%s%N; date +%s%N`);
    const [before = 0, shown = 0, after = 0] = stdout
      .trim()
      .split('\n')
      .map((nanos) => Number(nanos) / 1e6);
    if (status !== 0 || !/^(-?\d{10,}\s+){3}$/.test(`${stdout}\n`)) {
      throw new EnvironmentError(`cannot read the clock: date printed ${JSON.stringify(stdout.trim())}`);
    }
    return { tookMs: after - before, offsetMs: shown - (before + after) / 2 };
  }

  /** Drives the clock while it moves by itself, and waits `takesMs` at most for the end of a change that has one. */
  async #change(command: string, numbers: readonly number[], takesMs = 0): Promise<void> {
    const change = Number(await this.#run(command, numbers));
    if (change === 0) return;
    // It fails if the machine is switched off, which ends the change too.
    this.#run('drive', [change], maxTimerMs).catch(() => undefined);
    if (takesMs > 0) await this.#run('wait', [change], takesMs);
  }

  #run(command: string, seconds: readonly number[], takesMs = 0): Promise<string> {
    return runClockScript(this.#shell, this.#options, command, seconds, takesMs);
  }
}

/** The name of the shared memory that belongs to the control files. */
function sharedName(directory: string): string {
  return directory.replaceAll('/', '-');
}

const shortReadingMs = 40;
/** A command takes about 10 ms, but longer on a busy machine. */
const timeoutMs = 10_000;
const maxTimerMs = 2 ** 31 - 1 - timeoutMs;

async function runClockScript(
  shell: Shell,
  { monotonic, directory = clockDirectory }: ClockOptions,
  command: string,
  seconds: readonly number[],
  takesMs = 0,
): Promise<string> {
  const args = [directory, monotonic ? '1' : '0', command, ...seconds.map((number) => number.toFixed(9))];
  // The script itself must see the real time.
  const script = `unset LD_PRELOAD; exec perl -e ${quoted(clockScript)} -- ${args.map(quoted).join(' ')} 2>&1`;
  const { stdout, status } = await shell.run(script, takesMs + timeoutMs);
  if (status !== 0) throw new EnvironmentError(`cannot change the clock (${command}): ${stdout.trim()}`);
  return stdout;
}
