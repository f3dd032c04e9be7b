// A machine with its process, its clocks and its disk. Each start of a process gets a new host.

import type { NodeName, ProcessState } from '../../../../harness/core/environment.ts';
import type { Host, Timer } from '../../server/host.ts';
import { framesOfBug } from '../../server/host-process.ts';
import type { Replica } from '../../server/replica.ts';
import { processDisk } from './disk/process-disk.ts';
import type { VirtualDisk } from './disk/virtual-disk.ts';
import { processNetwork } from './network/process-network.ts';
import { ProcessRun, type RunEnd } from './process-run.ts';
import type { VirtualClock } from './virtual-clock.ts';
import type { World } from './world.ts';

/** State that a running process shows to the oracles. `Server` implements it. */
export interface Watched {
  /** Undefined until the node has recovered, and for processes without Raft. */
  readonly replica?: Replica | undefined;
  /** The term in which a process without Raft is the leader. */
  readonly leadsIn?: number | undefined;
}

export interface ProcessContext {
  readonly host: Host;
  /** Ends the process at once, like process.exit. It has no further effects. */
  exit(code: number, lastWords?: string): void;
  /** Sets the handler of SIGTERM and SIGINT. Without one, they end the process like SIGKILL. */
  onTerminate(action: () => void): void;
  /** Shows the process's state to observers. */
  reveal(watched: Watched): void;
}

/** If the function throws or its promise rejects, the process ends with code 1. */
export type Program = (context: ProcessContext) => void | Promise<void>;

export interface LogLine {
  readonly atUs: number;
  readonly text: string;
}

interface Running {
  readonly processRun: ProcessRun;
  terminate: (() => void) | undefined;
  watched: Watched | undefined;
}

export class Machine {
  readonly name: NodeName;
  readonly clock: VirtualClock;
  readonly disk: VirtualDisk;
  readonly dataDirectory = '/data';
  /** All lines that its processes have logged. */
  readonly log: LogLine[] = [];
  /** Called when a process ends without having received a signal. */
  onUnexpectedExit: (exit: { readonly code: number; readonly lastWords: string }) => void = () => {};
  /** Called when a process exits, whether or not a signal asked it to. */
  onExit: Machine['onUnexpectedExit'] = () => {};
  /** Called when a process has ended, for any reason. */
  onEnd: () => void = () => {};
  /** Called for each line of the log. */
  onLog: (line: LogLine) => void = () => {};
  /** Each wraps the context of every later process, to watch or vary its calls. */
  readonly wrappers: ((context: ProcessContext) => ProcessContext)[] = [];
  isOff = false;
  readonly #world: World;
  #program: Program | undefined;
  #running: Running | undefined;
  #gotSignal = false;
  #starts = 0;

  constructor(world: World, name: NodeName, clock: VirtualClock, disk: VirtualDisk) {
    this.#world = world;
    this.name = name;
    this.clock = clock;
    this.disk = disk;
  }

  state(): ProcessState {
    if (this.#running === undefined) return 'dead';
    return this.#running.processRun.isPaused ? 'paused' : 'running';
  }

  pid(): number | undefined {
    return this.#running?.processRun.pid;
  }

  /** State that the running process shows. */
  get watched(): Watched | undefined {
    return this.#running?.watched;
  }

  /** Switches the machine on if necessary. Throws if a process is running or paused. */
  start(program: Program): void {
    if (this.#running !== undefined) throw new Error(`${this.name}: a process is already running`);
    this.powerOn();
    const processRun = this.#world.processRun(this, (error) => {
      const text =
        error instanceof Error ? `${error.name}: ${error.message}${framesOfBug(error)}` : String(error);
      this.#exit(1, `fatal: ${text}`);
    });
    const running: Running = { processRun, terminate: undefined, watched: undefined };
    this.#program = program;
    this.#running = running;
    this.#gotSignal = false;
    const context = this.wrappers.reduce((inner, wrap) => wrap(inner), this.#contextOf(running));
    this.#world.time.after(0, () =>
      processRun.run(
        () => void Promise.resolve(program(context)).catch((error: unknown) => processRun.fail(error)),
      ),
    );
  }

  /**
   * Ends the process if it runs, and starts it again without a gap in simulated time, so that the nemesis never finds it dead.
   * Returns false without any effect if the machine is off or paused, if it never ran a process, or if a signal has ended the
   * process or will end it: the sender of the signal starts it again.
   */
  restart(how: 'kill' | 'power'): boolean {
    if (this.#program === undefined || this.isOff || this.#gotSignal || this.state() === 'paused')
      return false;
    if (how === 'power') this.powerOff();
    else if (this.#running !== undefined) this.#end('exit');
    this.start(this.#program);
    return true;
  }

  /** Like SIGKILL: written data is kept. Throws if there is no process. */
  kill(): void {
    this.#end('exit');
    this.#gotSignal = true;
  }

  /**
   * Like SIGTERM and SIGINT: runs the process's handler, or ends the process if it has none. A paused process runs its
   * handler when it resumes.
   */
  terminate(): void {
    const { processRun, terminate } = this.#runningProcess();
    this.#gotSignal = true;
    if (terminate === undefined) this.#end('exit');
    else this.#world.time.after(0, () => processRun.run(terminate));
  }

  pause(): void {
    this.#runningProcess().processRun.pause();
  }

  resume(): void {
    this.#runningProcess().processRun.resume();
  }

  /** Unsynced data is lost at random. Other machines are not notified. */
  powerOff(): void {
    if (this.isOff) return;
    if (this.#running !== undefined) this.#end('power');
    this.disk.losePower();
    this.isOff = true;
  }

  /** Does not start a process. */
  powerOn(): void {
    if (!this.isOff) return;
    this.isOff = false;
    this.#world.network.releaseHeld();
  }

  /** Empties the data directory. Throws if a process is running or paused. */
  wipe(): void {
    if (this.#running !== undefined) throw new Error(`${this.name}: its process is still running`);
    this.disk.wipe(this.dataDirectory);
  }

  #runningProcess(): Running {
    if (this.#running === undefined) throw new Error(`${this.name}: no process is running`);
    return this.#running;
  }

  #end(how: RunEnd): void {
    const { processRun } = this.#runningProcess();
    this.#running = undefined;
    processRun.end(how);
    this.onEnd();
  }

  #exit(code: number, lastWords: string | undefined): void {
    if (lastWords !== undefined) this.#log(lastWords);
    this.#end('exit');
    const exit = { code, lastWords: lastWords ?? this.log.at(-1)?.text ?? '' };
    this.onExit(exit);
    if (!this.#gotSignal) this.onUnexpectedExit(exit);
  }

  #log(text: string): void {
    const line = { atUs: this.#world.time.nowUs, text };
    this.log.push(line);
    this.onLog(line);
  }

  #contextOf(running: Running): ProcessContext {
    const { processRun } = running;
    return {
      host: this.#hostOf(processRun),
      exit: (code, lastWords) => {
        if (processRun.isAlive) this.#exit(code, lastWords);
      },
      onTerminate(action) {
        running.terminate = action;
      },
      reveal(watched) {
        running.watched = watched;
      },
    };
  }

  #hostOf(processRun: ProcessRun): Host {
    const { clock, disk, name } = this;
    const startedMs = clock.nowMs();
    this.#starts += 1;
    return {
      clock: {
        now: () => clock.nowMs() - startedMs,
        timer: (delayMs, action) =>
          processRun.isAlive ? timerOf(processRun, clock, delayMs, action) : { cancel() {} },
      },
      wall: () => clock.wallMs(),
      random: this.#world.randomOf(name, this.#starts),
      disk: processDisk(disk, processRun),
      network: processNetwork(this.#world.network, name, processRun),
      log: (line) => {
        if (processRun.isAlive) this.#log(line);
      },
      pid: processRun.pid,
    };
  }
}

/**
 * At least 1 ms, like setTimeout in Node.js, so that work that yields to other work takes some time. A cancelled timer does not
 * fire, even if it was due while the process was paused or busy.
 */
function timerOf(processRun: ProcessRun, clock: VirtualClock, delayMs: number, action: () => void): Timer {
  let isCancelled = false;
  const timer = clock.timer(Math.max(1, Math.ceil(delayMs)), () => {
    processRun.run(() => {
      if (!isCancelled) action();
    });
  });
  return {
    cancel() {
      isCancelled = true;
      timer.cancel();
    },
  };
}
