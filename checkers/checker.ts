// The checker interface, check budgets, and checker composition.

import { HeapGuard, heapLimitBytes } from './budget/heap-limit.ts';
import { MemoryMonitor } from './budget/measure-memory.ts';
import type { CheckedCount } from './checked-count.ts';
import type { Checklist } from './checklist.ts';
import type { ConsistencyReport } from './consistency-report.ts';
import type { Counterexample, WrongAnswer } from './counterexample.ts';
import { ModelError } from './custom-model/model-error.ts';
import type { ExcusedEvent } from './excused-event.ts';
import type { History } from './history/history.ts';
import type { Ignored } from './ignored.ts';
import type { ItemEvidence } from './item-evidence.ts';
import type { Json } from './json.ts';
import { durationText } from './time-text.ts';
import type { UncheckedItem } from './unchecked-item.ts';

/** In order of severity. A result is as severe as its worst part. */
export type Validity = 'valid' | 'unknown' | 'invalid';

export type GaveUp = 'time' | 'memory' | 'interrupted';

/** Limits of a check. Searches poll it, because they block the event loop and no timer could fire. */
export interface Budget {
  /**
   * The reason to stop now, or undefined to continue. `bytes` is the memory that the search counts as its own; before a table
   * grows, it includes the new size.
   */
  giveUp(bytes: number): GaveUp | undefined;
  /** Memory for all checking threads together, in bytes; absent if there is no limit or only `giveUp` knows it. */
  readonly memoryBytes?: number;
  /** The limit on worker threads, unless the check is given another. */
  readonly maxThreads?: number;
  /** Milliseconds until the deadline; absent if only `giveUp` knows it. */
  timeLeftMs?(): number;
  /** The limit that was reached, as in "2,048 MB allowed"; undefined if there is none. */
  allowance?(cause: GaveUp): string | undefined;
  /** Whether memory ran out at the heap limit of Node.js, and not at the budget's. */
  wasHeapFull?(): boolean;
}

/** What a check lacked for a verdict, as data, so that the caller can name the option or setting that provides it. */
export type UnknownReason =
  /** `heap`: the limit of Node.js, which is lower than the budget or the memory of the machine. */
  | { readonly of: 'time' | 'memory' | 'heap' }
  /** The algorithm that the caller chose does not apply or reaches no decision. */
  | { readonly of: 'algorithm' }
  /** No operation succeeded. */
  | { readonly of: 'success' }
  /** Acknowledged records were never delivered, and no final polls waited for them. */
  | { readonly of: 'final-polls' }
  /** The workload's generator ended before the faults. */
  | { readonly of: 'calls' }
  /** It ended before the closing lap. */
  | { readonly of: 'closing-calls' }
  /** The cluster accepted no write after all faults were healed. */
  | { readonly of: 'recovery' }
  /** Something, such as a property, missed its deadline, which `deadlineExcuse` excused. */
  | { readonly of: 'deadline'; readonly subject?: string; readonly sentence?: string }
  /** A fault that never took effect in `tries` attempts. `wasUnused`: it was active, but the store did not run into it. */
  | { readonly of: 'fault'; readonly name: string; readonly tries: number; readonly wasUnused?: true }
  /** A disk fault that cannot reach files in which the store keeps data. */
  | { readonly of: 'files'; readonly name: string }
  /** A fault that was active only on links that the system does not use. */
  | { readonly of: 'links'; readonly name: string }
  /** A function that never succeeded in the given period. */
  | { readonly of: 'function'; readonly f: string; readonly when: 'before' | 'during' | 'after' | 'ever' };

/** A violation that has no counterexample among the operations, such as a crash. */
export interface NamedViolation {
  /** Identifies the bug across runs, so it has no times, addresses or node names. */
  readonly name: string;
  readonly sentence: string;
  /** When the history shows it, in nanoseconds. */
  readonly time?: number;
}

export interface CheckResult {
  readonly validity: Validity;
  /** One sentence that can be understood without the rest. */
  readonly summary: string;
  /** What a valid result shows about the system, for a run's headline, such as `is linearizable`. */
  readonly claim?: string;
  /** What a valid result must mention, such as something that could not be checked. It is listed under Excused. */
  readonly caveat?: string;
  /** The number of acknowledged writes that no later read checked, if the result is valid. */
  readonly uncheckedWrites?: number;
  /**
   * The acknowledged writes that only a read which failed could have shown.
   * @internal
   */
  readonly afterFailedReads?: { readonly unchecked: number; readonly acknowledged: number };
  /**
   * Set if the summary of a valid result counts its operations.
   * @internal
   */
  readonly checkedCount?: CheckedCount;
  /**
   * What a valid result rests on, if that is not the history's operations.
   * @internal
   */
  readonly evidence?: ItemEvidence;
  /** The parts of the history that the check did not use. The verdict names them. */
  readonly ignored?: readonly Ignored[];
  /** A custom checker sets this for a violation that no later operation could undo, so that it counts in a partial history. */
  readonly conclusive?: boolean;
  readonly details?: Json;
  /** Why the result is unknown, if a larger limit or a longer run would help. */
  readonly lacks?: readonly UnknownReason[];
  /** The goals that this check reports on separately. They join the run's checklist. */
  readonly checklist?: Checklist;
  /** What went wrong without being a violation. */
  readonly excused?: readonly ExcusedEvent[];
  /** What was not checked, although the result may be valid. */
  readonly omissions?: readonly UncheckedItem[];
  /** In the result of a whole run: what the reader of any of its violations should know, as clauses. */
  readonly context?: readonly string[];
  readonly parts?: Readonly<Record<string, CheckResult>>;
  /** The violations, worst first. */
  readonly counterexamples?: readonly Counterexample[];
  /**
   * The first and the last that were found, which need not be among the worst.
   * @internal
   */
  readonly wrongAnswers?: readonly WrongAnswer[];
  /** One entry per name, in the order of their first occurrence. */
  readonly violations?: readonly NamedViolation[];
  /** After a linearizability violation: the weaker guarantees that still hold. */
  readonly consistency?: ConsistencyReport;
}

export interface Checker {
  /** @internal It checks the history against a user's model, which sees no failed call. */
  readonly hasCustomModel?: boolean;
  readonly name: string;
  check(history: History, budget: Budget, recording?: RecordingFacts): Promise<CheckResult>;
}

export interface RecordingFacts {
  /** The history ends before the planned end of its run. */
  readonly isPartial: boolean;
  /** Set if work that is still not done at the end of the run proves no bug. */
  readonly deadlineExcuse?: DeadlineExcuse | undefined;
  /** @internal The kinds of violations that the run accepts, behind which a checker looks for others. */
  readonly known?: readonly string[] | undefined;
}

export interface DeadlineExcuse {
  /** A clause that fits after "because". */
  readonly reason: string;
  /** The delay is suspicious nonetheless, so other trials of a campaign cannot make up for it. */
  readonly isStall: boolean;
}

export const gravity: Record<Validity, number> = { valid: 0, unknown: 1, invalid: 2 };

/** Keeps the first violation of each name. */
export function distinctViolations(violations: readonly NamedViolation[]): readonly NamedViolation[] {
  const byName = new Map<string, NamedViolation>();
  for (const violation of violations) {
    if (!byName.has(violation.name)) byName.set(violation.name, violation);
  }
  return [...byName.values()];
}

/** @internal */
export function withCaveat(result: CheckResult, text: string): CheckResult {
  return { ...result, caveat: result.caveat === undefined ? text : `${result.caveat}; ${text}` };
}

export function isOutOfBudget({ validity, lacks = [] }: CheckResult): boolean {
  return validity === 'unknown' && lacks.some(({ of }) => of === 'time' || of === 'memory' || of === 'heap');
}

/** The most severe validity, or unknown if there are none: an unchecked history is not valid. */
export function worst(validities: Iterable<Validity>): Validity {
  let result: Validity | undefined;
  for (const validity of validities) {
    if (result === undefined || gravity[validity] > gravity[result]) result = validity;
  }
  return result ?? 'unknown';
}

/** Runs each checker on the same history. If a checker throws, its part is unknown, never valid. */
export function compose(checkers: Readonly<Record<string, Checker>>): Checker {
  return {
    name: 'compose',
    async check(history, budget, recording) {
      const parts: Record<string, CheckResult> = {};
      for (const [name, checker] of Object.entries(checkers)) {
        parts[name] = await checkSafely(checker, history, budget, recording);
      }
      return join(parts);
    },
  };
}

/** If the checker throws, the result is unknown. */
export async function checkSafely(
  checker: Checker,
  history: History,
  budget: Budget,
  recording?: RecordingFacts,
): Promise<CheckResult> {
  try {
    // Custom checkers are not always type-checked.
    const { validity, summary, ...more } = Object(
      await checker.check(history, budget, recording),
    ) as Partial<CheckResult>;
    if (validity !== undefined && Object.hasOwn(gravity, validity)) {
      return { validity, summary: summary ?? `the ${checker.name} checker returned ${validity}`, ...more };
    }
    return {
      validity: 'unknown',
      summary: `the ${checker.name} checker returned no validity; expected valid, unknown or invalid`,
    };
  } catch (error) {
    if (error instanceof ModelError)
      return {
        validity: 'unknown',
        summary: `the model is broken: ${error.message}`,
        details: { modelError: error.message },
      };
    const text = error instanceof Error ? (error.stack ?? error.message) : String(error);
    return {
      validity: 'unknown',
      summary: `the ${checker.name} checker crashed: ${text.split('\n')[0] ?? ''}`,
      details: { stack: text },
    };
  }
}

/** Combines results: the most severe validity, with the summaries of the parts that have it. */
export function join(parts: Readonly<Record<string, CheckResult>>): CheckResult {
  const results = Object.values(parts);
  const validity = worst(results.map((part) => part.validity));
  // Reports show the first counterexample, so the headline must be about it.
  const hasProof = (part: CheckResult): number => Math.sign(part.counterexamples?.length ?? 0);
  const summaries = results
    .filter((part) => part.validity === validity)
    .sort((a, b) => hasProof(b) - hasProof(a))
    .map((part) => part.summary);
  const counterexamples = results.flatMap((part) => part.counterexamples ?? []);
  return {
    validity,
    summary: results.length === 0 ? 'nothing was checked' : summaries.join('; '),
    parts,
    ...(counterexamples.length > 0 ? { counterexamples } : {}),
  };
}

/**
 * A budget of `timeMs` milliseconds from now and `memoryBytes` of memory, which also polls for interruption.
 * If the Node.js heap is nearly full, the budget counts as exhausted whatever its limits, so that the result
 * is unknown instead of a crash.
 */
export function budget(limits: {
  timeMs?: number;
  memoryBytes?: number;
  interrupted?: () => boolean;
}): Budget {
  const { timeMs, memoryBytes } = limits;
  const deadline = timeMs === undefined ? Infinity : performance.now() + timeMs;
  const heap = new HeapGuard();
  const memory = memoryBytes === undefined ? undefined : new MemoryMonitor(memoryBytes);
  let heapWasFull = false;
  return {
    giveUp(bytes) {
      if (limits.interrupted?.() === true) return 'interrupted';
      if (bytes > (memoryBytes ?? Infinity)) return 'memory';
      const now = performance.now();
      if (heap.isFull(now)) {
        heapWasFull = true;
        return 'memory';
      }
      if (memory?.pollExceeded(now) === true) return 'memory';
      return now > deadline ? 'time' : undefined;
    },
    timeLeftMs: () => Math.max(0, deadline - performance.now()),
    wasHeapFull: () => heapWasFull,
    allowance(cause) {
      if (cause === 'time')
        return timeMs === undefined ? undefined : `${durationText(Math.max(0, timeMs) * 1e6)} allowed`;
      if (cause !== 'memory') return undefined;
      if (heapWasFull) return `${inMegabytes(heapLimitBytes())} MB of heap allowed by Node.js`;
      return memoryBytes === undefined ? undefined : `${inMegabytes(memoryBytes)} MB allowed`;
    },
    ...(memoryBytes === undefined ? {} : { memoryBytes }),
  };
}

/** Limits a budget to `ms` milliseconds from now. */
export function withDeadline(ms: number, budget: Budget): Budget {
  const deadline = performance.now() + ms;
  return {
    giveUp: (bytes) => budget.giveUp(bytes) ?? (performance.now() > deadline ? 'time' : undefined),
    timeLeftMs: () => Math.max(0, Math.min(deadline - performance.now(), budget.timeLeftMs?.() ?? Infinity)),
  };
}

/** Limits a budget by work instead of time: it runs out after `maxPolls` calls of `giveUp`. Worker threads could not be counted. */
export function withMaxPolls(maxPolls: number, budget: Budget): Budget {
  let polls = 0;
  return {
    ...budget,
    maxThreads: 0,
    giveUp: (bytes) => (++polls > maxPolls ? 'time' : budget.giveUp(bytes)),
  };
}

/** Extends a budget's deadline by `ms` milliseconds. */
export function withMoreTime(ms: number, budget: Budget): Budget {
  const deadline = performance.now() + (budget.timeLeftMs?.() ?? 0) + ms;
  return {
    giveUp(bytes) {
      const cause = budget.giveUp(bytes);
      return cause === 'time' && performance.now() <= deadline ? undefined : cause;
    },
  };
}

function inMegabytes(bytes: number): string {
  return (bytes / 2 ** 20).toLocaleString('en-US', { maximumFractionDigits: bytes < 2 ** 20 ? 3 : 0 });
}
