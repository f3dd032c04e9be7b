// Simulates many tests of one store with warm controllers, as long as that gives the same runs as cold ones.

import { rm } from 'node:fs/promises';
import { stopWarmSimulators } from '../../environments/simulator/warm-simulators.ts';
import { exitCodes } from '../../run/exit-codes.ts';
import { type RecordedSimulation, type StoreSimulation, simulateStore } from './simulate-store.ts';

export interface WarmSimulation extends RecordedSimulation {
  /** A cold rerun was identical. It wrote the `trace`. */
  readonly isRepeated?: true;
}

/**
 * An adapter can keep state between runs, in a module that it imports or in the random numbers of TLS. One run of a reused controller
 * is therefore compared with a cold one. If they differ, it is replaced, and all later runs are cold.
 */
export class WarmRuns implements AsyncDisposable {
  #state: 'unverified' | 'verifying' | 'warm' | 'cold' = 'unverified';
  #uncheckedLeft: number;

  /** The comparison costs a run, so it waits for the first that is not valid, or for `maxUnchecked` valid ones. */
  constructor(maxUnchecked = 0) {
    this.#uncheckedLeft = maxUnchecked;
  }

  async simulate({ trace, ...simulation }: StoreSimulation): Promise<WarmSimulation> {
    if (this.#state === 'cold' || this.#state === 'verifying') return simulateStore(simulation);
    const warm = await simulateStore({ ...simulation, isWarm: true });
    if (warm.wasWarm !== true || this.#isVerified() || simulation.signal.aborted) return warm;
    if (warm.exitCode === exitCodes.valid && this.#uncheckedLeft-- > 0) return warm;
    if (this.#state === 'unverified') this.#state = 'verifying';
    const cold = await simulateStore({ ...simulation, ...(trace !== undefined && { trace }) });
    if (simulation.signal.aborted) {
      if (this.#state === 'verifying') this.#state = 'unverified';
      return warm;
    }
    if (warm.folder !== undefined) await rm(warm.folder, { recursive: true });
    if (cold.facts === undefined || cold.facts.hash !== warm.facts?.hash) {
      this.distrust();
      return cold;
    }
    if (this.#state === 'verifying') this.#state = 'warm';
    return { ...cold, isRepeated: true };
  }

  /** Call this if a cold rerun differed from a warm run, as it does when a module that the adapter imports keeps state. */
  distrust(): void {
    this.#state = 'cold';
  }

  #isVerified(): boolean {
    return this.#state === 'warm';
  }

  [Symbol.asyncDispose](): Promise<void> {
    return stopWarmSimulators();
  }
}
