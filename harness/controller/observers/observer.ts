// An observer records something about the nodes that the history does not show. The controller calls these functions in this order.
//
// An observer is made once the environment is up. If the run fails, it skips the calls that have no stage left to go with, but
// `afterStop` and `finish` always come. In the simulator, whatever an observer sends to a node becomes part of the run.

import type { Op } from '../../../checkers/history/operation.ts';
import type { Clock } from '../../core/time/clock.ts';
import type { FaultContext } from '../../nemesis/fault-context.ts';
import type { Observations, Recordings } from '../state/run-state.ts';
import type { RunningTest } from '../state/running-test.ts';

export interface Observer {
  /** No node has started yet. */
  beforeStart?(): Promise<void>;
  /** The history begins. */
  beforeOperations?(operations: Operations): void;
  /** Gets every event of the history, just before it is recorded. */
  observe?(op: Op): void;
  /** The history has ended. If it was cut short, faults may still be active. */
  afterOperations?(): void;
  /** No fault is active, and the nodes are idle. */
  afterHeal?(): Promise<void>;
  /** The run has stopped waiting for its nodes, which still run. */
  beforeStop?(): Promise<void>;
  /** The last chance to read from the nodes, since their environment is about to be removed. It records its facts in the run's state. */
  afterStop?(): Promise<void>;
  /** The environment is gone, and the logs are complete. Returns what the verdict gets. */
  finish?(): Promise<Observed>;
}

export interface Operations {
  /** The clock of the history. */
  readonly clock: Clock;
  readonly context: FaultContext;
}

export interface Observed {
  readonly facts?: Observations;
  readonly recordings?: Recordings;
}

/** Where to save what is read from the nodes. Undefined if the run has no directory, or has lost its environment. */
export function findSaveDirectory({ state }: RunningTest): string | undefined {
  return state.end.isForEnvironment ? undefined : state.directory.path;
}
