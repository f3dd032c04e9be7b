// What clients do and how it is checked.

import type { Checker } from '../../checkers/checker.ts';
import type { Call } from '../../checkers/history/operation.ts';
import type { Json } from '../../checkers/json.ts';
import type { CheckerSpec } from '../../checkers/registry.ts';
import type { OpGenerator } from './generator/generator.ts';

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
  /** The final generator also gets the events of the phases before it. */
  readonly finalSeesAll?: true;
  /** Follows the final phase after a time without calls, and has a final timeout of its own. It gets all earlier events. */
  readonly recheck?: { readonly quietTimeMs: number; readonly generator: OpGenerator };
  /** Runs last, without a timeout. It gets all earlier events. */
  readonly closingGenerator?: OpGenerator;
  /** Prefer a spec, so that `faultline check` can check the run again; a checker object applies to this run only. */
  readonly checker: Checker | CheckerSpec;
  /** Functions that need a successful operation before and after faults, and an attempt during them; without one the verdict is unknown. */
  readonly required: readonly string[];
  /** How long the warm-up and the recovery wait for each required function to succeed, even without `--overtime`. */
  readonly firstSuccessTimeoutMs?: number;
  /** With fewer clients, no store could fail this workload. */
  readonly minClients?: number;
  /** At least one of these functions must succeed after all faults are healed. If absent, liveness is not checked. */
  readonly progressCalls?: readonly string[];
  /** If `checker` is an object: the name of the model that `faultline check` uses for the history. */
  readonly model?: string;
}
