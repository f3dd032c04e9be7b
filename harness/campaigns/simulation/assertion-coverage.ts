// Sums the `sometimes` and `reachable` assertions of a store over the trials of a campaign.

import type { TrialLine } from '../fuzz/tally.ts';

export class AssertionCoverage {
  #trials = 0;
  /** By message: the number of trials that covered it. */
  readonly #covered = new Map<string, number>();

  add({ coverage = {} }: Pick<TrialLine, 'coverage'>): void {
    this.#trials++;
    for (const [message, isCovered] of Object.entries(coverage))
      this.#covered.set(message, (this.#covered.get(message) ?? 0) + Number(isCovered));
  }

  /** The rarest first. Empty if the store has no such assertions. */
  get lines(): readonly string[] {
    if (this.#covered.size === 0) return [];
    const rows = [...this.#covered].sort(([, a], [, b]) => a - b);
    return [
      `assertion coverage: ${rows.filter(([, count]) => count > 0).length} of ${rows.length}`,
      ...rows.map(
        ([message, count]) =>
          `  ${count === 0 ? 'never' : `${count} of ${this.#trials} trials`}: ${JSON.stringify(message)}`,
      ),
    ];
  }
}
