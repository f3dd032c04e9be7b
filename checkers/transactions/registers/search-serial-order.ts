// Checks strict serializability of registers by replaying the history's events. Every transaction must have run by its
// completion, and any that cannot affect others runs immediately. The only choice is the order of overlapping blind writes
// whose values are read later, and the search backtracks on it.

import type { LevelVerdict } from '../levels.ts';
import { NO_VERSION, SerialWalk } from '../serial-walk.ts';
import type { TransactionTable } from '../transaction-table.ts';
import type { ShouldStop } from './decide-level.ts';
import { INITIAL, type RegisterReads, SKIP } from './register-reads.ts';
import { type SameOrder, WriteOrder } from './write-order.ts';

export interface SerialSearch {
  readonly verdict: LevelVerdict;
  /** The order found, if the verdict is `holds`. */
  readonly order?: Int32Array;
  /** The last event that the search reached. */
  readonly furthest: number;
}

interface SearchLimits {
  /** The number of attempts to run a transaction. */
  readonly maxAttempts: number;
  /** The number of transactions that may be undone without getting further. */
  readonly maxBacktracks: number;
  readonly shouldStop: ShouldStop;
}

export function searchSerialOrder(
  table: TransactionTable,
  reads: RegisterReads,
  limits: SearchLimits,
  sameOrder: SameOrder = [],
): SerialSearch {
  const { verdict, furthest, order, done } = new RegisterWalk(table, reads, limits, sameOrder).walk();
  return verdict === 'holds' ? { verdict, furthest, order: order.subarray(0, done) } : { verdict, furthest };
}

interface Choice {
  readonly event: number;
  readonly done: number;
  /** Transactions that can run next and were not tried, the most urgent last. */
  readonly untried: number[];
  /** Identifies the set of transactions that have run. */
  readonly state: number;
}

/** Attempts between two checks of the deadline: a few milliseconds. */
const attemptsPerPoll = 2 ** 16;

const BLOCKED = 0;
/** The transaction can run, but another one may have to go first. */
const POSSIBLE = 1;
const FREE = 2;

class RegisterWalk extends SerialWalk {
  verdict: LevelVerdict = 'holds';
  furthest = 0;
  readonly #limits: SearchLimits;
  readonly #writeOrder: WriteOrder;
  /** The current version by key, and the version that it replaced by write. */
  readonly #current: Int32Array;
  readonly #replaced: Int32Array;
  /** Transactions that were invoked and have not run. */
  #open: number[] = [];
  readonly #indexInOpen: Int32Array;
  /** By open transaction: the result of the last attempt, and the version that it waits for. One that waits is still blocked. */
  readonly #stateOf: Uint8Array;
  readonly #waitsOn: Int32Array;
  /** The version that blocked the last attempt. */
  #blockedOn = 0;

  #attemptsLeft: number;
  #nextPoll: number;
  #isStopped = false;
  readonly #choices: Choice[] = [];
  /** Sets of transactions after which the others cannot all run. */
  readonly #deadEnds = new Set<number>();
  #hash = 0;
  #otherHash = 0;
  #backtracks = 0;
  #backtracksAtFurthest = 0;

  constructor(table: TransactionTable, reads: RegisterReads, limits: SearchLimits, sameOrder: SameOrder) {
    const { size, opCount, keyCount } = table;
    super(table, reads.committed, versionsOf(table, reads), opCount + keyCount);
    this.#limits = limits;
    this.#writeOrder = new WriteOrder(table, reads, sameOrder);
    this.#current = Int32Array.from({ length: keyCount }, (_, key) => opCount + key);
    this.#replaced = new Int32Array(opCount);
    this.#indexInOpen = new Int32Array(size);
    this.#stateOf = new Uint8Array(size);
    this.#waitsOn = new Int32Array(size);
    this.#attemptsLeft = limits.maxAttempts;
    this.#nextPoll = limits.maxAttempts - attemptsPerPoll;
  }

  protected override enter(t: number): void {
    this.#indexInOpen[t] = this.#open.length;
    this.#open.push(t);
    super.enter(t);
  }

  protected override tryToRun(t: number): void {
    this.#spend(1);
    this.#stateOf[t] = this.#isStopped ? BLOCKED : this.#tryState(t);
    if (this.#stateOf[t] === FREE) this.#run(t);
    else {
      this.#waitsOn[t] = this.#blockedOn;
      this.wait(t, this.#blockedOn);
    }
  }

  /** Makes the next choice that was not tried, here or at an earlier event. */
  protected override handleLate(): number {
    if (this.now > this.furthest) {
      this.furthest = this.now;
      this.#backtracksAtFurthest = this.#backtracks;
    } else if (this.#backtracks - this.#backtracksAtFurthest > this.#limits.maxBacktracks)
      return this.#end('unknown');
    this.#spend(this.#open.length);
    if (this.#isStopped) return this.#end('unknown');
    const state = (this.#hash >>> 0) * 2 ** 21 + (this.#otherHash & (2 ** 21 - 1));
    const next = this.#deadEnds.has(state)
      ? []
      : this.#open.filter((t) => this.#stateOf[t] !== BLOCKED && this.#tryState(t) !== BLOCKED);
    if (next.length > 1) next.sort((a, b) => this.#dueAt(b) - this.#dueAt(a));
    const choices = this.#choices;
    if (next.length > 0) choices.push({ event: this.now, done: this.done, untried: next, state });
    else {
      while (choices.at(-1)?.untried.length === 0) this.#deadEnds.add(choices.pop()!.state);
      if (choices.length === 0) return this.#end('broken');
      if (this.#attemptsLeft < 0) return this.#end('unknown');
    }
    const choice = choices.at(-1)!;
    if (this.done > choice.done || this.now !== choice.event) this.#backtrack(choice);
    this.#run(choice.untried.pop()!);
    this.runReady();
    return choice.event;
  }

  #end(verdict: LevelVerdict): number {
    this.verdict = verdict;
    return this.table.events;
  }

  #spend(attempts: number): void {
    this.#attemptsLeft -= attempts;
    if (this.#attemptsLeft >= this.#nextPoll) return;
    this.#isStopped ||= this.#limits.shouldStop();
    this.#nextPoll = this.#attemptsLeft - attemptsPerPoll;
  }

  /** Sets `blockedOn` if the transaction is not free. */
  #tryState(t: number): number {
    const { firstOp, isWrite, opKey } = this.table;
    let result = FREE;
    for (let op = firstOp[t]!; op < firstOp[t + 1]!; op++) {
      const version = this.versionOf[op]!;
      if (version === NO_VERSION) continue;
      const current = this.#current[opKey[op]!]!;
      if (isWrite[op] === 0 ? current !== version : this.hasOtherReaders(current, t)) {
        this.#blockedOn = isWrite[op] === 0 ? version : current;
        return BLOCKED;
      }
      if (this.readers[op] === 0 || isWrite[op] === 0 || this.#writeOrder.isBlind[op] === 0) continue;
      const earlier = this.#writeOrder.findEarlier(op, this.hasRun);
      if (earlier === undefined) continue;
      this.#blockedOn = earlier.write;
      if (earlier.isCertain) return BLOCKED;
      result = POSSIBLE;
    }
    return result;
  }

  #run(t: number): void {
    const { firstOp, isWrite, opKey } = this.table;
    this.hasRun[t] = 1;
    this.order[this.done++] = t;
    this.#leaveOpen(t);
    this.#flipHash(t);
    this.read(t);
    for (let op = firstOp[t]!; op < firstOp[t + 1]!; op++) {
      if (isWrite[op] === 0 || this.versionOf[op] === NO_VERSION) continue;
      this.#replaced[op] = this.#current[opKey[op]!]!;
      this.#current[opKey[op]!] = op;
      this.wake(op);
    }
  }

  #leaveOpen(t: number): void {
    const last = this.#open.pop()!;
    if (last === t) return;
    this.#open[this.#indexInOpen[t]!] = last;
    this.#indexInOpen[last] = this.#indexInOpen[t]!;
  }

  #backtrack(choice: Choice): void {
    for (; this.done > choice.done; this.#backtracks++) this.#open.push(this.#undo());
    const before = this.#open;
    this.#open = [];
    for (const t of before) {
      this.forgetWaiting(this.#waitsOn[t]!);
      if (this.table.invoked[t]! < choice.event) this.enter(t);
    }
  }

  /** Undoes the transaction that ran last. */
  #undo(): number {
    const { firstOp, isWrite, opKey } = this.table;
    const t = this.order[--this.done]!;
    this.hasRun[t] = 0;
    this.#flipHash(t);
    for (let op = firstOp[t + 1]! - 1; op >= firstOp[t]!; op--) {
      if (this.versionOf[op] === NO_VERSION) continue;
      if (isWrite[op] === 0) this.readers[this.versionOf[op]!]!++;
      else {
        this.#current[opKey[op]!] = this.#replaced[op]!;
        this.#writeOrder.reopen(op);
      }
    }
    return t;
  }

  #flipHash(t: number): void {
    this.#hash ^= Math.imul(t + 1, 0x9e3779b1) ^ (Math.imul(t + 0x7f4a7c15, 0x85ebca6b) >>> 13);
    this.#otherHash ^= Math.imul(t ^ 0x2c1b3c6d, 0x297a2d39) ^ (Math.imul(t + 77, 0xc2b2ae35) >>> 11);
  }

  /** When the transaction has to have run: when it completes, or when the first reader of its writes does. */
  #dueAt(t: number): number {
    const { firstOp, isWrite, completed } = this.table;
    let due = completed[t]!;
    for (let op = firstOp[t]!; op < firstOp[t + 1]!; op++) {
      const isOrderedWrite = isWrite[op] === 1 && this.versionOf[op] !== NO_VERSION;
      if (isOrderedWrite) due = Math.min(due, this.#writeOrder.firstReadBy[op]!);
    }
    return due;
  }
}

/** A version is the operation that wrote it, or opCount + key for the initial one. */
function versionsOf({ opCount, opKey, isWrite }: TransactionTable, { source }: RegisterReads): Int32Array {
  const versionOf = new Int32Array(opCount);
  for (let op = 0; op < opCount; op++) {
    const write = source[op]!;
    if (write === SKIP) versionOf[op] = NO_VERSION;
    else if (isWrite[op] === 1) versionOf[op] = op;
    else versionOf[op] = write === INITIAL ? opCount + opKey[op]! : write;
  }
  return versionOf;
}
