// A script orders faults and calls: a user's scenario, a list of fault calls, a recording, or commands typed by hand. All of them run
// on one executor (harness/controller/script/executor.ts), which they see as a stage.

import type { Call, Op } from '../../checkers/history/operation.ts';
import type { Json } from '../../checkers/json.ts';
import type { NodeName } from '../core/environment.ts';
import type { ScenarioEnd } from '../facts/scenario-end.ts';
import type { Thread } from '../generator/generator.ts';
import type { FaultContext } from '../nemesis/fault-context.ts';

export interface Script {
  /**
   * What it takes the place of.
   * - `timed faults`: the faults' random schedules. The main phase still ends at the time limit.
   * - `faults`: the same, but the main phase lasts as long as the script.
   * - `main phase`: the workload's calls too. The warm-up, the recovery and the final reads remain.
   * - `run`: all phases.
   */
  readonly replaces: 'timed faults' | 'faults' | 'main phase' | 'run';
  /** The steps that it has asked for are made even if it does not await them. */
  run(stage: Stage): Promise<ScenarioEnd | void>;
}

export interface Step {
  /** A thread, or any client of a node. Such a client does not follow the leader. */
  readonly on: Thread | { readonly node: NodeName };
  readonly call: Call;
  /** In the history's time. Default: at once. */
  readonly atMs?: number;
  /** The line that asked for it, for the history. */
  readonly place?: string | undefined;
}

export interface Stage {
  readonly context: FaultContext;
  /** The node of each client thread. */
  readonly clients: readonly NodeName[];
  /** Aborted when the script or the run has ended. From then on, no promise of the stage settles. */
  readonly signal: AbortSignal;
  /** Resolves to the completion. The steps on one thread or node begin in the order of these calls, each when a thread is free. */
  make(step: Step): Promise<Op>;
  /** Drops the steps that have not begun. */
  cancelSteps(): void;
  /** In the history's time. */
  nowMs(): number;
  sleep(ms: number): Promise<void>;
  /** Waits until the workload has written something on a node that is not cut off, and resolves to that time. Default timeout: `--overtime`. */
  awaitWrite(timeoutMs?: number): Promise<number>;
  /** For a script that replaces the main phase, in which the workload is stopped at first. */
  runWorkload(isRunning: boolean): void;
  /** Keeps the workload off this call's keys. Returns one of them instead, if the workload has already used it. */
  reserveKeys(call: Call): Json | undefined;
}
