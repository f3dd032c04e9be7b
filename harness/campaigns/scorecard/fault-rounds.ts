// Injects faults one at a time, each on chosen nodes for a fixed duration, with healthy periods in between.

import type { Json } from '../../../checkers/json.ts';
import { traitsOf } from '../../core/environment-traits.ts';
import { faultBands } from '../../nemesis/registry.ts';
import { faultSequence } from '../../scenario/listed-steps.ts';
import type { Script } from '../../scenario/script.ts';
import type { Setting } from './scorecard.ts';

export interface FaultRound {
  readonly fault: string;
  /** The value of the call that injects the fault, such as `minority`; partitions take shapes. */
  readonly target: Json;
  readonly faultMs: number;
  readonly healthyMs: number;
}

export function faultRounds(rounds: readonly FaultRound[]): Script {
  const calls = rounds.flatMap(({ fault, target, faultMs }, index) => {
    const [inject = '', heal = ''] = faultBands([fault]).flatMap(({ from, to }) => [from[0], to[0]]);
    return [
      { pauseMs: rounds[index - 1]?.healthyMs ?? 0, f: inject, value: target },
      { pauseMs: faultMs, f: heal },
    ];
  });
  return faultSequence(calls, rounds.at(-1)?.healthyMs ?? 0);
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
