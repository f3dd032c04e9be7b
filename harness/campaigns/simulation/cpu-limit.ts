// Limits the CPU time of a fuzz trial, so that nodes that spin do not use up a campaign.

import { treeCpuMs } from '../../core/process/cpu-time.ts';

const [minPollMs, maxPollMs] = [1_000, 60_000];
/** After the limit, the CPU time in which a trial must stop and save its history. A longer one has recorded more messages. */
const grace = { minMs: 15_000, share: 1 / 2 };

export class CpuLimit implements Disposable {
  readonly #timeoutMs: number;
  readonly #exceeded = new AbortController();
  #timer: NodeJS.Timeout | undefined;
  #usedMs = (): number => 0;

  constructor(timeoutMs: number) {
    this.#timeoutMs = timeoutMs;
  }

  /** Aborts at the limit. */
  get signal(): AbortSignal {
    return this.#exceeded.signal;
  }

  /** The CPU time of the watched simulator. Once that has exited, the elapsed time, which is no less. */
  usedMs(): number {
    return this.#usedMs();
  }

  /** `kill` ends a simulator that does not react to the signal. */
  readonly watch = (pid: number, kill: () => void): void => {
    clearTimeout(this.#timer);
    // A warm simulator has already used some.
    const [earlierMs, startedAt] = [treeCpuMs(pid), performance.now()];
    this.#usedMs = () => {
      const totalMs = treeCpuMs(pid);
      return totalMs === 0 ? performance.now() - startedAt : totalMs - earlierMs;
    };
    // Reading /proc is expensive. A simulator uses one CPU, so it cannot reach the limit in less than the time that is left.
    const checkAfter = (leftMs: number): void => {
      this.#timer = setTimeout(
        () => {
          const overMs = treeCpuMs(pid) - earlierMs - this.#timeoutMs;
          if (overMs > 0) this.#exceeded.abort();
          if (overMs > Math.max(grace.minMs, grace.share * this.#timeoutMs)) kill();
          checkAfter(-overMs);
        },
        Math.min(maxPollMs, Math.max(minPollMs, leftMs)),
      );
    };
    checkAfter(this.#timeoutMs);
  };

  [Symbol.dispose](): void {
    clearTimeout(this.#timer);
  }
}
