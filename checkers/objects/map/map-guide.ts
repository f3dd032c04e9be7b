// Guides the search through a map. No call may replace a value that another one still needs, unless a third writes it again. So a
// call whose values no call needs can be placed as soon as it is allowed.

import type { Json } from '../../json.ts';
import {
  CRASHED_LEAVES_WANTED_STATE,
  type Guide,
  LEAVES_WANTED_STATE,
  NEEDS_THIS_STATE,
  NOT_NOW,
  OTHER_CHANGE,
  OTHER_CRASHED,
} from '../../linearizability/guided/guide.ts';
import { NEVER, positionsOf, type Subhistory } from '../../linearizability/subhistory.ts';
import { registerKey } from '../register/register-model.ts';
import { effectsOf, isPossible } from './map-calls.ts';
import { type Members, membersOf } from './map-members.ts';

interface Key {
  current: Value;
  readonly values: Map<string | number, Value>;
}

/** One value of one key, with the numbers of unplaced operations that need it and that write it. */
interface Value {
  readonly key: Key;
  readonly hash: number;
  readers: number;
  writers: number;
  /** The last invocation of a reader. */
  lastRead: number;
}

interface Row {
  readonly isPossible: boolean;
  readonly needs: readonly Value[];
  readonly leaves: readonly Value[];
}

export class MapGuide<State> implements Guide {
  readonly invoked: Int32Array;
  readonly completed: Int32Array;
  readonly #keys = new Map<string, Key>();
  readonly #rows: readonly Row[];
  readonly #placed: { readonly row: number; readonly replaced: readonly Value[] }[] = [];
  #valueCount = 0;
  #hash = 0;

  constructor(subhistory: Subhistory<State>, initial: Json) {
    const operations = subhistory.operations();
    ({ invoked: this.invoked, completed: this.completed } = positionsOf(operations));
    this.#rows = operations.map((operation) => {
      const { needs, leaves } = effectsOf(operation);
      return {
        isPossible: isPossible(operation, needs),
        needs: this.#valuesOf(needs),
        leaves: this.#valuesOf(leaves),
      };
    });
    for (const value of this.#valuesOf(membersOf(initial) ?? [])) value.key.current = value;
    for (const [row, { needs }] of this.#rows.entries()) {
      this.#count(row, 1);
      if (this.completed[row] !== NEVER) for (const value of needs) value.lastRead = this.invoked[row]!;
    }
  }

  observes(row: number): boolean {
    const { leaves } = this.#rows[row]!;
    return (
      leaves.every(({ readers, key }) => readers === 0 && key.current.readers === 0) && this.#isAllowed(row)
    );
  }

  mayChange(row: number): boolean {
    return this.#rows[row]!.leaves.length > 0;
  }

  preference(row: number, due: number): number {
    if (!this.#isAllowed(row)) return NOT_NOW;
    const { leaves } = this.#rows[row]!;
    const isWanted = row === due || leaves.some((value) => this.#rows[due]!.needs.includes(value));
    if (this.completed[row] === NEVER) {
      if (isWanted) return CRASHED_LEAVES_WANTED_STATE;
      return leaves.some(({ readers }) => readers > 0) ? OTHER_CRASHED : NOT_NOW;
    }
    // If all of its readers are open, it does not get in the way of anything later.
    if (leaves.every(({ lastRead }) => lastRead < this.completed[due]!)) return NEEDS_THIS_STATE;
    return isWanted ? LEAVES_WANTED_STATE : OTHER_CHANGE;
  }

  place(row: number): boolean {
    const { leaves } = this.#rows[row]!;
    this.#placed.push({ row, replaced: leaves.map(({ key }) => key.current) });
    this.#count(row, -1);
    this.#store(leaves);
    return true;
  }

  takeBack(): void {
    const { row, replaced } = this.#placed.pop()!;
    this.#count(row, 1);
    this.#store(replaced);
  }

  stateHash(): number {
    return this.#hash;
  }

  #isAllowed(row: number): boolean {
    const { needs, leaves } = this.#rows[row]!;
    if (!this.#rows[row]!.isPossible || !needs.every((value) => value.key.current === value)) return false;
    return leaves.every(({ key: { current } }) => {
      const ownReads = this.completed[row] !== NEVER && needs.includes(current) ? 1 : 0;
      return current.readers === ownReads || current.writers > 0;
    });
  }

  #count(row: number, change: number): void {
    const { needs, leaves } = this.#rows[row]!;
    if (this.completed[row] !== NEVER) for (const value of needs) value.readers += change;
    for (const value of leaves) value.writers += change;
  }

  #store(values: readonly Value[]): void {
    for (const value of values) {
      this.#hash ^= value.key.current.hash ^ value.hash;
      value.key.current = value;
    }
  }

  #valuesOf(members: Members): Value[] {
    return members.map(([name, value]) => this.#valueOf(this.#keyNamed(name), value));
  }

  #keyNamed(name: string): Key {
    return this.#keys.getOrInsertComputed(name, () => {
      const key = { values: new Map() } as Key;
      key.current = this.#valueOf(key, null);
      return key;
    });
  }

  #valueOf(key: Key, value: Json): Value {
    return key.values.getOrInsertComputed(registerKey(value), () => {
      const hash = Math.imul(++this.#valueCount, 0x9e3779b1);
      return { key, hash, readers: 0, writers: 0, lastRead: -1 };
    });
  }
}
