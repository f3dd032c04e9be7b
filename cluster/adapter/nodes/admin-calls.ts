// Calls an adapter's administrative functions.

import type { Node } from '../../../harness/core/environment.ts';
import { EnvironmentError } from '../../../harness/core/errors.ts';
import { realTime } from '../../../harness/core/time/run-time.ts';
import type { Store } from '../adapter.ts';
import { untilAborted } from '../clients/fresh-signal.ts';
import type { StoreCluster } from '../startup/store-cluster.ts';
import { type AdapterCall, CallError, untilDone } from '../startup/until-done.ts';

/** Longer than any administrative command may take. */
const stepMs = 60_000;

export type Cluster = Pick<StoreCluster<unknown>, 'absences' | 'nodes' | 'startAgain' | 'viewOf'>;

export async function called<T>(
  name: string,
  signal: AbortSignal,
  call: (fresh: AbortSignal) => T | Promise<T>,
): Promise<T> {
  try {
    return await untilAborted(signal, call);
  } catch (error) {
    throw signal.aborted
      ? new EnvironmentError(`${name} did not return in time`)
      : new CallError(name, error);
  }
}

/** While the cluster decides, it may refuse a change, and its nodes may not answer. */
export function until<Connection>(
  store: Store<Connection>,
  { time = realTime }: Node,
  signal: AbortSignal,
  step: (fresh: AbortSignal, call: AdapterCall) => Promise<void>,
): Promise<void> {
  return untilDone(store, time, signal, step, { timeoutMs: stepMs });
}
