// Maps 64-bit revisions to numbers. The mapping keeps their order, and every gap that the history's writes could fill.

import type { Revision } from '../kv-calls.ts';

/** Revisions below this one stand for themselves. */
const firstLarge = 2 ** 52;

export class RevisionScale {
  readonly #numbers = new Map<string, number>();
  readonly #texts = new Map<string, string>();
  #isComplete = true;

  /** A large revision gets its number only in `complete`. */
  readonly numberOf = (revision: Revision): number => {
    if (typeof revision === 'number' && revision < firstLarge) return revision;
    if (Number(revision) < firstLarge) return Number(revision);
    const text = String(BigInt(revision));
    if (!this.#numbers.has(text)) this.#numbers.set(text, firstLarge);
    this.#isComplete &&= this.#texts.size > 0;
    return this.#numbers.get(text) as number;
  };

  /** Numbers the large revisions seen so far. Returns whether there were any, in which case earlier results of `numberOf` are void. */
  complete(maxGap: number): boolean {
    if (this.#isComplete) return false;
    let [last, number] = [BigInt(firstLarge), firstLarge];
    for (const revision of [...this.#numbers.keys()].map(BigInt).sort((a, b) => (a < b ? -1 : 1))) {
      number += Math.min(Number(revision - last), maxGap);
      last = revision;
      this.#numbers.set(String(revision), number);
      // Sentences also name the revision after a known one, where a watch starts.
      this.#texts.set(String(number + 1), String(revision + 1n));
      this.#texts.set(String(number), String(revision));
    }
    this.#isComplete = true;
    return true;
  }

  /** The revision as the store wrote it. */
  text(revision: number): string {
    return this.#texts.get(String(revision)) ?? String(revision);
  }
}
