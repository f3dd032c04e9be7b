// Which faults work in which environment. Pure.

import type { Capability, EnvironmentProvider } from '../core/environment.ts';
import type { FaultDescription } from '../nemesis/nemesis.ts';
import type { Abilities, Ability, Ruling } from './environment-trial.ts';

export type FaultNeeds = Pick<FaultDescription, 'name' | 'needs'>;

export interface FaultRow {
  readonly fault: string;
  /** By environment. */
  readonly rulings: Readonly<Record<string, Ruling>>;
}

/** The capabilities that these faults need, without duplicates. */
export function needsOf(faults: readonly FaultNeeds[]): readonly Capability[] {
  return [...new Set(faults.flatMap(({ needs }) => needs))];
}

/** The result of a fault is the worst of the capabilities that it needs. */
export function faultTable(
  faults: readonly FaultNeeds[],
  trials: ReadonlyMap<string, Abilities>,
): readonly FaultRow[] {
  return faults.map(({ name, needs }) => ({
    fault: name,
    rulings: Object.fromEntries(
      [...trials].map(([environment, trial]) => [environment, worst(['basics', ...needs], trial)]),
    ),
  }));
}

function worst(abilities: readonly Ability[], trial: Abilities): Ruling {
  const rulings = abilities.map(
    (ability): Ruling => trial.get(ability) ?? { verdict: 'degraded', reason: `${ability} was not tried` },
  );
  return (
    rulings.find(({ verdict }) => verdict === 'not here') ??
    rulings.find(({ verdict }) => verdict === 'degraded') ?? { verdict: 'works' }
  );
}

/** For an environment that is not tried: everything works that the provider does not exclude. */
export function assumedTrial(provider: EnvironmentProvider, wanted: readonly Capability[]): Abilities {
  return new Map<Ability, Ruling>([
    ['basics', { verdict: 'works' }],
    ...wanted.map((capability): [Ability, Ruling] => {
      const reason = provider.never?.(capability);
      return [capability, reason === undefined ? { verdict: 'works' } : { verdict: 'not here', reason }];
    }),
  ]);
}
