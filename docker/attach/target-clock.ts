// Clock faults for a container that Faultline did not start. The helper patches the running processes, unless they were
// started with libfaketime. libfaketime's control file is in memory, so a restart resets that clock.

import { SkewedClock } from '../../harness/core/clock-skew/skewed-clock.ts';
import type { NodeClock, NodeName } from '../../harness/core/environment.ts';
import { EnvironmentError } from '../../harness/core/errors.ts';
import { eventually } from '../../harness/core/process/os-process.ts';
import type { Engine } from '../engine/engine.ts';
import { execShell } from '../engine/exec-shell.ts';
import { clockDirectory } from '../helper/container-processes.ts';
import { whyNoClockBinary } from '../machines/clock/clock-in-container.ts';
import { FaketimeClock, prepareClock } from '../machines/clock/faketime-clock.ts';
import { reasonOutOfReach } from '../machines/clock/faketime-reach.ts';
import type { JoinedHelper } from './joined-helper.ts';
import type { Target } from './target.ts';

/** The environment variables that the container needs besides LD_PRELOAD. */
const neededVariables = {
  FAKETIME_TIMESTAMP_FILE: `${clockDirectory}/control`,
  FAKETIME_NO_CACHE: '1',
  FAKETIME_DONT_FAKE_MONOTONIC: '1',
};

const endReportMs = 2_000;
const attachTimeoutMs = 20_000;

const options = { monotonic: false, directory: clockDirectory };

/** How the clock of a container is changed: by the libfaketime that it has loaded, or by patching its processes. */
export type ClockMethod = 'libfaketime' | 'patch';

interface PreparedClock {
  readonly clock: NodeClock;
  /** Call it after each start of the container. */
  readonly prepare: () => Promise<void>;
}

export function faketimeClock(engine: Engine, target: Target): PreparedClock {
  const shell = execShell(engine, target);
  return {
    clock: new FaketimeClock(shell, { ...options, library: target.variables['LD_PRELOAD'] ?? '' }),
    prepare: () => prepareClock(shell, options),
  };
}

/**
 * Patches and restores the processes once. This detects problems before the first fault, and undoes anything that a killed
 * helper left behind.
 */
export async function patchedClock(helper: Pick<JoinedHelper, 'ask'>): Promise<PreparedClock> {
  const clock = new SkewedClock((command) => helper.ask({ kind: 'clock', command }, attachTimeoutMs));
  await clock.bump(0);
  await clock.reset();
  return { clock, prepare: () => clock.reapply() };
}

/** A container that is off has no clock to read or reset. */
export class TargetClock implements NodeClock {
  readonly prepare: () => Promise<void>;
  readonly #clock: NodeClock;
  readonly #isOff: () => boolean;

  constructor({ clock, prepare }: PreparedClock, isOff: () => boolean) {
    this.prepare = prepare;
    this.#clock = clock;
    this.#isOff = isOff;
  }

  bump: NodeClock['bump'] = (byMs) => this.#clock.bump(byMs);
  setRate: NodeClock['setRate'] = (rate) => this.#clock.setRate(rate);
  strobe: NodeClock['strobe'] = (how) => this.#clock.strobe(how);

  reset(): Promise<void> {
    return this.#unlessOff(this.#clock.reset(), undefined);
  }

  offsetMs(): Promise<number> {
    return this.#unlessOff(this.#clock.offsetMs(), 0);
  }

  async #unlessOff<T>(result: Promise<T>, whenOff: T): Promise<T> {
    try {
      return await result;
    } catch (error) {
      // The engine reports the exit slightly later.
      if (await eventually(async () => this.#isOff(), endReportMs)) return whenOff;
      throw error;
    }
  }
}

export interface ClockMethods {
  /** By node. */
  readonly methods: ReadonlyMap<NodeName, ClockMethod>;
  /** Why the clock of some container cannot be changed; undefined if all can. */
  readonly problem: string | undefined;
}

/** Changes nothing. */
export async function chooseClockMethods(engine: Engine, targets: readonly Target[]): Promise<ClockMethods> {
  const methods = new Map<NodeName, ClockMethod>();
  const noBinary = whyNoClockBinary(engine);
  for (const target of targets) {
    const noFaketime = missingVariable(target.variables) ?? (await whyNotLoaded(engine, target));
    if (noFaketime !== undefined && noBinary !== undefined)
      return { methods, problem: `${target.container}: ${noBinary}, and ${noFaketime}` };
    methods.set(target.node, noFaketime === undefined ? 'libfaketime' : 'patch');
  }
  return { methods, problem: undefined };
}

export function missingVariable(variables: Target['variables']): string | undefined {
  const missing = variables['LD_PRELOAD']?.includes('libfaketime')
    ? Object.entries(neededVariables)
        .find(([name, value]) => variables[name] !== value)
        ?.join('=')
    : 'LD_PRELOAD=…/libfaketimeMT.so.1';
  return missing === undefined
    ? undefined
    : `its process was started without ${missing}; see docs/reference/running-clusters.md#clocks for the lines to add to a Compose file`;
}

/** Prints the main process's PID and UID. Descends past init processes such as tini. */
const findProgram = `child() {
  for pid in $(cat /proc/$1/task/$1/children); do
    # A program that has ended has no command line.
    if grep -q . /proc/$pid/cmdline; then echo $pid; return; fi
  done
}
pid=1
while next=$(child $pid); [ -n "$next" ]; do pid=$next; done 2>/dev/null
stat -c "$pid %u:%g" /proc/$pid`;

async function whyNotLoaded(engine: Engine, target: Target): Promise<string | undefined> {
  try {
    const { stdout } = await execShell(engine, target).run(findProgram);
    const [pid = '', user = ''] = stdout.trim().split(' ');
    // Only a process's own user may inspect it.
    const shell = execShell(engine, target, user);
    const reason = await reasonOutOfReach(shell, `/proc/${pid}/exe`);
    if (reason !== undefined) return reason;
    const { status } = await shell.run(`grep -q libfaketime /proc/${pid}/maps`);
    if (status === 0) return undefined;
    return `its process has not loaded ${target.variables['LD_PRELOAD']}; install libfaketime in its image`;
  } catch (error) {
    if (error instanceof EnvironmentError) return error.message;
    throw error;
  }
}
