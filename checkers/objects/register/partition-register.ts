// Splits a register history by key, working directly on the columns of the history. Even for a million operations, no
// object is created for any of them.

import { ABSENT, FAIL, INFO, INVOKE, NEMESIS, NO_PAIR, typeCode } from '../../history/columns.ts';
import type { History } from '../../history/history.ts';
import type { Operation } from '../../history/operation.ts';
import type { Json } from '../../json.ts';
import type { Partition } from '../../linearizability/partition.ts';
import {
  INITIAL,
  type Moves,
  NEVER,
  NONE,
  type RegisterColumns,
  type Subhistory,
} from '../../linearizability/subhistory.ts';
import type { Replay } from '../../linearizability/verify.ts';
import type { Model } from '../../model.ts';
import { ValueNumbers } from './value-numbers.ts';

const OK = typeCode.ok;
/** In place of a value number: no value, and a value that no operation leaves. */
const NOTHING = NO_PAIR;
const IMPOSSIBLE = NO_PAIR - 1;
/** In `leaves`: the operation is a failed cas, which is legal in every state but the one in `needs`. */
const FORBIDS = NO_PAIR - 2;

/** Undefined if the register does not support a call. */
export function partitionRegister<State>(
  history: History,
  model: Model<State>,
): Partition<State> | undefined {
  const { columns, dictionary, found, untold } = history.raw;
  const { type, process, partner, f, value } = columns;
  const [read, write, cas, remove] = ['read', 'write', 'cas', 'delete'].map((name) =>
    dictionary.intern(name),
  );
  const { pairs } = dictionary;
  const hasCas = model.refuses?.({ f: 'cas', value: [0, 0] }) === undefined;
  const groups = groupByKey(history, model.keyed);
  let operations = 0;
  let succeeded = false;
  for (let index = 0; index < type.length; index++) {
    if (type[index] !== INVOKE || process[index] === NEMESIS) continue;
    const end = partner[index] as number;
    const outcome = end === ABSENT ? INFO : (type[end] as number);
    if (outcome === FAIL && !found.has(end) && !untold.has(end)) continue;
    const argument = value[index] as number;
    let needs = NOTHING;
    let leaves = NOTHING;
    if (f[index] === read) {
      if (outcome === OK) needs = value[end] as number;
    } else if (f[index] === write && argument !== ABSENT) leaves = argument;
    else if (f[index] === remove && argument === ABSENT) leaves = ABSENT;
    else if (hasCas && f[index] === cas && argument >= 0 && pairs[2 * argument + 1] !== NO_PAIR) {
      needs = pairs[2 * argument] as number;
      leaves = pairs[2 * argument + 1] as number;
    } else return undefined;
    if (outcome === FAIL && untold.has(end)) leaves = FORBIDS;
    else if (outcome === FAIL) {
      const seen = found.get(end) as number;
      needs = seen === needs ? IMPOSSIBLE : seen;
      leaves = NOTHING;
    }
    groups.add(index, outcome === INFO ? NEVER : end, needs, leaves);
    operations++;
    if (outcome === OK) succeeded = true;
  }
  const subhistories = groups.all().map(({ key, operations }) => {
    return new RegisterSubhistory(history, model, dictionary.get(key) as string | undefined, operations);
  });
  return { subhistories: subhistories.filter(hasCompleted), operations, succeeded };
}

/** Columns of the operations on a key. */
interface KeyOperations {
  /** Indexes in the history; NEVER if there is no completion. */
  readonly invoked: Int32Array;
  readonly completed: Int32Array;
  /** Values by their numbers in the dictionary, until {@link numberValues} gives them numbers of this key. */
  readonly needs: Int32Array;
  readonly leaves: Int32Array;
}

/** Sorts operations by key. Accessing the columns of the history by key would take longer than checking. */
function groupByKey({ raw: { columns, dictionary } }: History, isKeyed: boolean) {
  const { type, process, key } = columns;
  /** By number of the key + 1: its group + 1. */
  const groupOf = new Int32Array(dictionary.pairs.length / 2 + 1);
  const nameAt = (index: number): number => (isKeyed ? (key[index] as number) + 1 : 0);
  const names: number[] = [];
  const sizes: number[] = [];
  for (let index = 0; index < type.length; index++) {
    if (type[index] !== INVOKE || process[index] === NEMESIS) continue;
    const name = nameAt(index);
    if (groupOf[name] === 0) {
      names.push(name - 1);
      sizes.push(0);
      groupOf[name] = names.length;
    }
    sizes[groupOf[name]! - 1]!++;
  }
  const starts = new Int32Array(sizes.length);
  for (let group = 1; group < starts.length; group++) starts[group] = starts[group - 1]! + sizes[group - 1]!;
  const ends = starts.slice();
  const length = sizes.reduce((sum, size) => sum + size, 0);
  const [invoked, completed] = [new Int32Array(length), new Int32Array(length)];
  const [needs, leaves] = [new Int32Array(length), new Int32Array(length)];
  return {
    add(invocation: number, completion: number, needed: number, left: number): void {
      const row = ends[groupOf[nameAt(invocation)]! - 1]!++;
      invoked[row] = invocation;
      completed[row] = completion;
      needs[row] = needed;
      leaves[row] = left;
    },
    all: () =>
      names.map((name, group) => {
        const own = (column: Int32Array): Int32Array => column.subarray(starts[group], ends[group]);
        const operations = {
          invoked: own(invoked),
          completed: own(completed),
          needs: own(needs),
          leaves: own(leaves),
        };
        return { key: name, operations };
      }),
  };
}

function hasCompleted({ rows }: { readonly rows: KeyOperations }): boolean {
  return rows.completed.some((end) => end !== NEVER);
}

/** A class, because with many small keys, creating closures for each key would take longer than checking it. */
class RegisterSubhistory<State> implements Subhistory<State> {
  readonly model: Model<State>;
  readonly key: string | undefined;
  readonly rows: KeyOperations;
  readonly #history: History;
  #columns: RegisterColumns | undefined;
  #operations: readonly Operation[] | undefined;

  constructor(history: History, model: Model<State>, key: string | undefined, rows: KeyOperations) {
    this.model = model;
    this.key = key;
    this.rows = rows;
    this.#history = history;
  }

  get size(): number {
    return this.rows.invoked.length;
  }

  operation(row: number): Operation {
    return this.#operations?.[row] ?? (this.#history.operation(this.rows.invoked[row]!) as Operation);
  }

  operations(): readonly Operation[] {
    this.#operations ??= Array.from({ length: this.size }, (_, row) => this.operation(row));
    return this.#operations;
  }

  moves(): Moves | undefined {
    const columns = this.registerColumns();
    return columns.forbids === undefined ? columns : undefined;
  }

  registerColumns(): RegisterColumns {
    this.#columns ??= numberValues(
      this.rows,
      this.#history.raw.dictionary.intern(this.model.init() as Json | undefined),
    );
    return this.#columns;
  }

  replay(): Replay {
    return replayOf(this.registerColumns());
  }
}

/** Changes the columns. The initial value gets the number INITIAL. */
function numberValues(rows: KeyOperations, initial: number): RegisterColumns {
  const { needs, leaves, invoked, completed } = rows;
  const forbids = leaves.includes(FORBIDS) ? new Int32Array(needs.length).fill(NONE) : undefined;
  const values = new ValueNumbers(2 * needs.length + 1);
  values.of(initial);
  for (let row = 0; row < needs.length; row++) {
    const needed = needs[row]!;
    const left = leaves[row]!;
    if (left === FORBIDS) {
      forbids![row] = values.of(needed);
      needs[row] = NONE;
      leaves[row] = NONE;
      continue;
    }
    needs[row] = needed === NOTHING ? NONE : values.of(needed);
    leaves[row] = left === NOTHING || left === needed ? NONE : values.of(left);
  }
  return { needs, leaves, invoked, completed, states: values.count, forbids };
}

function replayOf({ needs, leaves, invoked, completed, forbids }: RegisterColumns): Replay {
  let state = INITIAL;
  return {
    invokedAt: (row) => invoked[row] as number,
    completedAt: (row) => (completed[row] === NEVER ? Infinity : (completed[row] as number)),
    step(row) {
      if (forbids?.[row] === state) return false;
      if (needs[row] !== NONE && needs[row] !== state) return completed[row] === NEVER;
      if (leaves[row] !== NONE) state = leaves[row] as number;
      return true;
    },
  };
}
