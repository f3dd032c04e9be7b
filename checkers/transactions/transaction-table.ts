// A history of transactions as columns: a row for each transaction and a row for each of its micro-operations.

import { canonicalJson, type Json } from '../json.ts';

/** The outcomes of transactions. */
export const OK = 0;
export const FAILED = 1;
export const UNKNOWN = 2;

/** The completion of a transaction with an unknown outcome. It may take effect at any time after its invocation. */
export const NEVER = 0x7fffffff;

/** The value of a register that was never written, and of reads whose result is not known. */
export const NIL = -1;

/** Integers below this are their own code. */
const directCodeLimit = 1 << 28;

/** Maps keys and values to integers. Equal values (as JSON) have equal codes. */
class ValueCodes {
  readonly #codes = new Map<number | string, number>();
  readonly #values: Json[] = [];

  of(value: Json): number {
    if (typeof value === 'number' && Number.isInteger(value) && value >= 0 && value < directCodeLimit)
      return value;
    const identity = typeof value === 'number' ? value : canonicalJson(value);
    const known = this.#codes.get(identity);
    if (known !== undefined) return known;
    const code = directCodeLimit + this.#values.length;
    this.#codes.set(identity, code);
    this.#values.push(value);
    return code;
  }

  valueOf(code: number): Json {
    if (code < 0) return null;
    return code < directCodeLimit ? code : (this.#values[code - directCodeLimit] as Json);
  }
}

/** Returns the column, or a copy at least twice as large if it has no room for `size` rows. */
export function withCapacity<Column extends Int32Array | Uint8Array | Float64Array>(
  column: Column,
  size: number,
): Column {
  if (size <= column.length) return column;
  const Larger = column.constructor as new (length: number) => Column;
  const larger = new Larger(Math.max(size, column.length * 2));
  larger.set(column);
  return larger;
}

export type RowPair = readonly [first: number, second: number];

export type DataType = 'lists' | 'registers';

/**
 * Rows are in the order of completion; transactions that never completed come last. The operations of transaction `t` are
 * `firstOp[t]` to `firstOp[t + 1] - 1`. The columns are longer than the number of rows.
 */
export class TransactionTable {
  readonly dataType: DataType;
  readonly codes: ValueCodes;
  /** For registers, the code of the value that all keys had before the history. */
  initial = NIL;
  size = 0;
  opCount = 0;
  /** The number of events in the history. */
  events = 0;
  /** Whether events are in real-time order. Otherwise they are only in session order. */
  hasRealTime = true;

  status = new Uint8Array(1024);
  process = new Int32Array(1024);
  /** Indexes of events in the history. The invocation identifies the transaction in reports. */
  invoked = new Int32Array(1024);
  completed = new Int32Array(1024);
  firstOp = new Int32Array(1025);

  isWrite = new Uint8Array(4096);
  /** By operation: the row of its key. */
  opKey = new Int32Array(4096);
  /**
   * For a write, the code of the value. For a register read, the code or NIL. For a list read, its length if
   * it is a prefix of the key's longest list, otherwise -2 minus its index in `divergentReads`.
   */
  opValue = new Int32Array(4096);

  /** By key: the longest list that was read, as codes. */
  readonly longest: number[][] = [];
  /** Lists that are not a prefix of the longest one. */
  readonly divergentReads: number[][] = [];

  readonly #keys: Json[] = [];
  readonly #keyRows = new Map<number, number>();

  constructor(dataType: DataType, codes = new ValueCodes()) {
    this.dataType = dataType;
    this.codes = codes;
  }

  get writeCount(): number {
    let writes = 0;
    for (let op = 0; op < this.opCount; op++) writes += this.isWrite[op]!;
    return writes;
  }

  get keyCount(): number {
    return this.#keys.length;
  }

  /** Returns a key's row. Rows are numbered consecutively from 0. */
  keyRow(key: Json): number {
    return this.keyRowOf(this.codes.of(key));
  }

  keyRowOf(code: number): number {
    const known = this.#keyRows.get(code);
    if (known !== undefined) return known;
    this.#keyRows.set(code, this.keyCount);
    return this.addKey(this.codes.valueOf(code));
  }

  /** Returns the row of a new key, which `keyRow` does not know. */
  addKey(name: Json): number {
    this.longest.push([]);
    return this.#keys.push(name) - 1;
  }

  keyName(row: number): Json {
    return this.#keys[row] as Json;
  }

  addOp(isWrite: 0 | 1, key: number, value: number): void {
    const op = this.opCount++;
    if (op === this.opKey.length) {
      this.isWrite = withCapacity(this.isWrite, op + 1);
      this.opKey = withCapacity(this.opKey, op + 1);
      this.opValue = withCapacity(this.opValue, op + 1);
    }
    this.isWrite[op] = isWrite;
    this.opKey[op] = key;
    this.opValue[op] = value;
  }

  /** Adds a read of the first `length` elements of `list`, which are codes. */
  addListRead(key: number, list: ArrayLike<number>, length: number): void {
    const longest = this.longest[key]!;
    const known = longest.length;
    const common = Math.min(length, known);
    for (let i = 0; i < common; i++) {
      if (longest[i] === list[i]) continue;
      this.divergentReads.push(Array.from({ length }, (_, at) => list[at]!));
      this.addOp(0, key, -1 - this.divergentReads.length);
      return;
    }
    for (let i = known; i < length; i++) longest.push(list[i]!);
    this.addOp(0, key, length);
  }

  /** Adds the transaction whose operations were added since the last call. */
  endTransaction(status: number, process: number, invoked: number, completed: number): void {
    const row = this.size++;
    if (row === this.status.length) this.reserve(row + 1);
    this.status[row] = status;
    this.process[row] = process;
    this.invoked[row] = invoked;
    this.completed[row] = completed;
    this.firstOp[row + 1] = this.opCount;
  }

  /** Makes room for this many transactions and operations, so that the columns grow only once. */
  reserve(transactions: number, operations = transactions * 3): void {
    this.status = withCapacity(this.status, transactions);
    this.process = withCapacity(this.process, transactions);
    this.invoked = withCapacity(this.invoked, transactions);
    this.completed = withCapacity(this.completed, transactions);
    this.firstOp = withCapacity(this.firstOp, this.status.length + 1);
    this.isWrite = withCapacity(this.isWrite, operations);
    this.opKey = withCapacity(this.opKey, operations);
    this.opValue = withCapacity(this.opValue, operations);
  }

  /** The elements that a read of a list returned, as codes. */
  listRead(op: number): readonly number[] {
    const value = this.opValue[op]!;
    if (value < -1) return this.divergentReads[-2 - value]!;
    return this.longest[this.opKey[op]!]!.slice(0, Math.max(0, value));
  }
}
