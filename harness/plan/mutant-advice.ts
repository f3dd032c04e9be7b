// Advice on how to expose a mutant that a run missed.

import type { Condition, Mutant } from '../../cluster/built-in/mutants/mutant.ts';
import { traitsOf } from '../core/environment-traits.ts';

/** Faults of `faultline test` that cause a condition; the register's workload has readers on each node already. */
const faultsFor: Partial<Record<Condition, readonly string[]>> = {
  'pinned readers': [],
  'membership changes': ['membership'],
  transfers: ['transfer'],
};

/** The most likely advice first. `faults` and `environment` describe the run. */
export function mutantAdvice(
  { name, nemesis, unmasking, workload }: Mutant,
  { faults, environment }: { readonly faults: readonly string[]; readonly environment: string },
): readonly string[] {
  const conditions = unmasking.conditions ?? [];
  const wanted = [...new Set([...nemesis, ...conditions.flatMap((each) => faultsFor[each] ?? [])])];
  const others = conditions.filter((each) => faultsFor[each] === undefined);
  const more = traitsOf(environment).hasVirtualTime
    ? ', or another --seed'
    : ', another --seed, or --env sim, which is faster than real time';
  const besides =
    others.length === 0 ? '' : ` and creates the conditions that this bug needs: ${others.join(', ')}`;
  return [
    ...(wanted.every((fault) => faults.includes(fault))
      ? []
      : [`use the faults that reveal this bug: --nemesis ${wanted.join(',')}`]),
    `use a longer --time-limit${more}`,
    workload === undefined
      ? `run faultline fuzz --mutant ${name}, which tests many seeds${besides}`
      : `run faultline test ${workload} --env sim --mutant ${name}, whose operations expose this bug`,
  ];
}
