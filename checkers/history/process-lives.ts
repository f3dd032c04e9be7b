// Renumbers the processes of recordings in which a client continues after an operation with an unknown outcome, or while
// another of its operations is open. Such an operation may still take effect, so the next one needs another process number.

import { type Columns, INVOKE, NEMESIS } from './columns.ts';
import { maxProcess } from './operation.ts';
import type { Pairing } from './pairing.ts';
import { ABSENT } from './value-dictionary.ts';

/** The maximum number of a client's open operations that are compared with a late completion. The latest ones are kept. */
const MAX_OPEN = 16;
/** Named clients are numbered downward from here, below the nemesis's number. */
const FIRST_NAMED = NEMESIS - 1;

/** Numbers of {@link Columns}. */
type NumberedOp = Readonly<Record<'type' | 'process' | 'f' | 'key' | 'value', number>>;

/** Each life of a process, between two unknown outcomes, gets a number. The first life keeps the number of the file if it is free. */
export class ProcessRenumbering {
  /** By process in the file: the numbers of its lives that can continue, the latest last. */
  readonly #lives = new Map<number, readonly number[]>();
  readonly #given = new Set<number>();
  /** The internal numbers of clients with names, in the order in which they begin. */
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

  /** The process number in the history, whose next index is `index`, for an op. `columns` and `pairing` hold the ops so far. */
  numberOf(op: NumberedOp, index: number, columns: Columns, pairing: Pairing): number {
    const { process } = op;
    if (!this.isUsed) this.#next = pairing.highest + 1;
    this.isUsed = true;
    const lives = this.#livesOf(process);
    if (op.type === INVOKE) return this.#forInvocation(process, lives, index, pairing);
    const open = lives.filter((number) => pairing.open(number) !== undefined);
    const fitting = open.filter((number) => canComplete(op, pairing.open(number) ?? 0, columns));
    return this.#forCompletion(process, lives, fitting.length > 0 ? fitting : open);
  }

  #livesOf(process: number): readonly number[] {
    let lives = this.#lives.get(process);
    if (lives === undefined) {
      // Negative numbers stand for clients with names.
      lives = [process < 0 || this.#given.has(process) ? this.#give() : process];
      this.#next = Math.max(this.#next, process + 1);
      this.#lives.set(process, lives);
    }
    return lives;
  }

  #give(): number {
    const number = Math.min(this.#next++, maxProcess);
    this.#given.add(number);
    return number;
  }

  #forInvocation(process: number, lives: readonly number[], index: number, pairing: Pairing): number {
    const idle = lives.find((number) => pairing.isIdle(number));
    if (idle !== undefined) return idle;
    const open = lives.filter((number) => pairing.open(number) !== undefined).slice(-MAX_OPEN);
    const seen = open.length > 0 ? this.whileOpen : this.afterInfo;
    if (seen.count++ === 0) seen.first = index;
    const number = this.#give();
    this.#lives.set(process, [...open, number]);
    return number;
  }

  /**
   * The process of the open operation that this op can complete. If there are several, the latest is taken, and the outcome of
   * the others stays unknown.
   */
  #forCompletion(process: number, lives: readonly number[], possible: readonly number[]): number {
    const number = possible.at(-1);
    if (number === undefined) return lives.at(-1) ?? process;
    if (possible.length > 1) {
      this.#lives.set(
        process,
        lives.filter((life) => life === number || !possible.includes(life)),
      );
    }
    return number;
  }
}

function canComplete(op: NumberedOp, invocation: number, columns: Columns): boolean {
  const fits = (name: 'key' | 'value') => {
    const called = columns[name][invocation];
    return op[name] === ABSENT || called === ABSENT || op[name] === called;
  };
  return columns.f[invocation] === op.f && fits('key') && fits('value');
}
