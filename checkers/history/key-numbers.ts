// Finds the keys that values stand for, by their numbers in the dictionary: 3 stands for the key "3".

import { ABSENT } from './columns.ts';
import { keyText } from './key-text.ts';
import type { Dictionary } from './value-dictionary.ts';

export class KeyNumbers {
  readonly #dictionary: Dictionary;
  readonly #known = new Map<number, number>();

  constructor(dictionary: Dictionary) {
    this.#dictionary = dictionary;
  }

  /** The number of the key's text; ABSENT if the value is absent or null. */
  of(value: number): number {
    let key = this.#known.get(value);
    if (key === undefined) {
      const json = this.#dictionary.get(value) ?? null;
      key = json === null ? ABSENT : this.#dictionary.intern(keyText(json));
      this.#known.set(value, key);
    }
    return key;
  }
}
