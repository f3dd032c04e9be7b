// Stops a running trial at a limit, unless its history so far shows that it is overdue. Reading that does not change the run.

import { addAbortListener } from 'node:events';
import { readSavedRun } from '../../../run-directory/read-run.ts';
import type { TrialControl } from '../fuzz-target.ts';
import { isInFinalPhase, isOverdue, isStuckSince } from './overdue.ts';

export const timeWasUp = "stopped when the campaign's time was up";
const wasStalled = 'stopped in a stall, to be settled later';

export interface Stop {
  readonly reason: string;
  /** The trial was not overdue at its limit. It may look so by the time that it has stopped. */
  readonly wasHealthy: boolean;
  /** The trial must run again. */
  readonly isDeferred?: true;
}

export class TrialStop implements Disposable {
  /** Aborts at a limit, and when the campaign ends. */
  readonly signal: AbortSignal;
  /** Set once a limit has stopped the trial. */
  stopped: Stop | undefined;
  readonly #limit = new AbortController();
  readonly #observer: TrialControl['observer'];
  readonly #listener: Disposable | undefined;
  #locate = (): string | undefined => undefined;
  #state: 'running' | 'overdue' | 'ended';
  /** Where the history ended at the previous `ifStuck`. */
  #lastTime: number | undefined;

  constructor({ signal, deadline, observer, deferral }: TrialControl) {
    this.#state = deferral === 'settling' ? 'overdue' : 'running';
    this.signal = AbortSignal.any([signal, this.#limit.signal]);
    this.#observer = observer;
    this.#listener = deadline && addAbortListener(deadline, () => void this.unlessOverdue(timeWasUp));
  }

  /** `locate` returns the run's directory, or undefined while the test is starting. */
  readonly follow = (locate: () => string | undefined): void => {
    this.#locate = locate;
  };

  /** A trial that was overdue at one limit passes the others too. */
  async unlessOverdue(reason: string): Promise<void> {
    const directory = this.#locate();
    // A run that cannot be read has just ended, and is being moved.
    const continues = directory !== undefined && (await readSavedRun(directory).then(isOverdue, () => true));
    if (this.#state !== 'running' || this.signal.aborted) return;
    if (!continues) return this.now(reason, directory !== undefined);
    this.#state = 'overdue';
    this.#observer?.onOverdue();
  }

  /** Stops the trial if it has been stalled since the previous call. One that measures the store must first reach its final phase. */
  async ifStuck(isMeasuring: boolean): Promise<void> {
    const directory = this.#locate();
    if (directory === undefined || this.#state !== 'running') return;
    const trial = await readSavedRun(directory).catch(() => undefined);
    if (trial === undefined || trial.history.length === 0) return;
    const isStuck = this.#lastTime !== undefined && isStuckSince(trial, this.#lastTime);
    if (isStuck && (!isMeasuring || isInFinalPhase(trial)))
      this.#stop({ reason: wasStalled, wasHealthy: true, isDeferred: true });
    this.#lastTime = trial.history.time(trial.history.length - 1);
  }

  now(reason: string, wasHealthy = false): void {
    this.#stop({ reason, wasHealthy });
  }

  #stop(stop: Stop): void {
    this.stopped ??= stop;
    this.#limit.abort();
  }

  [Symbol.dispose](): void {
    this.#state = 'ended';
    this.#listener?.[Symbol.dispose]();
  }
}
