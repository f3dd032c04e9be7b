// A history in columns: typed arrays for the fields that every op has, with a dictionary of values. A million operations take
// about 100 MB. The index gives the order. Objects for ops are created only when they are read.

import type { Json } from '../json.ts';
import { addedField } from './added-calls.ts';
import { ABSENT, type Columns, FAIL, INVOKE, NEMESIS, types } from './columns.ts';
import { ColumnsBuilder, type NewOp, type RareFields } from './columns-builder.ts';
import {
  type Call,
  httpStatusField,
  type Op,
  type OpError,
  type Operation,
  type OpType,
  type Process,
  type Result,
} from './operation.ts';
import { ProcessRenumbering } from './process-lives.ts';
import type { Dictionary } from './value-dictionary.ts';

export { HistoryError, type NewOp } from './columns-builder.ts';

type Found = { readonly value?: Json };

const NONE: ReadonlySet<number> = new Set();

export class HistoryBuilder extends ColumnsBuilder {
  /** The history so far. Later appends do not change it. */
  build(): History {
    return new History(this.dictionary, ...this.built());
  }
}

/** Recorded ops, read-only. Made by {@link HistoryBuilder} or {@link History.of}. */
export class History implements Iterable<Op> {
  readonly #dictionary: Dictionary;
  readonly #columns: Columns;
  readonly #rare: RareFields;

  constructor(dictionary: Dictionary, columns: Columns, rare: RareFields) {
    this.#dictionary = dictionary;
    this.#columns = columns;
    this.#rare = rare;
  }

  /** Throws a HistoryError if the ops break the rules. */
  static of(ops: Iterable<NewOp>): History {
    const builder = new HistoryBuilder();
    for (const op of ops) builder.append(op);
    return builder.build();
  }

  get length(): number {
    return this.#columns.type.length;
  }

  /**
   * The columns and the dictionary, read-only, for loops over a million ops. `errors`: the increasing indexes of ops with an
   * error; `found`: dictionary numbers by index.
   */
  get raw(): {
    columns: Columns;
    dictionary: Dictionary;
    errors: Iterable<number>;
    found: ReadonlyMap<number, number>;
    untold: ReadonlySet<number>;
    ext: RareFields['ext'];
  } {
    const { error, found, ext, untold = NONE } = this.#rare;
    return { columns: this.#columns, dictionary: this.#dictionary, errors: error.keys(), found, untold, ext };
  }

  /**
   * A copy in which failed calls without a `found` value also count as operations if the model can use them.
   * Returns this history if there are none.
   */
  readingFailures(model: { readsFailure?(call: Call, error: OpError | undefined): boolean }): History {
    if (model.readsFailure === undefined) return this;
    const untold = new Set<number>();
    const { type, partner } = this.#columns;
    for (let index = 0; index < type.length; index++) {
      if (type[index] !== FAIL || this.isNemesis(index) || this.#rare.found.has(index)) continue;
      if (model.readsFailure(this.#call(partner[index] ?? ABSENT), this.error(index))) untold.add(index);
    }
    return untold.size === 0 ? this : new History(this.#dictionary, this.#columns, { ...this.#rare, untold });
  }

  /** A copy in which calls and results also have the extra fields of their events. */
  withFields(): History {
    return new History(this.#dictionary, this.#columns, { ...this.#rare, showsFields: true });
  }

  /** A copy with some columns replaced. The new columns must have the same length. */
  withColumns(changed: Partial<Columns>): History {
    return new History(this.#dictionary, { ...this.#columns, ...changed }, this.#rare);
  }

  /** A copy with events one millisecond apart if no event has a time; otherwise this history. */
  withTimes(): History {
    const { time } = this.#columns;
    if (time.length < 2 || time.some((nanos) => nanos !== 0)) return this;
    const columns = { ...this.#columns, time: time.map((_, index) => index * 1e6) };
    return new History(this.#dictionary, columns, { ...this.#rare, hasMadeUpTimes: true });
  }

  /** False if the times come from {@link withTimes}. */
  get hasTimes(): boolean {
    return this.#rare.hasMadeUpTimes !== true;
  }

  /** A copy in which all client operations have the function `name`. */
  withCalls(name: string): History {
    const number = this.#dictionary.intern(name);
    return this.withColumns({
      f: this.#columns.f.map((known, index) => (this.isNemesis(index) ? known : number)),
    });
  }

  /** A copy in which the ops at these indices have no value. */
  withoutValues(indices: readonly number[]): History {
    if (indices.length === 0) return this;
    const value = this.#columns.value.slice();
    for (const index of indices) value[index] = ABSENT;
    return this.withColumns({ value });
  }

  /**
   * A copy in which these failed calls found their keys absent.
   * @internal
   */
  findingNothing(completions: Int32Array): History {
    if (completions.length === 0) return this;
    const found = new Map(this.#rare.found);
    for (const index of completions) found.set(index, ABSENT);
    return new History(this.#dictionary, { ...this.#columns }, { ...this.#rare, found });
  }

  /** A copy in which these completions have another type and value, and no error. */
  withOutcomes(completions: readonly number[], outcome: 'ok' | 'info', result?: Json): History {
    if (completions.length === 0) return this;
    const [type, value] = [this.#columns.type.slice(), this.#columns.value.slice()];
    const error = new Map(this.#rare.error);
    for (const index of completions) {
      type[index] = types.indexOf(outcome);
      value[index] = this.#dictionary.intern(result);
      error.delete(index);
    }
    return new History(this.#dictionary, { ...this.#columns, type, value }, { ...this.#rare, error });
  }

  /** A copy with functions renamed according to `names`. */
  withFunctions(names: Readonly<Record<string, string>>): History {
    const numbers = new Map(
      Object.entries(names).map(
        (pair) => pair.map((name) => this.#dictionary.intern(name)) as [number, number],
      ),
    );
    const f = this.#columns.f.map((number, index) =>
      this.isNemesis(index) ? number : (numbers.get(number) ?? number),
    );
    return this.withColumns({ f });
  }

  /** The client ops that satisfy `test`. */
  opsWhere(test: (op: Op) => boolean): Op[] {
    const found: Op[] = [];
    for (const op of this) if (op.process !== 'nemesis' && test(op)) found.push(op);
    return found;
  }

  /** A copy in which each client op is replaced by the result of `change`. */
  changed(change: (op: Op) => Op): History {
    // After `withOutcomes`, a process may continue after an unknown outcome. It is renumbered only to pair its ops.
    const builder = new HistoryBuilder(new ProcessRenumbering());
    const process = new Int32Array(this.length);
    for (const op of this) {
      const changed = op.process === 'nemesis' ? op : change(op);
      process[builder.append(changed)] = changed.process === 'nemesis' ? NEMESIS : changed.process;
    }
    return builder.build().withColumns({ process });
  }

  type(index: number): OpType {
    return types[this.#columns.type[index] ?? INVOKE] ?? 'invoke';
  }

  process(index: number): Process {
    const process = this.#columns.process[index] ?? NEMESIS;
    return process === NEMESIS ? 'nemesis' : process;
  }

  isNemesis(index: number): boolean {
    return this.#columns.process[index] === NEMESIS;
  }

  /** Nanoseconds since the start. */
  time(index: number): number {
    return this.#columns.time[index] ?? 0;
  }

  f(index: number): string {
    return this.#text(this.#columns.f, index) ?? '';
  }

  key(index: number): string | undefined {
    return this.#text(this.#columns.key, index);
  }

  node(index: number): string | undefined {
    return this.#text(this.#columns.node, index);
  }

  #text(column: Int32Array, index: number): string | undefined {
    return this.#dictionary.get(column[index] ?? ABSENT) as string | undefined;
  }

  value(index: number): Json | undefined {
    return this.#dictionary.get(this.#columns.value[index] ?? ABSENT);
  }

  error(index: number): OpError | undefined {
    return this.#dictionary.get(this.#rare.error.get(index) ?? ABSENT) as OpError | undefined;
  }

  /** The value that a failed call found; `{}` if the key was absent. */
  found(index: number): Found | undefined {
    const id = this.#rare.found.get(index);
    if (id === undefined) return undefined;
    const value = this.#dictionary.get(id);
    return value === undefined ? {} : { value };
  }

  /** The index of an invocation's completion, or of a completion's invocation; -1 if there is none. */
  partner(index: number): number {
    return this.#columns.partner[index] ?? ABSENT;
  }

  op(index: number): Op {
    const key = this.key(index);
    const value = this.value(index);
    const node = this.node(index);
    const error = this.error(index);
    const found = this.found(index);
    const ext = this.#rare.ext.get(index);
    return {
      index,
      time: this.time(index),
      type: this.type(index),
      process: this.process(index),
      f: this.f(index),
      ...(key === undefined ? undefined : { key }),
      ...(value === undefined ? undefined : { value }),
      ...(node === undefined ? undefined : { node }),
      ...(error === undefined ? undefined : { error }),
      ...(found === undefined ? undefined : { found }),
      ...(ext === undefined ? undefined : { ext }),
    };
  }

  *[Symbol.iterator](): IterableIterator<Op> {
    for (let index = 0; index < this.length; index++) yield this.op(index);
  }

  /** The client operations in invocation order, without definite failures, which have no effect. */
  operations(): Operation[] {
    const result: Operation[] = [];
    for (let index = 0; index < this.length; index++) {
      if (this.#columns.type[index] !== INVOKE || this.isNemesis(index)) continue;
      const operation = this.operation(index);
      if (operation !== undefined) result.push(operation);
    }
    return result;
  }

  /** The client's operation invoked at `index`; undefined for a definite failure that saw nothing. */
  operation(index: number): Operation | undefined {
    const completion = this.partner(index);
    const type = completion === ABSENT ? 'info' : this.type(completion);
    const result = this.#result(type, completion);
    if (type === 'fail' && result === undefined) return undefined;
    const operation: Writable<Operation> = {
      id: index,
      process: this.#columns.process[index] ?? 0,
      call: this.#call(index),
      invokedAt: index,
      completedAt: result === undefined ? Infinity : completion,
    };
    const node = this.node(index);
    if (node !== undefined) operation.node = node;
    if (result !== undefined) operation.result = result;
    if (this.#rare.showsFields === true && this.#rare.ext.size > 0) {
      const { [addedField]: _added, ...ofCall } = this.#rare.ext.get(index) ?? {};
      operation.call = { ...ofCall, ...operation.call };
      const {
        mismatch: _mismatch,
        untold: _untold,
        [httpStatusField]: _status,
        ...fields
      } = this.#rare.ext.get(completion) ?? {};
      if (result !== undefined) operation.result = { ...fields, ...result };
    }
    return operation;
  }

  #call(index: number): Call {
    const call: Writable<Call> = { f: this.f(index) };
    const key = this.key(index);
    const value = this.value(index);
    if (key !== undefined) call.key = key;
    if (value !== undefined) call.value = value;
    const id = this.#columns.value[index] ?? ABSENT;
    if (this.#dictionary.member(id, 0) === ABSENT || this.#dictionary.member(id, 1) === ABSENT)
      call.isNullAbsent = true;
    return call;
  }

  #result(type: OpType, completion: number): Result | undefined {
    if (type === 'ok') {
      const value = this.value(completion);
      return value === undefined ? {} : { value };
    }
    if (type !== 'fail') return undefined;
    const found = this.found(completion);
    if (found !== undefined) return { ...found, mismatch: true };
    return this.#rare.untold?.has(completion) === true ? { mismatch: true, untold: true } : undefined;
  }
}

type Writable<T> = { -readonly [Member in keyof T]: T[Member] };
