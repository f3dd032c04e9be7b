// Changes the network for a fault, and turns the probes of its links into the call's outcome.

import { errorMessage } from '../../../checkers/error-message.ts';
import type { Evidence } from '../../api/network.ts';
import { elapsedMs, type Timer } from '../../core/time/clock.ts';
import type { FaultOutcome } from '../nemesis.ts';
import { type Details, failed } from '../outcomes.ts';

/** The change counts only if the probes of all links confirm it; otherwise `unverified` is the reason of the failure. */
export async function changeNet(
  timer: Timer,
  change: () => Promise<Evidence>,
  unverified: string,
  chosen: Details = {},
): Promise<FaultOutcome> {
  const startedAt = timer.now();
  try {
    const { verified, seen, unused } = await change();
    const ms = elapsedMs(timer, startedAt);
    const evidence = { ...chosen, links: seen, ...(unused !== undefined && { unused }), ms };
    return verified ? { status: 'applied', evidence } : failed(unverified, evidence);
  } catch (error) {
    return failed(errorMessage(error), { ...chosen, ms: elapsedMs(timer, startedAt) });
  }
}
