// Removes a run from all of its engines, even if one of them is gone.

import { errorMessage } from '../checkers/error-message.ts';
import { EnvironmentError } from '../harness/core/errors.ts';
import type { UsedEngine } from './docker-environment.ts';
import { nameOf } from './engine/hosts.ts';
import { removeRun } from './engine/leftovers.ts';

/**
 * `timeoutMs` allows for engines that are restarting. `onRemoved` is called for each engine that is fully cleaned. Throws
 * EnvironmentError if anything remains.
 */
export async function removeFromEngines(
  [first, ...others]: readonly [UsedEngine, ...UsedEngine[]],
  run: string,
  timeoutMs: number,
  onRemoved: (place: UsedEngine) => Promise<void>,
): Promise<void> {
  const remove = async (place: UsedEngine) => {
    await retryFor(timeoutMs, () => removeRun(place.engine, run));
    await onRemoved(place);
  };
  // The first one has the network, which the containers on the others use.
  const ends = [
    ...(await Promise.allSettled(others.map(remove))),
    ...(await Promise.allSettled([remove(first)])),
  ];
  const reasons = [...others, first].flatMap(({ engine }, i) => {
    const end = ends[i];
    if (end?.status !== 'rejected') return [];
    const reason = errorMessage(end.reason);
    return others.length === 0 ? reason : `${nameOf(engine)} (one of --engines): ${reason}`;
  });
  if (reasons.length > 0)
    throw new EnvironmentError(`${reasons.join('; ')}; run "faultline clean" to remove what is left`);
}

async function retryFor(limitMs: number, act: () => Promise<unknown>): Promise<void> {
  const begun = performance.now();
  for (;;) {
    try {
      await act();
      return;
    } catch (error) {
      if (performance.now() - begun > limitMs) throw error;
      await new Promise((resolve) => setTimeout(resolve, 1_000));
    }
  }
}
