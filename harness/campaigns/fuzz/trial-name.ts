// What progress lines and reports call a trial. Pure.

import type { TrialIdentity } from './fuzz-target.ts';

/** The seeds of the opening mean nothing to a user. */
export function trialName({ seed, opening = [] }: TrialIdentity): string {
  const [part, ...others] = opening;
  if (part === undefined) return `seed ${seed}`;
  return `opening (${part}${others.length === 0 ? '' : ` +${others.length} more`})`;
}
