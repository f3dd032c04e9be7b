// One run of a process, from start to exit. All calls into the process go through its `ProcessRun`,
// and wait while it is paused. After it exits, the process is never called again, and its promises
// never settle.

import type { VirtualTime } from './virtual-time.ts';

/** `exit`: the machine continues, and closes what the process had open. `power`: other machines are not notified. */
export type RunEnd = 'exit' | 'power';

interface ProcessRunOptions {
  readonly time: VirtualTime;
  readonly pid: number;
  /** See `Profile.eventUs`. */
  readonly eventUs?: number | undefined;
  /** Receives what an event of the process has thrown. */
  readonly onError: (error: unknown) => void;
  /** Called after each event of the process, when its promises have settled. */
  readonly onSettled: () => void;
}

export class ProcessRun {
  readonly pid: number;
  readonly #time: VirtualTime;
  readonly #eventUs: number;
  #busyUntilUs = 0;
  readonly #onError: (error: unknown) => void;
  readonly #settled: () => void;
  readonly #endings = new Set<(how: RunEnd) => void>();
  /** Actions that have arrived while the process was paused, in order. */
  #held: (() => void)[] = [];
  #isAlive = true;
  #isPaused = false;

  constructor({ time, pid, eventUs = 0, onError, onSettled }: ProcessRunOptions) {
    this.#time = time;
    this.#eventUs = eventUs;
    this.pid = pid;
    this.#onError = onError;
    this.#settled = () => {
      if (this.#isAlive) onSettled();
    };
  }

  get isAlive(): boolean {
    return this.#isAlive;
  }

  get isPaused(): boolean {
    return this.#isPaused;
  }

  /** Calls into the process. Must be used at most once per event. */
  run(action: () => void): void {
    if (this.#eventUs === 0) {
      this.#call(action);
      return;
    }
    this.#busyUntilUs = Math.max(this.#time.nowUs, this.#busyUntilUs) + this.#eventUs;
    this.#time.at(this.#busyUntilUs, () => this.#call(action));
  }

  #call(action: () => void): void {
    if (!this.#isAlive) return;
    if (this.#isPaused) {
      this.#held.push(action);
      return;
    }
    this.#time.whenSettled(this.#settled);
    try {
      action();
    } catch (error) {
      this.fail(error);
    }
  }

  /** Reports an error that the process has thrown. */
  fail(error: unknown): void {
    if (this.#isAlive) this.#onError(error);
  }

  /** Runs `work` on the machine after `delayUs`, even if the process is paused, and then passes the result to the process. */
  later<T>(delayUs: number, work: () => T): Promise<T> {
    return new Promise((resolve, reject) => {
      if (!this.#isAlive) return;
      this.#time.after(delayUs, () => {
        if (!this.#isAlive) return;
        try {
          const result = work();
          this.run(() => resolve(result));
        } catch (error) {
          this.run(() => reject(error));
        }
      });
    });
  }

  /** Calls `action` when the process ends. The returned function cancels this. */
  atEnd(action: (how: RunEnd) => void): () => void {
    this.#endings.add(action);
    return () => void this.#endings.delete(action);
  }

  pause(): void {
    this.#isPaused = true;
  }

  /** All waiting actions run now, in order. */
  resume(): void {
    this.#isPaused = false;
    for (const action of this.#held.splice(0)) this.#time.after(0, () => this.run(action));
  }

  end(how: RunEnd): void {
    if (!this.#isAlive) return;
    this.#isAlive = false;
    this.#held = [];
    for (const action of this.#endings) action(how);
    this.#endings.clear();
  }
}
