// Injects faults one at a time, each on chosen nodes for a fixed duration, with healthy periods in between.

import type { Json } from '../../../checkers/json.ts';
import { traitsOf } from '../../core/environment-traits.ts';
import { type OpGenerator, pipe } from '../../generator/generator.ts';
import { once, phases } from '../../generator/order.ts';
import { repeat } from '../../generator/sources.ts';
import { sleep } from '../../generator/timing.ts';
import { faultBands } from '../../nemesis/registry.ts';
import type { Setting } from './scorecard.ts';

export interface FaultRound {
  readonly fault: string;
  /** The value of the call that injects the fault, such as `minority`; partitions take shapes. */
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

export function totalDurationMs(rounds: readonly FaultRound[]): number {
  return rounds.reduce((sum, { faultMs, healthyMs }) => sum + faultMs + healthyMs, 0);
}

/** One round for each target, all with the same timing. */
export function roundsOf(
  fault: string,
  targets: readonly Json[],
  { faultMs, healthyMs }: Pick<FaultRound, 'faultMs' | 'healthyMs'>,
): readonly FaultRound[] {
  return targets.map((target) => ({ fault, target, faultMs, healthyMs }));
}

/**
 * `--short` keeps all rounds in the simulator, where they are quick, because a spread needs several
 * values.
 */
export function hasFewRounds(isShort: boolean, { environment }: Setting): boolean {
  return isShort && !traitsOf(environment).hasVirtualTime;
}
