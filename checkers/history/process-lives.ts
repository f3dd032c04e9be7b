// Renumbers the processes of recordings in which a client continues after an operation with an unknown outcome, or while
// another of its operations is open. Such an operation may still take effect, so the next one needs another process number.

import { ABSENT, type Columns, INVOKE, NEMESIS } from './columns.ts';
import { maxProcess } from './operation.ts';
import type { Pairing } from './pairing.ts';

/** The maximum number of a client's open operations that are compared with a late completion. The latest ones are kept. */
const MAX_OPEN = 16;
/** Named clients are numbered downward from here, below the nemesis's number. */
const FIRST_NAMED = NEMESIS - 1;

/** An op's fields as they are stored in {@link Columns}. */
type NumberedOp = Readonly<Record<'type' | 'process' | 'f' | 'key' | 'value', number>>;

/**
 * Gives a number to each incarnation of a process: its ops between two unknown outcomes. The first
 * incarnation keeps its number from the file if that is free.
 */
export class ProcessRenumbering {
  /** By process in the file: the numbers of its incarnations that can continue, the latest last. */
  readonly #incarnations = new Map<number, readonly number[]>();
  readonly #allocated = new Set<number>();
  /** The internal numbers of named clients, in order of first appearance. */
  readonly names = new Map<string, number>();
  #next = 0;
  /** Set when the first process needs a second number. Until then, all processes keep theirs. */
  isUsed = false;
  /** The invocations at which a process continued after an unknown outcome: their number, and the first one's index. */
  readonly afterInfo = { count: 0, first: 0 };
  /** The invocations at which another operation of the process was open. */
  readonly whileOpen = { count: 0, first: 0 };

  /** The number of a client that has a name in the file. */
  named(name: string): number {
    const known = this.names.get(name) ?? FIRST_NAMED - this.names.size;
    this.names.set(name, known);
    return known;
  }

  /** The name or number of the process in the file. */
  textOf(process: number | 'nemesis'): string {
    for (const [name, number] of this.names) if (number === process) return name;
    return String(process);
  }

  /**
   * The process number that `op` gets in the history at `index`. `columns` and `pairing` hold the earlier
   * ops.
   */
  numberOf(op: NumberedOp, index: number, columns: Columns, pairing: Pairing): number {
    const { process } = op;
    if (!this.isUsed) this.#next = pairing.highest + 1;
    this.isUsed = true;
    const incarnations = this.#incarnationsOf(process);
    if (op.type === INVOKE) return this.#forInvocation(process, incarnations, index, pairing);
    const open = incarnations.filter((number) => pairing.open(number) !== undefined);
    const matching = open.filter((number) => canComplete(op, pairing.open(number) ?? 0, columns));
    return this.#forCompletion(process, incarnations, matching.length > 0 ? matching : open);
  }

  #incarnationsOf(process: number): readonly number[] {
    let incarnations = this.#incarnations.get(process);
    if (incarnations === undefined) {
      // Negative numbers stand for clients with names.
      incarnations = [process < 0 || this.#allocated.has(process) ? this.#allocateNumber() : process];
      this.#next = Math.max(this.#next, process + 1);
      this.#incarnations.set(process, incarnations);
    }
    return incarnations;
  }

  #allocateNumber(): number {
    const number = Math.min(this.#next++, maxProcess);
    this.#allocated.add(number);
    return number;
  }

  #forInvocation(process: number, incarnations: readonly number[], index: number, pairing: Pairing): number {
    const idle = incarnations.find((number) => pairing.isIdle(number));
    if (idle !== undefined) return idle;
    const open = incarnations.filter((number) => pairing.open(number) !== undefined).slice(-MAX_OPEN);
    const seen = open.length > 0 ? this.whileOpen : this.afterInfo;
    if (seen.count++ === 0) seen.first = index;
    const number = this.#allocateNumber();
    this.#incarnations.set(process, [...open, number]);
    return number;
  }

  /**
   * The process of the open operation that this op can complete. If there are several, the latest is taken, and the outcome of
   * the others stays unknown.
   */
  #forCompletion(process: number, incarnations: readonly number[], possible: readonly number[]): number {
    const number = possible.at(-1);
    if (number === undefined) return incarnations.at(-1) ?? process;
    if (possible.length > 1) {
      this.#incarnations.set(
        process,
        incarnations.filter((incarnation) => incarnation === number || !possible.includes(incarnation)),
      );
    }
    return number;
  }
}

function canComplete(op: NumberedOp, invocation: number, columns: Columns): boolean {
  const matches = (name: 'key' | 'value') => {
    const invoked = columns[name][invocation];
    return op[name] === ABSENT || invoked === ABSENT || op[name] === invoked;
  };
  return columns.f[invocation] === op.f && matches('key') && matches('value');
}
