// Steers a campaign away from tests that keep hitting a known finding. It knows a test only by its features, such as
// `nemesis=kill` or `workload=set`, so it does not depend on how tests are drawn. Pure.

import { Stream } from '../../core/random.ts';

interface Drawn {
  readonly seed: number;
  readonly features: readonly string[];
}

/** A replaced seed gets this added. It is prime, so that anything that rotates with the seed changes. */
const seedOffset = 1_000_000_007;
const maxReplacements = 16;
/** Even a feature that always hits a finding keeps this share of its trials, because it may expose other bugs too. */
const minKeptShare = 0.1;
const minHits = 2;
const minHitRate = 0.3;
const minHitsOfLostWorkload = 4;
const minLostHitRate = 0.8;

export class Steering {
  #trials = 0;
  readonly #trialsByFeature = new Map<string, number>();
  readonly #hits = new Map<string, { total: number; readonly byFeature: Map<string, number> }>();

  /** `signatures`: the outcomes of this trial that later trials should avoid. */
  observe(features: readonly string[], signatures: readonly string[]): void {
    this.#trials++;
    count(this.#trialsByFeature, features);
    for (const signature of signatures) {
      const hits = this.#hits.get(signature) ?? { total: 0, byFeature: new Map<string, number>() };
      this.#hits.set(signature, hits);
      hits.total++;
      count(hits.byFeature, features);
    }
  }

  /** This seed's test, or another seed's if this one would probably hit a known finding. */
  choose<Test extends Drawn>(seed: number, draw: (seed: number) => Test): Test {
    const original = draw(seed);
    if (this.#keeps(original)) return original;
    const workload = original.features.find((feature) => feature.startsWith('workload='));
    const staysWith = workload !== undefined && !this.#isLost(workload) ? workload : undefined;
    for (let round = 1; round <= maxReplacements; round++) {
      const next = seed + round * seedOffset;
      if (!Number.isSafeInteger(next)) break;
      const test = draw(next);
      if ((staysWith === undefined || test.features.includes(staysWith)) && this.#keeps(test)) return test;
    }
    return original;
  }

  /** Bugs cluster, so a campaign leaves a workload only if one crash ends nearly all of its trials. Other findings hide nothing. */
  #isLost(workload: string): boolean {
    const enough = Math.max(
      minHitsOfLostWorkload,
      minLostHitRate * (this.#trialsByFeature.get(workload) ?? 0),
    );
    return [...this.#hits].some(
      ([signature, { byFeature }]) =>
        signature.startsWith('crash: ') && (byFeature.get(workload) ?? 0) >= enough,
    );
  }

  #keeps({ seed, features }: Drawn): boolean {
    return Stream.of(seed).fork('steering').draw(0) >= this.#risk(features) * (1 - minKeptShare);
  }

  /** The highest hit rate among the features with which a finding is at least twice as likely as without. */
  #risk(features: readonly string[]): number {
    const trialsWith = (feature: string): number => this.#trialsByFeature.get(feature) ?? 0;
    const rates = [...this.#hits.values()].flatMap(({ total, byFeature }) =>
      features.map((feature) => {
        const hits = byFeature.get(feature) ?? 0;
        const trials = trialsWith(feature);
        const others = this.#trials - trials;
        if (hits < minHits || others === 0) return 0;
        // If the finding needs one call of a workload, trials without that call should go on.
        const hasNarrowerCause = [...byFeature].some(
          ([other, its]) => its >= hits && trialsWith(other) < trials,
        );
        const rate = hits / trials;
        return !hasNarrowerCause && rate >= minHitRate && rate >= (2 * (total - hits)) / others ? rate : 0;
      }),
    );
    return Math.max(0, ...rates);
  }
}

function count(counts: Map<string, number>, names: readonly string[]): void {
  for (const name of new Set(names)) counts.set(name, (counts.get(name) ?? 0) + 1);
}
