// The extra fields that a custom model has not read so far. Calls that differ only in those, such as a request ID, count as equal,
// which makes the search much faster if many have an unknown outcome.

import type { Call, Operation, Result } from '../../history/operation.ts';

/** Thrown if the model has read a field that the search took for irrelevant. The search must start again. */
export class FieldWasRead extends Error {}

const ownMembers = new Set<keyof Call | keyof Result>([
  'f',
  'key',
  'value',
  'isNullAbsent',
  'mismatch',
  'untold',
]);

export class UnreadFields {
  readonly #names = new Set<string | symbol>();
  #wasRead = false;

  constructor(operations: readonly Operation[] = []) {
    for (const { call, result } of operations) {
      for (const name in call) this.#names.add(name);
      for (const name in result) this.#names.add(name);
    }
    for (const name of ownMembers) this.#names.delete(name);
  }

  has(name: string): boolean {
    return this.#names.has(name);
  }

  /** The same members, but reading one of the fields, or its absence, is noticed. */
  watch<Members extends object>(members: Members): Members {
    if (this.#names.size === 0) return members;
    return new Proxy(members, {
      get: (target, name) => Reflect.get(target, this.#read(name)),
      has: (target, name) => Reflect.has(target, this.#read(name)),
      getOwnPropertyDescriptor: (target, name) => Reflect.getOwnPropertyDescriptor(target, this.#read(name)),
      ownKeys: (target) => {
        for (const name of this.#names) this.#read(name);
        return Reflect.ownKeys(target);
      },
    });
  }

  /** Throws {@link FieldWasRead} if a field was read since the last call. */
  requireUnchanged(): void {
    if (!this.#wasRead) return;
    this.#wasRead = false;
    throw new FieldWasRead();
  }

  #read(name: string | symbol): string | symbol {
    if (this.#names.delete(name)) this.#wasRead = true;
    return name;
  }
}
