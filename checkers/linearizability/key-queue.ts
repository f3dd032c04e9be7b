// The queue of undecided keys, and the verdicts so far. A key that needs more effort is deferred until all others have been
// tried.

import { setImmediate } from 'node:timers/promises';
import type { Budget } from '../checker.ts';
import { checkSubhistory, type SubhistoryResult } from './check-subhistory.ts';
import { generalSearch } from './search/general-search.ts';
import type { Subhistory } from './subhistory.ts';
import type { KeyVerdict } from './summary.ts';

/**
 * Maximum number of configurations for the first try of a key: a constant and a part for each operation. Each later try
 * multiplies them.
 */
const FIRST_TRY = 50_000;
const PER_OPERATION = 100;
const NEXT_TRY = 16;

export type Verdict<State> = KeyVerdict & { readonly subhistory: Subhistory<State> };

/** A key without a verdict, the configurations for its next try, and its cost so far. */
export interface Open<State> {
  readonly subhistory: Subhistory<State>;
  readonly effort: number;
  readonly ms: number;
  readonly configurations: number;
}

export class KeyQueue<State> {
  readonly verdicts: Verdict<State>[] = [];
  readonly budget: KeysBudget;
  readonly algorithm: string | undefined;
  readonly #open: Open<State>[];
  /** The index of the next key. Removing it from the array would take time in proportion to the others. */
  #next = 0;

  constructor(subhistories: readonly Subhistory<State>[], budget: KeysBudget, algorithm: string | undefined) {
    this.budget = budget;
    this.algorithm = algorithm;
    this.#open = subhistories.map((subhistory) => {
      const effort = FIRST_TRY + PER_OPERATION * subhistory.size;
      return { subhistory, effort, ms: 0, configurations: 0 };
    });
  }

  get left(): number {
    return this.#open.length - this.#next;
  }

  next(): Open<State> | undefined {
    return this.left === 0 ? undefined : this.#open[this.#next++];
  }

  /** Records the verdict, or defers the key. */
  checked({ subhistory, effort, ...before }: Open<State>, keyResult: SubhistoryResult): void {
    const { decision, algorithm, bytes } = keyResult;
    const ms = before.ms + keyResult.ms;
    const configurations = before.configurations + keyResult.configurations;
    let { why } = keyResult;
    if (decision.validity === 'unknown' && decision.cause === 'limit' && why === undefined) {
      // Only the search can use more effort.
      if (this.algorithm === undefined || this.algorithm === generalSearch.name) {
        this.#open.push({ subhistory, effort: effort * NEXT_TRY, ms, configurations });
        return;
      }
      why = `${this.algorithm} alone cannot decide`;
    }
    const verdict = { subhistory, decision, algorithm, bytes, ms, configurations, why };
    this.verdicts.push(verdict);
    this.budget.decided(verdict);
  }
}

/**
 * How many configurations to search in this thread before using workers. Less work does not justify sending them the keys.
 */
const HERE = 1_000_000;

/** Maximum time between two yields to the event loop, unless a single key takes longer. */
const TURN_MS = 10;

/**
 * Checks the keys in the calling thread, and yields to the event loop between them. With `hasHelp`, it leaves the rest to
 * other threads after one try of each key, or earlier if that takes long.
 */
export async function checkInThisThread<State>(queue: KeyQueue<State>, hasHelp: boolean): Promise<void> {
  const { budget, algorithm, left: keys } = queue;
  let configurations = 0;
  let msSinceYield = 0;
  for (let tried = 0; ; tried++) {
    const isLong = tried >= keys || configurations > HERE;
    // Without time left, starting a thread is not worth it.
    if (hasHelp && isLong && budget.giveUp(0) !== 'time') return;
    const open = queue.next();
    if (open === undefined) return;
    const keyResult = checkSubhistory(open.subhistory, { budget, configurations: open.effort, algorithm });
    queue.checked(open, keyResult);
    configurations += keyResult.configurations;
    msSinceYield += keyResult.ms;
    // A yield costs more than checking a small key, so not after each one.
    if (msSinceYield < TURN_MS || queue.left === 0) continue;
    msSinceYield = 0;
    await setImmediate();
  }
}

/** Share of the remaining time that the other keys get after the first violation. */
const SHARE = 1 / 20;
/** Additional milliseconds for each of their operations, so that keys that are easy to check are still all checked. */
const MS_EACH = 0.05;
/** Upper limit of both together. The rest of the time is reserved for the explanation. */
const MOST = 1 / 2;

/** The budget that all keys of a check share. */
export interface KeysBudget extends Budget {
  /** One violation decides the verdict, so after it the other keys only get a small share of the remaining time. */
  decided(verdict: Pick<KeyVerdict, 'subhistory' | 'decision'>): void;
}

export function keysBudget(whole: Budget, operations: number): KeysBudget {
  let undecided = operations;
  let deadline = Infinity;
  return {
    ...(whole.memoryBytes === undefined ? {} : { memoryBytes: whole.memoryBytes }),
    giveUp: (bytes) => whole.giveUp(bytes) ?? (performance.now() > deadline ? 'time' : undefined),
    decided({ subhistory, decision }) {
      undecided -= subhistory.size;
      if (decision.validity !== 'invalid' || deadline !== Infinity) return;
      const left = whole.timeLeftMs?.() ?? Infinity;
      deadline = performance.now() + Math.min(left * MOST, left * SHARE + undecided * MS_EACH);
    },
  };
}
