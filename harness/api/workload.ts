// What clients do and how it is checked.

import type { Step } from '../../checkers/actions/steps.ts';
import type { Checker } from '../../checkers/checker.ts';
import type { CustomModel } from '../../checkers/custom-model/complete-model.ts';
import type { Call } from '../../checkers/history/operation.ts';
import type { Json } from '../../checkers/json.ts';
import type { CheckerSpec } from '../../checkers/registry.ts';
import type { Stream } from '../core/random.ts';
import type { OpGenerator } from './generator.ts';

/** A workload for `run`. It may be an instance of a class, and members with other names are its own. */
export interface Workload {
  readonly name: string;
  /** The object that the calls operate on, such as `register` or `set`; a system lists the objects it supports. Default: a register. */
  readonly object?: string;
  /** Every function that the generators call. Default: the required ones. */
  readonly calls?: readonly string[];
  /** The functions that do not change the store. Default: `read`, `get` and `poll`. */
  readonly reads?: readonly string[];
  /** Functions whose results are checked although their calls have a value, such as `acquire`, which returns a token. */
  readonly answers?: readonly string[];
  /** Why a successful reply does not match its call; undefined if it does. A mismatch is an adapter bug, and ends the run. */
  readonly findReplyMismatch?: (call: Call, reply: Json | undefined) => string | undefined;
  readonly generator: OpGenerator;
  /** Runs after all faults are healed. Its operations do not count toward coverage. */
  readonly finalGenerator?: OpGenerator;
  /** The final generator also gets the events of the phases before it, with the late `ok` of a call that timed out early. */
  readonly finalSeesAll?: true;
  /** Follows the final phase after a time without calls, and has a final timeout of its own. It gets all earlier events. */
  readonly recheck?: { readonly quietTimeMs: number; readonly generator: OpGenerator };
  /** Runs last, without a timeout. It gets all earlier events. */
  readonly closingGenerator?: OpGenerator;
  /** Prefer a spec, so that `faultline check` can check the run again; a checker or model object applies to this run only. */
  readonly checker:
    | Checker
    | CheckerSpec
    | { readonly checker: 'linearizable'; readonly model: CustomModel<unknown> };
  /** Functions that need a successful operation before and after faults, and an attempt during them; without one the verdict is unknown. */
  readonly required: readonly string[];
  /** How long the warm-up and the recovery wait for each required function to succeed, even without `--overtime`. */
  readonly firstSuccessTimeoutMs?: number;
  /** With fewer clients, no store could fail this workload. */
  readonly minClients?: number;
  /**
   * At least one of these functions must succeed after all faults are healed. An empty list turns the recovery check off.
   * Default: the functions of `required`, or else of `calls`, or else of the system's object, other than `reads`; none if they include `acquire`.
   */
  readonly progressCalls?: readonly string[];
  /** If `checker` is an object: the name of the model that `faultline check` uses for the history. */
  readonly model?: string;
}

/** Whether each written value is new, or one of a few. */
export type ValueMode = 'unique' | 'small';

/** What a function that makes a workload is told about the run. */
export interface WorkloadSize {
  readonly nodes: number;
  /** Client threads; thread t talks to node t modulo `nodes`. */
  readonly concurrency: number;
  readonly values: ValueMode;
  readonly opsPerKey: number;
  /** Registers that were replaced are read again. */
  readonly rereadKeys?: boolean;
  /** Nodes may disagree for a while, so the final reads must ask each of them. */
  readonly isEventual?: boolean;
  /** Stale reads are not violations. */
  readonly allowsStale?: boolean;
  /** The run is simulated, so a long wait costs little. */
  readonly hasVirtualTime?: boolean;
  /** How long the final reads wait for acknowledged elements that are missing. By default, they do not wait. */
  readonly maxDelayMs?: number;
  /** For `actions`: the adapter's actions and properties, and the number after which their IDs begin. */
  readonly steps?: readonly Step[];
  readonly idOffset?: number;
  /** For `actions`: the wait before all properties are checked again, and the timeout of the wait for unfinished functions. */
  readonly quietTimeMs?: number;
  readonly finalTimeoutMs?: number;
  readonly stream: Stream;
  /** The calls that the system supports; all by default. */
  readonly calls?: readonly string[];
  /** The values of `--skip-calls`. Skipped calls are also missing from `calls`. */
  readonly skipCalls?: readonly string[];
}
