// Injects faults one at a time, each on chosen nodes for a fixed duration, with healthy periods in between.

import type { Json } from '../../../checkers/json.ts';
import { traitsOf } from '../../core/environment-traits.ts';
import { type OpGenerator, pipe } from '../../run/generator/generator.ts';
import { once, phases } from '../../run/generator/order.ts';
import { repeat } from '../../run/generator/sources.ts';
import { sleep } from '../../run/generator/timing.ts';
import { faultBands } from '../../run/nemesis/registry.ts';
import type { Setting } from './scorecard.ts';

export interface FaultRound {
  readonly fault: string;
  /** The value of the call that injects it, such as `minority`; partitions take shapes. */
  readonly target: Json;
  readonly faultMs: number;
  readonly healthyMs: number;
}

export function faultRounds(rounds: readonly FaultRound[]): OpGenerator {
  return phases(
    ...rounds.flatMap(({ fault, target, faultMs, healthyMs }) => {
      const [inject = '', heal = ''] = faultBands([fault]).flatMap(({ from, to }) => [from[0], to[0]]);
      return [
        pipe(repeat({ f: inject, value: target }), once),
        sleep(faultMs),
        pipe(repeat({ f: heal }), once),
        sleep(healthyMs),
      ];
    }),
  );
}

export function lengthMs(rounds: readonly FaultRound[]): number {
  return rounds.reduce((sum, { faultMs, healthyMs }) => sum + faultMs + healthyMs, 0);
}

/** The same rounds for each target, one after the other. */
export function roundsOf(
  fault: string,
  targets: readonly Json[],
  { faultMs, healthyMs }: Pick<FaultRound, 'faultMs' | 'healthyMs'>,
): readonly FaultRound[] {
  return targets.map((target) => ({ fault, target, faultMs, healthyMs }));
}

/** The short form has all simulated rounds, which are quick: a spread needs several values. */
export function hasFewRounds(isShort: boolean, { environment }: Setting): boolean {
  return isShort && !traitsOf(environment).hasVirtualTime;
}
