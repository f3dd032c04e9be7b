// Appends ops to the columns of a history and checks its rules: one open operation per process, an invocation before each
// completion, times that never decrease, and values that are JSON.

import { errorMessage } from '../error-message.ts';
import { canonicalJson, type Json } from '../json.ts';
import { ABSENT, type Columns, copyOf, emptyColumns, firstOf, INVOKE, NEMESIS, typeCode } from './columns.ts';
import { isOpField, maxProcess, type Op } from './operation.ts';
import { type BrokenRule, Pairing } from './pairing.ts';
import type { ProcessRenumbering } from './process-lives.ts';
import { Dictionary } from './value-dictionary.ts';

/** An op that breaks the rules of a history, with its index. */
export class HistoryError extends Error {
  override name = 'HistoryError';
  readonly index: number;
  constructor(index: number, message: string) {
    super(message);
    this.index = index;
  }
}

export type NewOp = Omit<Op, 'index'>;

type Ext = { readonly [field: string]: Json };

/** Fields that few ops have, by op index. `error` and `found` hold dictionary numbers. */
export interface RareFields {
  readonly error: ReadonlyMap<number, number>;
  readonly found: ReadonlyMap<number, number>;
  readonly ext: ReadonlyMap<number, Ext>;
  /** Completions of failed calls that count as observations although they did not report the value found. */
  readonly untold?: ReadonlySet<number>;
  /** The recording has no timestamps; the times in the columns only give reports a scale. */
  readonly hasMadeUpTimes?: true;
  /** Calls and results include `ext`. */
  readonly showsFields?: true;
}

/** Stands for an absent `found`. ABSENT as a value of `found` means that the call saw an absent key. */
export const UNSEEN = 0x7fffffff;

/** A history without any invocation probably has whole operations, whose times were not recognized. */
export function missingInvocationAdvice(hasInvocations: boolean): string {
  const rule = 'every completion needs an invocation before it';
  return hasInvocations
    ? rule
    : `${rule}; if a record is a whole operation, name its time fields start and end`;
}

/** In ops. The online checker builds thousands of short histories. */
const INITIAL_CAPACITY = 64;

/** An op that breaks a rule throws a HistoryError and changes nothing. */
export class ColumnsBuilder {
  /** The dictionary of the numbers that {@link appendNumbers} takes. */
  readonly dictionary = new Dictionary();
  readonly #pairing = new Pairing();
  readonly #renumbering: ProcessRenumbering | undefined;
  #rejectedProcess = 0;
  #columns = emptyColumns(INITIAL_CAPACITY);
  /** A built history uses the columns, so the next append copies them first. */
  #isBuilt = false;
  #length = 0;
  readonly #error = new Map<number, number>();
  readonly #found = new Map<number, number>();
  readonly #ext = new Map<number, Ext>();

  /**
   * `renumbering` is for recordings from other tools, whose processes may continue after an unknown outcome.
   */
  constructor(renumbering?: ProcessRenumbering) {
    this.#renumbering = renumbering;
  }

  get length(): number {
    return this.#length;
  }

  /** Returns the op's index. */
  append(op: NewOp): number {
    const index = this.#length;
    this.#checkNumbers(index, op);
    const value = this.#intern(index, 'value', op.value);
    const error = this.#intern(index, 'error', op.error as Json | undefined);
    const found = op.found === undefined ? UNSEEN : this.#intern(index, 'found', op.found.value);
    const ext = op.ext === undefined ? undefined : copyOfExt(index, op.ext);
    const brokenRule = this.appendNumbers(
      typeCode[op.type],
      op.process === 'nemesis' ? NEMESIS : op.process,
      op.time,
      this.dictionary.intern(op.f),
      this.dictionary.intern(op.key),
      this.dictionary.intern(op.node),
      value,
      error,
      found,
    );
    if (brokenRule !== undefined) throw new HistoryError(index, this.#brokenRuleText(brokenRule, op));
    if (ext !== undefined) this.#ext.set(index, ext);
    return index;
  }

  /**
   * Like {@link append}, for a reader that already has {@link dictionary} numbers. If the op breaks a rule,
   * returns that rule and changes nothing; call {@link append} to get the error.
   */
  appendNumbers(
    type: number,
    recordedProcess: number,
    time: number,
    f: number,
    recordedKey: number,
    node: number,
    value: number,
    error: number,
    found: number,
  ): BrokenRule | undefined {
    if (time < this.lastTime) return 'time goes back';
    const index = this.#length;
    const renumbering = this.#renumbering;
    let key = recordedKey;
    let process = recordedProcess;
    const isRenumbered =
      renumbering !== undefined && (process < NEMESIS || (renumbering.isUsed && process !== NEMESIS));
    if (isRenumbered)
      process = renumbering.numberOf({ type, process, f, key, value }, index, this.#columns, this.#pairing);
    let partner = this.#pairing.add(index, type, process, f, key, this.#columns);
    if (typeof partner === 'string' && renumbering !== undefined) {
      if (partner === 'other call' && key === ABSENT) {
        // A completion without a key inherits its invocation's key.
        key = this.#columns.key[this.#pairing.open(process) ?? 0] ?? ABSENT;
      } else if (!isRenumbered && type === INVOKE) {
        process = renumbering.numberOf({ type, process, f, key, value }, index, this.#columns, this.#pairing);
      }
      partner = this.#pairing.add(index, type, process, f, key, this.#columns);
    }
    if (typeof partner === 'string') {
      this.#rejectedProcess = process;
      return partner;
    }
    if (index === this.#columns.type.length || this.#isBuilt)
      this.reserve(Math.max(index * 4, INITIAL_CAPACITY));
    const columns = this.#columns;
    columns.type[index] = type;
    columns.process[index] = process;
    columns.time[index] = time;
    columns.f[index] = f;
    columns.key[index] = key;
    columns.node[index] = node;
    columns.value[index] = value;
    columns.partner[index] = partner;
    if (partner !== ABSENT) {
      columns.partner[partner] = index;
      // An operation belongs to the node that answered it.
      if (node !== ABSENT) columns.node[partner] = node;
    }
    if (error !== ABSENT) this.#error.set(index, error);
    if (found !== UNSEEN) this.#found.set(index, found);
    this.#length = index + 1;
    return undefined;
  }

  /** Sets the extra fields of the last op, after {@link appendNumbers}. */
  setLastExt(ext: Ext): void {
    this.#ext.set(this.#length - 1, ext);
  }

  #brokenRuleText(brokenRule: BrokenRule, { process: number, f, key, time }: NewOp): string {
    const open = this.#pairing.open(this.#rejectedProcess) ?? 0;
    const process = this.#renumbering?.textOf(number) ?? number;
    switch (brokenRule) {
      case 'time goes back':
        return `time decreases from ${this.lastTime} to ${time}; it must never decrease`;
      case 'open':
        return `process ${process} invokes ${f} while its operation ${open} is in flight; a process runs one operation at a time`;
      case 'retired':
        return `process ${process} is reused after an info; use a new process ID`;
      case 'without invocation':
        return `process ${process} completes ${f} without invoking it; ${missingInvocationAdvice(this.#pairing.highest >= 0)}`;
      case 'other call': {
        const [openF, openKey] = [this.#columns.f[open], this.#columns.key[open]].map((number) =>
          this.dictionary.get(number ?? ABSENT),
        ) as [string, string | undefined];
        return otherCallText(process, { f, key }, open, { f: openF, key: openKey });
      }
    }
  }

  /** The key of an op that was appended. */
  keyAt(index: number): string | undefined {
    return this.dictionary.get(this.#columns.key[index] ?? ABSENT) as string | undefined;
  }

  get lastTime(): number {
    return this.#length === 0 ? 0 : (this.#columns.time[this.#length - 1] ?? 0);
  }

  #checkNumbers(index: number, { time, process }: NewOp): void {
    if (!Number.isSafeInteger(time) || time < 0) {
      throw new HistoryError(
        index,
        `time is ${time}; expected an integer number of nanoseconds from 0 to 2^53 - 1`,
      );
    }
    const isNamed = this.#renumbering !== undefined && process !== 'nemesis' && process < NEMESIS;
    if (
      process !== 'nemesis' &&
      !(Number.isInteger(process) && process <= maxProcess && (process >= 0 || isNamed))
    ) {
      throw new HistoryError(index, `process is ${process}; expected a non-negative integer or "nemesis"`);
    }
  }

  #intern(index: number, field: string, value: Json | undefined): number {
    try {
      return this.dictionary.intern(value);
    } catch (error) {
      throw notJson(index, field, error);
    }
  }

  /** Makes room for this many ops. Each growth copies the columns, and memory that is never written costs nothing. */
  reserve(ops: number): void {
    this.#columns = copyOf(this.#columns, this.#length, Math.max(this.#length, ops));
    this.#isBuilt = false;
  }

  /** The columns so far, which later appends do not change, and the fields that few ops have. */
  protected built(): readonly [Columns, RareFields] {
    const length = this.#length;
    this.#isBuilt = length >= INITIAL_CAPACITY;
    const columns = this.#isBuilt ? firstOf(this.#columns, length) : copyOf(this.#columns, length, length);
    return [columns, { error: new Map(this.#error), found: new Map(this.#found), ext: new Map(this.#ext) }];
  }
}

interface NamedCall {
  readonly f: string;
  readonly key?: string | undefined;
}

/** Why a completion does not fit the open operation of its process. */
export function otherCallText(
  process: number | string,
  completed: NamedCall,
  open: number,
  opened: NamedCall,
): string {
  const text = ({ f, key }: NamedCall): string => (key === undefined ? f : `${f} of ${key}`);
  return `process ${process} completes ${text(completed)}, but its pending operation ${open} is ${text(opened)}; an invocation and its completion must have the same f and key`;
}

/** Throws for fields that a file could not hold. Keeps the order of fields. */
function copyOfExt(index: number, ext: Ext): Ext {
  const reserved = Object.keys(ext).find(isOpField);
  if (reserved !== undefined) {
    throw new HistoryError(index, `ext has the field "${reserved}"; the names of op fields are reserved`);
  }
  try {
    canonicalJson(ext);
  } catch (error) {
    throw notJson(index, 'ext', error);
  }
  return { ...ext };
}

/** A RangeError means too little memory, not a value that is invalid as JSON. */
function notJson(index: number, field: string, error: unknown): Error {
  if (error instanceof RangeError) return error;
  return new HistoryError(index, `${field} is ${errorMessage(error)}; expected JSON`);
}
