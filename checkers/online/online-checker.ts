// Checks a history while it is being recorded. A violation is final: the operations so far have no legal order, whatever
// follows. The check at the end of a run finds it again.

import { budget } from '../checker.ts';
import { asMissing } from '../consistency/missing-data.ts';
import { type CustomModel, completeModel } from '../custom-model/complete-model.ts';
import { keyedQuestion } from '../custom-model/missing-keyed.ts';
import { History } from '../history/history.ts';
import type { Op } from '../history/operation.ts';
import { fromAnyState } from '../linearizability/any-state.ts';
import { explain } from '../linearizability/explain/explain.ts';
import { partition, withoutRepetitions } from '../linearizability/partition.ts';
import { decideKey } from '../linearizability/portfolio.ts';
import { shrink } from '../linearizability/shrink/shrink.ts';
import { suffix } from '../linearizability/shrink/subhistories.ts';
import { subhistoryOf } from '../linearizability/subhistory.ts';
import type { Model } from '../model.ts';
import type { LiveChecker, OnlineVerdict } from './live-checker.ts';

export type { OnlineVerdict } from './live-checker.ts';

export interface OnlineOptions {
  /** The number of configurations that each check of a key may visit; 10,000 by default. */
  readonly configurations?: number;
  /** The number of ops kept for all keys together; 50,000 by default. Beyond it, the older half is dropped. */
  readonly kept?: number;
  /** Check at every completion, for tests. */
  readonly sweepAlways?: boolean;
}

/** These keep all their ops. From an unknown state, only the general search applies, which copies all elements at each step. */
const growingModels: readonly string[] = ['set', 'list'];

/** The recent ops of one key. */
interface KeyState {
  readonly key: string | undefined;
  ops: Op[];
  /** Set after older ops were dropped: the number of leading ops whose operations may still take effect. */
  cut: number | undefined;
  /** The number of completions that have not been checked. */
  unchecked: number;
}

/**
 * A key with up to this many ops is checked at each completion. A larger one is checked when a third of its
 * ops are unchecked completions.
 */
const EAGER_CHECK_OPS = 16;
/**
 * Keys with unchecked completions are also checked once per second of history, as far as an allowance of ops lasts. It starts full, and
 * grows with each op and each second, so that the total work stays linear in the length of the history.
 */
const SECOND_NS = 1e9;
const MAX_ALLOWANCE = 200_000;
const ALLOWANCE_PER_SECOND = 1_000;
const SHRINK_MS = 1_000;

/**
 * Takes ops in history order and ignores nemesis ops. Each check of a key covers all of its retained ops, and treats pending
 * operations as unknown.
 */
export class OnlineChecker<State> implements LiveChecker {
  readonly #model: Model<unknown>;
  readonly #options: Required<OnlineOptions>;
  readonly #keys = new Map<string | undefined, KeyState>();
  readonly #unchecked = new Set<KeyState>();
  #verdict: OnlineVerdict = { validity: 'valid so far', sentence: 'no violation so far' };
  #size = 0;
  /** The size beyond which older ops are dropped. */
  #maxSize: number;
  #opsAllowance = MAX_ALLOWANCE;
  #nextSweepAt = SECOND_NS;
  #isStopped = false;

  constructor(model: CustomModel<State>, options: OnlineOptions = {}) {
    this.#model = completeModel(model);
    this.#options = { configurations: 10_000, kept: 50_000, sweepAlways: false, ...options };
    this.#maxSize = this.#options.kept;
  }

  /** The number of ops held. */
  get size(): number {
    return this.#size;
  }

  /** Throws for ops that break the rules of a history. After a violation, ops are ignored. */
  append(op: Op): void {
    if (op.process === 'nemesis' || this.#isStopped) return;
    const why = op.type === 'invoke' ? this.#model.refuses?.(op) : undefined;
    if (why !== undefined) {
      return this.#stop('unknown', `cannot be checked: operation ${op.index} is ${op.f}, but ${why}`);
    }
    const keyState = this.#stateOf(this.#model.keyed ? op.key : undefined);
    if (this.#model.isKeyedByDefault && this.#keys.size > 1) return this.#stop('unknown', keyedQuestion);
    keyState.ops.push(op);
    this.#opsAllowance++;
    if (++this.#size > this.#maxSize) this.#dropOlderOps();
    if (op.type !== 'invoke') {
      this.#unchecked.add(keyState);
      const isDue = ++keyState.unchecked * 3 >= keyState.ops.length - EAGER_CHECK_OPS;
      if (isDue || this.#options.sweepAlways) this.#checkKey(keyState);
    }
    if (op.time >= this.#nextSweepAt) {
      this.#nextSweepAt = op.time + SECOND_NS;
      this.#opsAllowance = Math.min(this.#opsAllowance + ALLOWANCE_PER_SECOND, MAX_ALLOWANCE);
      this.#sweep();
    }
  }

  /** The verdict on all ops so far; more may follow. */
  finish(): OnlineVerdict {
    for (const keyState of this.#unchecked) if (!this.#isStopped) this.#checkKey(keyState);
    return this.#verdict;
  }

  /** The last ops of a key may not have been checked yet. */
  verdict(): OnlineVerdict {
    return this.#verdict;
  }

  #stateOf(key: string | undefined): KeyState {
    let keyState = this.#keys.get(key);
    if (keyState === undefined) {
      keyState = { key, ops: [], cut: undefined, unchecked: 0 };
      this.#keys.set(key, keyState);
    }
    return keyState;
  }

  #sweep(): void {
    for (const keyState of this.#unchecked) {
      if (this.#isStopped || this.#opsAllowance <= 0) return;
      // A large key overdraws the allowance, which delays the next checks.
      this.#opsAllowance -= keyState.ops.length;
      this.#checkKey(keyState);
    }
  }

  #checkKey(keyState: KeyState): void {
    keyState.unchecked = 0;
    this.#unchecked.delete(keyState);
    const { key, ops, cut } = keyState;
    const plain = History.of(ops);
    // The final check has those.
    const recorded = this.#model.checksFailuresLast ? plain : plain.readingFailures(this.#model);
    const history = this.#model.readsFields === true ? recorded.withFields() : recorded;
    const limits = { budget: budget({}), configurations: this.#options.configurations };
    if (cut !== undefined) {
      const operations = suffix(this.#model, withoutRepetitions(this.#model, history.operations()), cut);
      const anyState = fromAnyState(this.#model);
      if (anyState && decideKey(subhistoryOf(anyState, operations), limits).decision.validity === 'invalid')
        this.#stop(
          'invalid',
          `no valid order${keyClause(key)} for the latest operations, from any starting state`,
          key,
        );
      return;
    }
    const partitioned = partition(history, this.#model);
    for (const subhistory of 'refusal' in partitioned ? [] : partitioned.subhistories) {
      const { decision } = decideKey(subhistory, limits);
      if (decision.validity === 'unknown')
        this.#verdict = verdictOf(
          'unknown',
          `checking${keyClause(key)} is too slow to keep up with the run`,
          key,
        );
      if (decision.validity !== 'invalid') continue;
      const shrunk = shrink(subhistory, decision, budget({ timeMs: SHRINK_MS }));
      const { model, size } = subhistory;
      const found = explain({ history, model, key, all: subhistory.operations(), size, shrunk });
      // Only the whole history shows whether a loss lasts.
      this.#stop('invalid', asMissing(found).sentence, key, ops[found.culprit]?.index);
      if (found.mayBeLost === true || found.shape === 'lost-write')
        this.#verdict = { ...this.#verdict, isMissedWrite: true };
      break;
    }
  }

  /**
   * Drops the older half of each key, except for operations that may still take effect. The rest is then checked from any state.
   */
  #dropOlderOps(): void {
    const { kept } = this.#options;
    const isGrowing = this.#model.type !== undefined && growingModels.includes(this.#model.name);
    if (!isGrowing && fromAnyState(this.#model) !== undefined) {
      this.#size = 0;
      for (const keyState of this.#keys.values()) {
        const half = keyState.ops.length >>> 1;
        const older = keyState.ops.slice(0, half);
        const ended = new Set<Op>();
        const invoked = new Map<Op['process'], Op>();
        for (const op of older) {
          const invocation = invoked.get(op.process);
          if (op.type === 'invoke') invoked.set(op.process, op);
          else if (op.type !== 'info' && invocation !== undefined) ended.add(invocation).add(op);
        }
        const open = older.filter((op) => !ended.has(op));
        keyState.ops = [...open, ...keyState.ops.slice(half)];
        keyState.cut = open.length;
        this.#size += keyState.ops.length;
      }
    }
    // With many small keys or unknown outcomes, little can be dropped, and trying again at each op would take quadratic time.
    this.#maxSize = Math.min(Math.max(kept, 1.25 * this.#size), 10 * kept);
    if (this.#size > 10 * kept) this.#stop('unknown', 'too many operations to check during the run');
  }

  #stop(...verdict: Parameters<typeof verdictOf>): void {
    this.#verdict = verdictOf(...verdict);
    this.#isStopped = true;
    this.#keys.clear();
    this.#unchecked.clear();
    this.#size = 0;
  }
}

function verdictOf(
  validity: OnlineVerdict['validity'],
  sentence: string,
  key?: string,
  operation?: number,
): OnlineVerdict {
  return {
    validity,
    sentence,
    ...(key === undefined ? {} : { key }),
    ...(operation === undefined ? {} : { operation }),
  };
}

function keyClause(key: string | undefined): string {
  return key === undefined ? '' : ` on key ${key}`;
}
