// Warns if nodes can reach more than the user may expect. Pure.

import { traitsOf } from '../core/environment-traits.ts';
import type { System } from '../core/system.ts';

export function egressWarnings(
  { egress, compose, software }: Pick<System, 'egress' | 'compose' | 'software'>,
  environment: string,
): readonly string[] {
  // A simulated network has no route out.
  if (traitsOf(environment).isDeterministic) return [];
  if (environment !== 'docker')
    return egress === false
      ? [
          `egress: false has no effect with --env ${environment}; use --env docker or --env sim to confine the nodes`,
        ]
      : [];
  if (compose === undefined || egress !== undefined || software === undefined) return [];
  if (Object.values(software.containers ?? {}).every(({ isInternal }) => isInternal)) return [];
  return [
    'services can reach any host that their settings name, including production; add egress: false to the adapter to block that, or egress: true to allow it',
  ];
}
