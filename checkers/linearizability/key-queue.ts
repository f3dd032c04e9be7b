// The queue of undecided keys, and the verdicts so far. Keys take turns: one that needs more effort waits until all others have had
// theirs. The first violation decides the verdict, so the other keys then share a small allowance. Effort is counted in
// configurations, so that the keys which stay undecided do not depend on the speed of the machine.

import { setImmediate } from 'node:timers/promises';
import type { Budget } from '../checker.ts';
import { type ModelGuard, stuckModelText } from '../custom-model/model-guard.ts';
import type { Limits } from './algorithm.ts';
import { checkSubhistory, type SubhistoryResult } from './check-subhistory.ts';
import { withReached } from './portfolio.ts';
import { generalSearch } from './search/general-search.ts';
import type { Subhistory } from './subhistory.ts';
import type { KeyVerdict } from './summary.ts';

/** What a key may search in one turn. It earns most of that by getting further, so a long key that is stuck holds up no others. */
export type TurnLimits = Required<Omit<Limits, 'budget' | 'stuckAt'>>;

const FIRST_TURN: TurnLimits = { configurations: 3_000, configurationsPerEvent: 5 };
const EFFORT_GROWTH = 16;
/** A single key starts with this turn, because no other is waiting. Later turns take long enough for a worker thread. */
const LAST_LOCAL_TURN = 1;
/** The configurations that all other keys may search after the first violation: a constant plus an amount per operation. */
const BASE_ALLOWANCE = 300_000;
const ALLOWANCE_PER_OPERATION = 10;

const cutShortText = 'not searched further after the first violation';

export type Verdict<State> = KeyVerdict & { readonly subhistory: Subhistory<State> };

/** A key without a verdict, its next turn, and its cost so far. */
export interface PendingKey<State> {
  readonly subhistory: Subhistory<State>;
  /** From 0. */
  readonly turn: number;
  readonly ms: number;
  readonly configurations: number;
  /** How far its earlier turns got. */
  readonly reached?: number | undefined;
}

export class KeyQueue<State> {
  readonly verdicts: Verdict<State>[] = [];
  readonly budget: Budget;
  readonly algorithm: string | undefined;
  readonly #pending: PendingKey<State>[];
  /** The index of the next key. Shifting the array instead would take linear time. */
  #next = 0;
  #undecidedOperations = 0;
  #hasViolation = false;
  /** The configurations that may still be searched. */
  #allowance = Infinity;

  constructor(subhistories: readonly Subhistory<State>[], budget: Budget, algorithm: string | undefined) {
    this.budget = budget;
    this.algorithm = algorithm;
    const turn = subhistories.length === 1 ? LAST_LOCAL_TURN : 0;
    this.#pending = subhistories.map((subhistory) => {
      this.#undecidedOperations += subhistory.size;
      return { subhistory, turn, ms: 0, configurations: 0 };
    });
  }

  get left(): number {
    return this.#pending.length - this.#next;
  }

  get hasViolation(): boolean {
    return this.#hasViolation;
  }

  get isNextHard(): boolean {
    return (this.#pending[this.#next]?.turn ?? 0) > LAST_LOCAL_TURN;
  }

  next(): PendingKey<State> | undefined {
    return this.left === 0 ? undefined : this.#pending[this.#next++];
  }

  /** Every key gets its first turn, even if the allowance is used up. */
  limitsFor({ turn }: PendingKey<State>): TurnLimits {
    if (turn === 0) return FIRST_TURN;
    const configurations = FIRST_TURN.configurations * EFFORT_GROWTH ** turn;
    if (this.#hasViolation)
      return {
        configurations: Math.min(configurations, this.#allowance),
        configurationsPerEvent: ALLOWANCE_PER_OPERATION,
      };
    return {
      configurations,
      configurationsPerEvent: FIRST_TURN.configurationsPerEvent * EFFORT_GROWTH ** turn,
    };
  }

  /** Takes back a key whose turn was broken off. */
  putBack(pending: PendingKey<State>): void {
    this.#pending.push(pending);
  }

  /** Records the verdict, or defers the key. */
  record(pending: PendingKey<State>, keyResult: SubhistoryResult): void {
    const { subhistory } = pending;
    const { algorithm, bytes } = keyResult;
    const decision = withReached(keyResult.decision, pending.reached);
    const ms = pending.ms + keyResult.ms;
    const configurations = pending.configurations + keyResult.configurations;
    this.#allowance -= keyResult.configurations;
    let { why } = keyResult;
    if (decision.validity === 'unknown' && decision.cause === 'limit' && why === undefined) {
      why = this.#whyNoFurtherTurn();
      if (why === undefined) {
        this.#pending.push({
          subhistory,
          turn: pending.turn + 1,
          ms,
          configurations,
          reached: decision.reached,
        });
        return;
      }
    }
    this.verdicts.push({ subhistory, decision, algorithm, bytes, ms, configurations, why });
    this.#undecidedOperations -= subhistory.size;
    if (decision.validity !== 'invalid' || this.#hasViolation) return;
    this.#hasViolation = true;
    this.#allowance = BASE_ALLOWANCE + ALLOWANCE_PER_OPERATION * this.#undecidedOperations;
  }

  #whyNoFurtherTurn(): string | undefined {
    // Only the search can use more effort.
    if (this.algorithm !== undefined && this.algorithm !== generalSearch.name)
      return `${this.algorithm} alone cannot decide`;
    return this.#allowance > 0 ? undefined : cutShortText;
  }
}

/**
 * How many configurations to search in this thread before using workers. Less work does not justify sending them the keys.
 */
const MAX_LOCAL_CONFIGURATIONS = 1_000_000;
/** Sending an operation to a worker takes this thread at least as long as this many configurations, so those do not count. */
const SENDING_CONFIGURATIONS = 4;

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
    for (let ms = 0; ms < YIELD_INTERVAL_MS;) {
      const shouldHandOff = queue.isNextHard || configurations > MAX_LOCAL_CONFIGURATIONS;
      // After a violation or without time left, starting a thread is not worth it.
      if (hasWorkers && shouldHandOff && !queue.hasViolation && budget.giveUp(0) !== 'time') return true;
      current = queue.next();
      if (current === undefined) return true;
      const limits = queue.limitsFor(current);
      const keyResult = checkSubhistory(current.subhistory, {
        budget,
        configurations: limits.configurations,
        configurationsPerEvent: limits.configurationsPerEvent,
        algorithm,
      });
      queue.record(current, keyResult);
      configurations += Math.max(
        0,
        keyResult.configurations - SENDING_CONFIGURATIONS * current.subhistory.size,
      );
      current = undefined;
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
