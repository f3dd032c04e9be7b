// Simulates many tests of one store with warm controllers, as long as that gives the same runs as cold ones.

import { EnvironmentError } from '../../core/errors.ts';
import { exitCodes } from '../../core/exit-codes.ts';
import { stopWarmSimulators } from '../../simulator/warm-simulators.ts';
import { type Rerun, rerunCold, simulateTraced, type TracedSimulation } from './reruns.ts';
import type { StoreSimulation } from './simulate-store.ts';

export interface WarmSimulation extends TracedSimulation {
  /** Present if a run that is not valid needs a cold rerun, which may differ. The caller can report the run first. */
  readonly rerun?: (simulation: StoreSimulation) => Promise<Rerun | undefined>;
}

/**
 * An adapter can keep state between runs, in a module that it imports or in the random numbers of TLS. One run of a reused controller
 * is therefore compared with a cold one. If they differ, all later runs are cold.
 */
export class WarmRuns implements AsyncDisposable {
  #state: 'unverified' | 'verifying' | 'warm' | 'cold' = 'unverified';
  #uncheckedLeft: number;

  /** The comparison costs a run, so it waits for the first that is not valid, or for `maxUnchecked` valid ones. */
  constructor(maxUnchecked = 0) {
    this.#uncheckedLeft = maxUnchecked;
  }

  /** Traces go to `scratch`. Only a valid run gives way to its rerun. */
  async simulate(scratch: string, simulation: StoreSimulation): Promise<WarmSimulation> {
    if (this.#state === 'cold' || this.#state === 'verifying') return simulateTraced(scratch, simulation);
    const warm = await simulateTraced(scratch, { ...simulation, isWarm: true }).catch((error: unknown) => {
      if (!(error instanceof EnvironmentError)) throw error;
      return undefined;
    });
    if (warm?.facts === undefined) return afterExit(scratch, simulation, warm);
    if (warm.wasWarm !== true || this.#isVerified() || simulation.signal.aborted) return warm;
    if (warm.exitCode !== exitCodes.valid)
      return { ...warm, rerun: (again) => this.#verify(scratch, again, warm) };
    if (this.#uncheckedLeft-- > 0) return warm;
    return (await this.#verify(scratch, simulation, warm)) ?? warm;
  }

  /** Resolves to the cold rerun, if that is complete or has a violation. */
  async #verify(
    scratch: string,
    simulation: StoreSimulation,
    warm: TracedSimulation,
  ): Promise<Rerun | undefined> {
    if (this.#state === 'unverified') this.#state = 'verifying';
    const cold = await rerunCold(scratch, simulation);
    const isComplete = cold !== undefined && !simulation.signal.aborted;
    if (isComplete && cold.facts?.courseHash !== warm.facts?.courseHash) this.distrust();
    if (this.#state === 'verifying') this.#state = isComplete ? 'warm' : 'unverified';
    return isComplete || cold?.exitCode === exitCodes.violation ? cold : undefined;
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

/** A reused controller may be why the simulator exited during a run, so that gets a cold rerun. */
async function afterExit(
  scratch: string,
  simulation: StoreSimulation,
  warm: TracedSimulation | undefined,
): Promise<WarmSimulation> {
  if (warm !== undefined && simulation.signal.aborted) return warm;
  if (warm?.folder === undefined || warm.exitCode === exitCodes.usage)
    return simulateTraced(scratch, simulation);
  return { ...warm, rerun: (again) => rerunCold(scratch, again) };
}
