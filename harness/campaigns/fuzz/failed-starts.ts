// Decides when a campaign gives up on a store that has never started. Pure.

import type { TrialLine } from './trial-line.ts';

/** If this many first trials all fail in the harness, the rest would too. After a first trial that did not start, one is enough. */
const maxInitialFailures = 3;
/** A store that crashes during startup in this many drawn trials, and never starts, has a wrong command rather than a bug. */
const maxInitialCrashes = 8;

export class FailedStarts {
  readonly #maxFailures: number;
  #failures = 0;
  #crashes = 0;
  #hasStarted = false;

  constructor(hasFirstFailed: boolean) {
    this.#maxFailures = hasFirstFailed ? 1 : maxInitialFailures;
  }

  add({ finding, crashedAtStartup }: TrialLine, isFromCorpus: boolean): void {
    if (finding?.kind === 'harness') this.#failures++;
    else if (crashedAtStartup !== true) this.#hasStarted = true;
    else if (!isFromCorpus) this.#crashes++;
  }

  get isHopeless(): boolean {
    return !this.#hasStarted && (this.#failures >= this.#maxFailures || this.#crashes >= maxInitialCrashes);
  }
}
