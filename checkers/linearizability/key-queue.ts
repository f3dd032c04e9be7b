// The queue of undecided keys, and the verdicts so far. Keys take turns: one that needs more effort waits until all others have had
// theirs. The first violation decides the verdict, so the other keys then share a small allowance. Effort is counted in
// configurations, so that the keys which stay undecided do not depend on the speed of the machine.

import { setImmediate } from 'node:timers/promises';
import type { Budget } from '../checker.ts';
import { type ModelGuard, stuckModelText } from '../custom-model/model-guard.ts';
import { checkSubhistory, type SubhistoryResult } from './check-subhistory.ts';
import { generalSearch } from './search/general-search.ts';
import type { Subhistory } from './subhistory.ts';
import type { KeyVerdict } from './summary.ts';

/** The configuration limit for a key's first turn. It is enough for a key that needs no search, however long it is. */
const FIRST_EFFORT = 5_000;
/** The limit for its second turn is a constant plus an amount per operation. Each later turn multiplies it. */
const BASE_EFFORT = 50_000;
const EFFORT_PER_OPERATION = 100;
const EFFORT_GROWTH = 16;
/** The configurations that all other keys may search after the first violation: a constant plus an amount per operation. */
const BASE_ALLOWANCE = 300_000;
const ALLOWANCE_PER_OPERATION = 10;

const cutShortText = 'not searched further after the first violation';

export type Verdict<State> = KeyVerdict & { readonly subhistory: Subhistory<State> };

/** A key without a verdict, the configuration limit for its next turn, and its cost so far. */
export interface PendingKey<State> {
  readonly subhistory: Subhistory<State>;
  readonly effort: number;
  readonly ms: number;
  readonly configurations: number;
}

export class KeyQueue<State> {
  readonly verdicts: Verdict<State>[] = [];
  readonly budget: Budget;
  readonly algorithm: string | undefined;
  readonly #pending: PendingKey<State>[];
  /** The index of the next key. Shifting the array instead would take linear time. */
  #next = 0;
  #undecidedOperations = 0;
  /** The configurations that may still be searched; Infinity until a key is invalid. */
  #allowance = Infinity;

  constructor(subhistories: readonly Subhistory<State>[], budget: Budget, algorithm: string | undefined) {
    this.budget = budget;
    this.algorithm = algorithm;
    this.#pending = subhistories.map((subhistory) => {
      this.#undecidedOperations += subhistory.size;
      const effort = subhistories.length === 1 ? secondEffort(subhistory) : FIRST_EFFORT;
      return { subhistory, effort, ms: 0, configurations: 0 };
    });
  }

  get left(): number {
    return this.#pending.length - this.#next;
  }

  get hasViolation(): boolean {
    return this.#allowance < Infinity;
  }

  /** Whether the next key has had two turns. */
  get isNextHard(): boolean {
    const next = this.#pending[this.#next];
    return next !== undefined && next.effort > secondEffort(next.subhistory);
  }

  next(): PendingKey<State> | undefined {
    const pending = this.left === 0 ? undefined : this.#pending[this.#next++];
    if (pending === undefined || pending.effort <= Math.max(FIRST_EFFORT, this.#allowance)) return pending;
    return { ...pending, effort: Math.max(0, this.#allowance) };
  }

  /** Takes back a key whose turn was broken off. */
  putBack(pending: PendingKey<State>): void {
    this.#pending.push(pending);
  }

  /** Records the verdict, or defers the key. */
  record(pending: PendingKey<State>, keyResult: SubhistoryResult): void {
    const { subhistory } = pending;
    const { decision, algorithm, bytes } = keyResult;
    const ms = pending.ms + keyResult.ms;
    const configurations = pending.configurations + keyResult.configurations;
    this.#allowance -= keyResult.configurations;
    let { why } = keyResult;
    if (decision.validity === 'unknown' && decision.cause === 'limit' && why === undefined) {
      why = this.#whyNoFurtherTurn();
      if (why === undefined) {
        const effort =
          pending.effort === FIRST_EFFORT ? secondEffort(subhistory) : pending.effort * EFFORT_GROWTH;
        this.#pending.push({ subhistory, effort, ms, configurations });
        return;
      }
    }
    this.verdicts.push({ subhistory, decision, algorithm, bytes, ms, configurations, why });
    this.#undecidedOperations -= subhistory.size;
    if (decision.validity === 'invalid' && !this.hasViolation)
      this.#allowance = BASE_ALLOWANCE + ALLOWANCE_PER_OPERATION * this.#undecidedOperations;
  }

  #whyNoFurtherTurn(): string | undefined {
    // Only the search can use more effort.
    if (this.algorithm !== undefined && this.algorithm !== generalSearch.name)
      return `${this.algorithm} alone cannot decide`;
    return this.#allowance > 0 ? undefined : cutShortText;
  }
}

function secondEffort({ size }: Subhistory<unknown>): number {
  return BASE_EFFORT + EFFORT_PER_OPERATION * size;
}

/**
 * How many configurations to search in this thread before using workers. Less work does not justify sending them the keys.
 */
const MAX_LOCAL_CONFIGURATIONS = 1_000_000;

/** Maximum time between two yields to the event loop, unless a single key takes longer. */
const YIELD_INTERVAL_MS = 10;

/**
 * Checks the keys in the calling thread, and yields to the event loop between them. With `hasWorkers`, it
 * leaves the rest to worker threads after two turns per key, or earlier if that takes long.
 */
export async function checkInThisThread<State>(
  queue: KeyQueue<State>,
  hasWorkers: boolean,
  guard: ModelGuard = (work) => work(),
): Promise<void> {
  const { budget, algorithm } = queue;
  let configurations = 0;
  let current: PendingKey<State> | undefined;
  for (;;) {
    const isDone = guard(checkSomeKeys);
    if (isDone === undefined && current !== undefined) queue.record(current, stuckResult);
    if (isDone === true || queue.left === 0) return;
    await setImmediate();
  }

  /** A yield costs more than checking a small key, so this checks several. */
  function checkSomeKeys(): boolean {
    for (let ms = 0; ms < YIELD_INTERVAL_MS; ) {
      const shouldHandOff = queue.isNextHard || configurations > MAX_LOCAL_CONFIGURATIONS;
      // After a violation or without time left, starting a thread is not worth it.
      if (hasWorkers && shouldHandOff && !queue.hasViolation && budget.giveUp(0) !== 'time') return true;
      current = queue.next();
      if (current === undefined) return true;
      const keyResult = checkSubhistory(current.subhistory, {
        budget,
        configurations: current.effort,
        algorithm,
      });
      queue.record(current, keyResult);
      current = undefined;
      configurations += keyResult.configurations;
      ms += keyResult.ms;
    }
    return false;
  }
}

const stuckResult: SubhistoryResult = {
  decision: { validity: 'unknown', cause: 'time', bytes: 0, configurations: 0 },
  algorithm: 'none',
  configurations: 0,
  bytes: 0,
  ms: 0,
  why: stuckModelText,
};
