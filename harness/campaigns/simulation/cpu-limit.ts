// Limits the CPU time of a fuzz trial, so that nodes that spin do not use up a campaign.

import { treeCpuMs } from '../../core/process/cpu-time.ts';

const [minPollMs, maxPollMs] = [1_000, 60_000];
/** After the limit, the CPU time in which a trial must stop and save its history. A longer one has recorded more messages. */
const grace = { minMs: 15_000, share: 1 / 2 };

/** Stops the simulator, or resolves to a higher limit. */
type AtLimit = (limitMs: number) => Promise<number | undefined>;

export class CpuLimit implements Disposable {
  #limitMs: number;
  readonly #atLimit: AtLimit;
  #state: 'within' | 'deciding' | 'exceeded' = 'within';
  #timer: NodeJS.Timeout | undefined;
  #usedMs = (): number => 0;

  constructor(limitMs: number, atLimit: AtLimit) {
    this.#limitMs = limitMs;
    this.#atLimit = atLimit;
  }

  get limitMs(): number {
    return this.#limitMs;
  }

  /** The CPU time of the watched simulator. Once that has exited, the elapsed time, which is no less. */
  usedMs(): number {
    return this.#usedMs();
  }

  /** `kill` ends a simulator that does not stop at its limit. */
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
          const overMs = treeCpuMs(pid) - earlierMs - this.#limitMs;
          if (overMs > 0 && this.#state === 'within') void this.#decide();
          const graceMs = Math.max(grace.minMs, grace.share * this.#limitMs);
          if (overMs > graceMs && this.#state === 'exceeded') kill();
          checkAfter(-overMs);
        },
        Math.min(maxPollMs, Math.max(minPollMs, leftMs)),
      );
    };
    checkAfter(this.#limitMs);
  };

  async #decide(): Promise<void> {
    this.#state = 'deciding';
    const higherMs = await this.#atLimit(this.#limitMs);
    this.#limitMs = higherMs ?? this.#limitMs;
    this.#state = higherMs === undefined ? 'exceeded' : 'within';
  }

  [Symbol.dispose](): void {
    clearTimeout(this.#timer);
  }
}
