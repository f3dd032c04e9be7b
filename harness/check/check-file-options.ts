// Options for checking a recording. They are plain data, so that they can be sent to a worker
// process.

import { type Budget, budget } from '../../checkers/checker.ts';
import type { ReadOptions } from '../../checkers/formats/read-history-file.ts';
import type { Json } from '../../checkers/json.ts';
import type { Answers } from '../../checkers/readings/questions.ts';
import type { ConsistencyChecker, ObjectChecker } from '../../checkers/registry.ts';
import { defined } from '../core/defined.ts';
import type { RequiredLevel } from '../plan/checks/require-level.ts';
import type { Repetition } from '../verdict/conclude.ts';

export interface CheckFileOptions {
  /** The name of a model, or a JavaScript file with one. */
  readonly model?: string;
  /** The history must consist of transactions. */
  readonly transactions?: true;
  /** A JavaScript file with a checker, in place of a model. */
  readonly checker?: string;
  /** A checker that needs no model, in place of one. */
  readonly spec?: ObjectChecker | ConsistencyChecker;
  /** The required isolation level for transactions, or the required guarantee for other objects. */
  readonly consistency?: RequiredLevel;
  /** Anomalies that a run's checker tolerates. `spec` has its own. */
  readonly allow?: readonly string[];
  /** The value of every key before the history; `unknown`: any. */
  readonly initial?: { readonly value: Json } | 'unknown';
  /** The meaning of a read that returned nothing. */
  readonly nilReads?: 'absent' | 'unknown';
  /** The user's answers to questions that the file leaves open. */
  readonly assume?: Answers;
  readonly algorithm?: string;
  /** The maximum number of worker threads; 0 means none. */
  readonly threads?: number;
  /** A JavaScript file with a function that converts the records. */
  readonly map?: string;
  readonly read: Omit<ReadOptions, 'map'>;
  readonly timeMs: number;
  /** The value of `--time-budget`, if `timeMs` is a campaign's own limit, which does not bind a custom checker. */
  readonly customTimeMs?: number;
  readonly memoryBytes: number;
  /** Like `threads`, but checkers that use no threads do not report it as unused. */
  readonly maxThreads?: number;
  /** This command has just made the run, so what the run found in Raft's messages still holds. */
  readonly isOwnRun?: boolean;
}

/** Receives the notes and linearizations that a check produces besides its verdict. */
export interface CheckListener {
  note(text: string, line?: number): void;
  readonly orders?: OnOrder | undefined;
  /** Whether to stop; polled in the search. */
  readonly interrupted?: (() => boolean) | undefined;
}

/** Receives each key's linearization as operation IDs. */
export type OnOrder = (key: string | undefined, order: Int32Array) => void;

export function budgetOf(
  { timeMs, memoryBytes, maxThreads }: CheckFileOptions,
  { interrupted }: CheckListener,
): Budget {
  return { ...budget({ timeMs, memoryBytes, ...defined({ interrupted }) }), ...defined({ maxThreads }) };
}

export function repetitionOf(command: string, { timeMs, memoryBytes }: CheckFileOptions): Repetition {
  return { command, timeMs, memoryBytes };
}
