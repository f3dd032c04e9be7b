// The operations on one key, with their linearization if the page has one.

import type { KeyLinearization, Operations } from './operations.ts';

/** More operations than this make a picture too wide for browsers. */
const maxShown = 1_200;

export class KeyHistory {
  readonly operations: Operations;
  readonly key: string | undefined;
  /** The operations to draw, in invocation order: those around the selected one, except rejected ones. */
  readonly shown: readonly number[];
  /** The number of operations that could be drawn. */
  readonly total: number;
  readonly linearization: KeyLinearization | undefined;
  /** The operations of all violations. */
  readonly suspects: ReadonlySet<number>;
  readonly #steps: ReadonlyMap<number, number>;
  readonly #illegal: ReadonlySet<number>;

  /** Creates the history of the `selected` operation's key. */
  constructor(operations: Operations, selected: number) {
    const { linearizations, violations } = operations.data;
    this.operations = operations;
    this.key = operations.key(selected);
    this.linearization = linearizations.find(
      ({ operations: [first] }) => first !== undefined && this.has(first),
    );
    this.suspects = new Set(violations.flatMap((each) => each.operations));
    this.#steps = new Map(this.linearization?.operations.map((op, step) => [op, step]));
    this.#illegal = new Set(this.linearization?.illegal);
    const isRejected = (op: number): boolean =>
      operations.outcome(op) === 'fail' && operations.answer(op).found === undefined && !this.#steps.has(op);
    const all = operations.between(
      0,
      Infinity,
      (op) => this.has(op) && (op === selected || this.suspects.has(op) || !isRejected(op)),
    );
    const first = Math.max(0, Math.min(all.length - maxShown, all.indexOf(selected) - maxShown / 2));
    this.shown = all.slice(first, first + maxShown);
    this.total = all.length;
  }

  has(op: number): boolean {
    return this.operations.key(op) === this.key;
  }

  isIllegal(op: number): boolean {
    return this.#illegal.has(this.#steps.get(op) ?? -1);
  }

  /** The state before and after the operation, as a sentence; empty if the key has no linearization. */
  stateText(op: number): string {
    if (this.linearization === undefined) return '';
    const step = this.#steps.get(op);
    if (step === undefined) return 'Not part of this linearization.';
    const [before, after] = this.linearization.states.slice(step, step + 2);
    if (this.isIllegal(op)) return `Cannot be linearized. State at its completion: ${after}`;
    return `State before: ${before}. State after: ${after}`;
  }
}
