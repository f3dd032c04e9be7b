// What clients do and how it is checked.

import type { Checker } from '../../checkers/checker.ts';
import type { Call } from '../../checkers/history/operation.ts';
import type { Json } from '../../checkers/json.ts';
import type { CheckerSpec } from '../../checkers/registry.ts';
import type { OpGenerator } from './generator/generator.ts';

export interface Workload {
  readonly name: string;
  /** What the calls work on, such as `register` or `set`; a system says which objects its clients serve. Absent: a register. */
  readonly object?: string;
  /** Every function that the generators call; absent: the required ones. */
  readonly calls?: readonly string[];
  /** Functions whose results are checked although their calls have a value, such as `acquire`, which returns a token. */
  readonly answers?: readonly string[];
  /** Why a successful reply cannot belong to its call; undefined if it can. Such a reply is a bug in the adapter, and ends the run. */
  readonly findReplyMismatch?: (call: Call, reply: Json | undefined) => string | undefined;
  readonly generator: OpGenerator;
  /** After everything is healed: not counted as coverage. */
  readonly finalGenerator?: OpGenerator;
  /** The final generator also gets the events of the phases before it. */
  readonly finalSeesAll?: true;
  /** As data, so that `faultline check` can check the run again; an object checks this run only. */
  readonly checker: Checker | CheckerSpec;
  /** Functions that need a successful operation before, during and after faults; without one the verdict is unknown. */
  readonly required: readonly string[];
  /** With fewer clients, no store could fail this workload. */
  readonly minClients?: number;
  /** Functions of which one must succeed again after all faults are healed. Absent: liveness is not checked. */
  readonly progressCalls?: readonly string[];
  /** Where `checker` is an object: the name of the model against which `faultline check` checks the history. */
  readonly model?: string;
}
