// The writes to registers that have begun so far in a pass over a history. Keys and values are dictionary numbers, and a write is
// the index of its invocation.

import { ABSENT, type Columns, FAIL, typeCode } from '../history/columns.ts';
import { Dictionary } from '../history/value-dictionary.ts';

/** Most reads return a recent write. Looking at those first is several times faster than indexing every write by its value. */
const maxRecent = 128;

/** The writes of one value to one key. */
interface Origins {
  /** Of the acknowledged writes, the one that ends last. */
  source?: number;
  failed?: number;
  /** Of the writes with an unknown outcome, the one that its client gave up last. */
  unknown?: number;
}

export class RegisterWrites {
  readonly #columns: Columns;
  /** By key plus 1: of the writes that were acknowledged so far, the one that began last. */
  readonly #newest: Int32Array;
  /** By key plus 1: the last write that will be acknowledged, and the last such write that is indexed. */
  readonly #recent: Int32Array;
  readonly #lastIndexed: Int32Array;
  /** By such a write: the one before it. */
  readonly #previous: Int32Array;
  readonly #value: Int32Array;
  /** Numbers the pairs of a key and a value. */
  readonly #pairs = new Dictionary();
  readonly #origins: Origins[] = [];

  constructor(columns: Columns) {
    const { key } = columns;
    let lastKey = ABSENT;
    for (let index = 0; index < key.length; index++) if (key[index]! > lastKey) lastKey = key[index]!;
    this.#columns = columns;
    this.#newest = new Int32Array(lastKey + 2).fill(-1);
    this.#recent = this.#newest.slice();
    this.#lastIndexed = this.#newest.slice();
    this.#previous = new Int32Array(key.length);
    this.#value = new Int32Array(key.length);
  }

  begin(write: number, value: number): void {
    const { type, partner } = this.#columns;
    const key = this.#columns.key[write]!;
    const outcome = partner[write] === ABSENT ? typeCode.info : type[partner[write]!];
    if (outcome === typeCode.ok) {
      this.#value[write] = value;
      this.#previous[write] = this.#recent[key + 1]!;
      this.#recent[key + 1] = write;
    } else if (outcome === FAIL) this.#indexed(key, value).failed = write;
    else {
      const origins = this.#indexed(key, value);
      if (this.#gaveUpAt(write) > this.#gaveUpAt(origins.unknown)) origins.unknown = write;
    }
  }

  #gaveUpAt(write: number | undefined): number {
    return write === undefined ? -1 : Math.max(write, this.#columns.partner[write]!);
  }

  acknowledge(write: number): void {
    const key = this.#columns.key[write]!;
    if (write > this.newest(key)) this.#newest[key + 1] = write;
  }

  /** -1 if there is none. */
  newest(key: number): number {
    return this.#newest[key + 1]!;
  }

  valueOf(write: number): number {
    return this.#value[write]!;
  }

  /** Whether a write of this value was acknowledged, or given up, after the position. */
  endsAfter(key: number, value: number, position: number): boolean {
    const { partner } = this.#columns;
    let write = this.#recent[key + 1]!;
    for (let tried = 0; write !== -1 && tried < maxRecent; tried++, write = this.#previous[write]!) {
      if (this.#value[write] === value && partner[write]! > position) return true;
    }
    if (this.#gaveUpAt(this.#indexed(key, value).unknown) > position) return true;
    const { source } = this.origins(key, value);
    return source !== undefined && partner[source]! > position;
  }

  origins(key: number, value: number): Readonly<Origins> {
    const { partner } = this.#columns;
    const last = this.#recent[key + 1]!;
    for (let write = last; write > this.#lastIndexed[key + 1]!; write = this.#previous[write]!) {
      const origins = this.#indexed(key, this.#value[write]!);
      if (origins.source === undefined || partner[write]! > partner[origins.source]!) origins.source = write;
    }
    this.#lastIndexed[key + 1] = last;
    return this.#indexed(key, value);
  }

  #indexed(key: number, value: number): Origins {
    return (this.#origins[this.#pairs.internPair(key, value)] ??= {});
  }
}
