// Stores the tokens of probes by nonce, and notifies waiting requests. Tokens may arrive before they are waited for.

import type { Arrival } from '../../harness/network/helper/protocol.ts';

/** Number of nonces; the oldest are removed first. */
const maxKept = 5_000;

export class Arrivals {
  readonly #byNonce = new Map<string, Arrival[]>();
  readonly #waiting = new Set<() => void>();

  add(nonce: string, arrival: Arrival): void {
    const known = this.#byNonce.get(nonce);
    if (known !== undefined) known.push(arrival);
    else {
      this.#byNonce.set(nonce, [arrival]);
      const [oldest] = this.#byNonce.keys();
      if (oldest !== undefined && this.#byNonce.size > maxKept) this.#byNonce.delete(oldest);
    }
    for (const check of this.#waiting) check();
  }

  of(nonce: string): readonly Arrival[] {
    return this.#byNonce.get(nonce) ?? [];
  }

  forget(nonce: string): void {
    this.#byNonce.delete(nonce);
  }

  /** Resolves when the expected number of tokens has arrived for each nonce, or when `timeLimit` does. */
  async when(
    expected: readonly { readonly nonce: string; readonly count: number }[],
    timeLimit: Promise<unknown>,
  ): Promise<void> {
    const isComplete = () =>
      expected.length > 0 && expected.every(({ nonce, count }) => this.of(nonce).length >= count);
    if (isComplete()) return;
    let check = () => {};
    const complete = new Promise<void>((resolve) => {
      check = () => {
        if (isComplete()) resolve();
      };
      this.#waiting.add(check);
    });
    await Promise.race([complete, timeLimit]).finally(() => this.#waiting.delete(check));
  }
}
