// A script orders faults and calls: a user's scenario, a list of fault calls, a recording, or commands typed by hand. All of them run
// on one executor (harness/controller/script/executor.ts), which they see as a stage.

import type { Call, Op } from '../../checkers/history/operation.ts';
import type { Json } from '../../checkers/json.ts';
import type { NodeName } from '../core/environment.ts';
import type { ScenarioEnd } from '../facts/scenario-end.ts';
import type { Thread } from '../generator/generator.ts';
import type { FaultContext } from '../nemesis/fault-context.ts';
import type { FaultCall, FaultStage } from '../nemesis/nemesis.ts';

export interface Script {
  /**
   * What it takes the place of.
   * - `some faults`: the schedules of the faults that a storm strikes with.
   * - `timed faults`: the faults' random schedules. The main phase still ends at the time limit.
   * - `faults`: the same, but the main phase lasts as long as the script.
   * - `main phase`: the workload's calls too. The warm-up, the recovery and the final reads remain.
   * - `run`: all phases.
   */
  readonly replaces: 'some faults' | 'timed faults' | 'faults' | 'main phase' | 'run';
  /** The steps that it has asked for are made even if it does not await them. */
  run(stage: Stage): Promise<ScenarioEnd | void>;
}

export interface Step {
  /** A thread, or any client of a node. Such a client does not follow the leader. */
  readonly on: Thread | { readonly node: NodeName };
  readonly call: FaultCall;
  /** In the history's time. Default: at once. */
  readonly atMs?: number;
  /** The line that asked for it, for the history. */
  readonly place?: string | undefined;
}

export interface Stage extends FaultStage {
  readonly context: FaultContext;
  /** The node of each client thread. */
  readonly clients: readonly NodeName[];
  /** Resolves to the completion. The steps on one thread or node begin in the order of these calls, each when a thread is free. */
  make(step: Step): Promise<Op>;
  /** Drops the steps that have not begun. */
  cancelSteps(): void;
  /** The history's time, without rounding. */
  exactMs(): number;
  /** For a script that replaces the main phase, in which the workload is stopped at first. */
  runWorkload(isRunning: boolean): void;
  /** Keeps the workload off this call's keys. Returns one of them instead, if the workload has already used it. */
  reserveKeys(call: Call): Json | undefined;
}
