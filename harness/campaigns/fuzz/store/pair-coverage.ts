// Tracks which pairs of features a sequence of tests has combined, for greedy pairwise testing (Cohen et al., "The AETG System",
// IEEE TSE 1997). Pure.

export interface Feature {
  readonly name: string;
  /** Pairs of heavier features are covered first, and repeated more often. */
  readonly weight: number;
}

/** A repeated pair is worth so little that it only decides between tests with equally good new pairs. */
const repeatValue = 0.03;

export class PairCoverage {
  /** How many tests had each pair, in both orders. A feature also forms a pair with itself. */
  readonly #counts = new Map<string, Map<string, number>>();

  /** What a test with the features `others` gains from one more. */
  gainOfAdding(feature: Feature, others: readonly Feature[]): number {
    const counts = this.#counts.get(feature.name);
    return [feature, ...others].reduce((sum, { name, weight }) => {
      const count = counts?.get(name) ?? 0;
      return sum + feature.weight * weight * (count === 0 ? 1 : repeatValue / count);
    }, 0);
  }

  gainOf(features: readonly Feature[]): number {
    return features.reduce((sum, feature, i) => sum + this.gainOfAdding(feature, features.slice(0, i)), 0);
  }

  cover(features: readonly Feature[]): void {
    for (const feature of features) {
      const counts = this.#counts.get(feature.name) ?? new Map<string, number>();
      this.#counts.set(feature.name, counts);
      for (const { name } of features) counts.set(name, (counts.get(name) ?? 0) + 1);
    }
  }
}
