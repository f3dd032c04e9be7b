// Combinators that run several generators concurrently on the same threads.

import type { Stream } from '../core/random.ts';
import { exhausted, type Next, type OpGenerator, rewrap } from './generator.ts';
import { type Parallel, soonest, updateAll } from './soonest.ts';

/** A generator with a relative weight, which defaults to 1. */
export type Choice = OpGenerator | { readonly weight: number; readonly plan: OpGenerator };

/**
 * Picks a generator at random for each call, by weight, until all are exhausted. If the chosen one is pending, the mix
 * waits for it, so the proportions hold at any rate.
 */
export function mix(stream: Stream, ...choices: readonly Choice[]): OpGenerator {
  return mixed(stream, 0, {
    weights: choices.map((choice) => ('plan' in choice ? choice.weight : 1)),
    plans: choices.map((choice) => ('plan' in choice ? choice.plan : choice)),
  });
}

interface Weighted {
  readonly weights: readonly number[];
  readonly plans: readonly OpGenerator[];
}

function mixed(stream: Stream, drawn: number, choices: Weighted): OpGenerator {
  const self: OpGenerator = {
    next(context): Next {
      let { weights, plans } = choices;
      for (let n = drawn; plans.length > 0; n++) {
        const index = pickWeighted(weights, stream.draw(n));
        const plan = plans[index] as OpGenerator;
        const next = plan.next(context);
        if (next.kind === 'exhausted') {
          weights = weights.toSpliced(index, 1);
          plans = plans.toSpliced(index, 1);
          continue;
        }
        const left = { weights, plans };
        const after = (changed: OpGenerator) => ({
          weights: left.weights,
          plans: left.plans.with(index, changed),
        });
        // The same draw again after a wait, so that waiting does not change the choice.
        return rewrap(
          next,
          (kept) => (kept === plan && n === drawn ? self : mixed(stream, n, after(kept))),
          (rest) => mixed(stream, n + 1, after(rest)),
        );
      }
      return exhausted;
    },
    update(context, event) {
      const plans = updateAll(choices.plans, context, event);
      return plans === choices.plans ? self : mixed(stream, drawn, { weights: choices.weights, plans });
    },
  };
  return self;
}

/** `draw` is in [0, 1). */
export function pickWeighted(weights: readonly number[], draw: number): number {
  let sum = 0;
  for (const weight of weights) sum += weight;
  let point = draw * sum;
  for (let index = 0; index < weights.length; index++) {
    point -= weights[index] as number;
    if (point < 0) return index;
  }
  return weights.length - 1;
}

/**
 * All generators in parallel: the call that can start first is made, and ties alternate. Calls of different generators interleave
 * freely, so a start and its stop belong in the same one.
 */
export function any(...generators: readonly OpGenerator[]): OpGenerator {
  return inParallel(generators, 0, false);
}

/** Both in parallel until the main generator is exhausted; the background ends with it. */
export function during(main: OpGenerator, background: OpGenerator): OpGenerator {
  return inParallel([main, background], 0, true);
}

function inParallel(generators: Parallel, turn: number, endsWithFirst: boolean): OpGenerator {
  const self: OpGenerator = {
    next(context) {
      // Always ask the main generator, because the others must stop as soon as it is exhausted.
      const first = endsWithFirst ? (generators[0]?.next(context) ?? exhausted) : undefined;
      if (first?.kind === 'exhausted') return exhausted;
      return soonest({
        context,
        generators: [...generators],
        order: generators.map((_, i) => (turn + i) % generators.length),
        ask: (generator, index) => (index === 0 && first ? first : generator.next(context)),
        self,
        rebuild: (after, chosen = turn - 1) => inParallel(after, chosen + 1, endsWithFirst),
      });
    },
    update(context, event) {
      const updated = updateAll(generators, context, event);
      return updated === generators ? self : inParallel(updated, turn, endsWithFirst);
    },
  };
  return self;
}
