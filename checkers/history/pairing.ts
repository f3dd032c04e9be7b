// Matches each completion with its invocation, and checks the rules of a history: one open operation per process, nothing after
// info, and the same call at both ends.

import { type Columns, INFO, INVOKE, NEMESIS } from './columns.ts';

/** The state of a process without an open operation; an open operation is its index. */
const IDLE = -1;
const RETIRED = -2;
/** Processes with lower numbers have their states in an array, which is several times as fast as a map. */
const MAX_IN_ARRAY = 2 ** 20;

export type BrokenRule = 'time goes back' | 'open' | 'retired' | 'without invocation' | 'other call';

export class Pairing {
  /** By process: the index of its open operation, IDLE or RETIRED. */
  #states = new Int32Array(16).fill(IDLE);
  readonly #highStates = new Map<number, number>();
  #highest = -1;
  /** By f: a phase mark may lie between the two ends of a fault and must not separate them. */
  readonly #openNemesis = new Map<number, number>();

  /** The open operation of a process. */
  open(process: number): number | undefined {
    const state = this.#stateOf(process);
    return state < 0 ? undefined : state;
  }

  /** Whether the process can invoke the next operation. */
  isIdle(process: number): boolean {
    return this.#stateOf(process) === IDLE;
  }

  /** The largest process number so far; -1 if there is none. */
  get highest(): number {
    return this.#highest;
  }

  #stateOf(process: number): number {
    return (process < MAX_IN_ARRAY ? this.#states[process] : this.#highStates.get(process)) ?? IDLE;
  }

  #invoke(process: number, index: number): void {
    if (process > this.#highest) this.#highest = process;
    if (process >= this.#states.length && process < MAX_IN_ARRAY) {
      const larger = new Int32Array(Math.min(process * 2, MAX_IN_ARRAY)).fill(IDLE);
      larger.set(this.#states);
      this.#states = larger;
    }
    this.#setState(process, index);
  }

  #setState(process: number, state: number): void {
    if (process < MAX_IN_ARRAY) this.#states[process] = state;
    else this.#highStates.set(process, state);
  }

  /**
   * Returns the index of the invocation that this op completes, -1 if it completes none, or the rule that it
   * breaks, in which case nothing changes. `columns` hold all earlier ops.
   */
  add(
    index: number,
    type: number,
    process: number,
    f: number,
    key: number,
    columns: Columns,
  ): number | BrokenRule {
    if (process === NEMESIS) return this.#addNemesis(index, type, f);
    const state = this.#stateOf(process);
    if (type === INVOKE) {
      if (state !== IDLE) return state === RETIRED ? 'retired' : 'open';
      this.#invoke(process, index);
      return -1;
    }
    if (state < 0) return 'without invocation';
    if (columns.f[state] !== f || columns.key[state] !== key) return 'other call';
    this.#setState(process, type === INFO ? RETIRED : IDLE);
    return state;
  }

  /**
   * Nemesis ops never break a rule. Faultline records a fault as invoke, then info (ok and fail are
   * accepted). Jepsen writes info at both ends. Old files also have single infos: an op whose other end is
   * missing has no partner.
   */
  #addNemesis(index: number, type: number, f: number): number {
    const open = this.#openNemesis.get(f);
    if (open !== undefined && type !== INVOKE) {
      this.#openNemesis.delete(f);
      return open;
    }
    if (type === INVOKE || type === INFO) this.#openNemesis.set(f, index);
    return -1;
  }
}
