// Simulates many tests of one store with warm controllers, as long as that gives the same runs as cold ones.

import { rm } from 'node:fs/promises';
import { stopWarmSimulators } from '../../environments/simulator/warm-simulators.ts';
import { type RecordedSimulation, type StoreSimulation, simulateStore } from './simulate-store.ts';

/**
 * An adapter can keep state between runs, in a module that it imports or in `crypto`'s generator. The first run of a reused
 * controller is therefore compared with a cold one. If they differ, all later runs are cold.
 */
export class WarmRuns implements AsyncDisposable {
  #state: 'unverified' | 'verifying' | 'warm' | 'cold' = 'unverified';

  async simulate(simulation: StoreSimulation): Promise<RecordedSimulation> {
    if (this.#state === 'cold' || this.#state === 'verifying') return simulateStore(simulation);
    const warm = await simulateStore({ ...simulation, isWarm: true });
    if (warm.wasWarm !== true || this.#isVerified() || simulation.signal.aborted) return warm;
    if (this.#state === 'unverified') this.#state = 'verifying';
    if (warm.folder !== undefined) await rm(warm.folder, { recursive: true });
    const cold = await simulateStore(simulation);
    if (cold.facts?.hash !== warm.facts?.hash) this.distrust();
    else if (this.#state === 'verifying') this.#state = 'warm';
    return cold;
  }

  /** Call this if a cold rerun differed from a warm run. */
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
