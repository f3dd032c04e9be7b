// Limits the CPU time of a fuzz trial, so that nodes that spin do not use up a campaign.

import { treeCpuMs } from '../../core/process/cpu-time.ts';

const pollMs = 1_000;
/** After the limit, the CPU time in which a trial must stop and save its history. */
const graceMs = 15_000;
const initialTimeoutMs = 120_000;
const minTimeoutMs = 30_000;

/** Stores differ a hundredfold in cost, so the default follows the trials that have finished. */
export function defaultCpuTimeoutMs(finishedMs: readonly number[]): number {
  if (finishedMs.length < 3) return initialTimeoutMs;
  const median = finishedMs.toSorted((a, b) => a - b)[finishedMs.length >> 1] ?? 0;
  return Math.max(minTimeoutMs, 5 * median);
}

export class CpuLimit implements Disposable {
  usedMs = 0;
  readonly #timeoutMs: number;
  readonly #exceeded = new AbortController();
  #timer: NodeJS.Timeout | undefined;

  constructor(timeoutMs: number) {
    this.#timeoutMs = timeoutMs;
  }

  /** Aborts at the limit. */
  get signal(): AbortSignal {
    return this.#exceeded.signal;
  }

  /** `kill` ends a simulator that does not react to the signal. */
  readonly watch = (pid: number, kill: () => void): void => {
    clearInterval(this.#timer);
    // A warm simulator has already used some.
    const earlierMs = treeCpuMs(pid);
    this.#timer = setInterval(() => {
      this.usedMs = Math.max(this.usedMs, treeCpuMs(pid) - earlierMs);
      if (this.usedMs > this.#timeoutMs) this.#exceeded.abort();
      if (this.usedMs > this.#timeoutMs + graceMs) kill();
    }, pollMs);
  };

  [Symbol.dispose](): void {
    clearInterval(this.#timer);
  }
}
