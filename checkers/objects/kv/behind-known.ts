// Looks for violations behind known ones. A rule that finds a violation ends the check before the search for an order, which alone
// finds others, such as two updates that succeed on one version.

import { BudgetError } from '../../budget/checkpoint.ts';
import type { Budget } from '../../checker.ts';
import { type Decision, decide } from './decide.ts';
import type { Recording } from './reading/read-kv-history.ts';
import type { Finding } from './rules/findings.ts';

/** The violations that remain once the guarantees that the `known` ones break are waived too. */
export function violationsBehind(
  known: readonly string[],
  recording: Recording,
  { decision, allow }: { readonly decision: Decision; readonly allow: readonly string[] },
  budget: Budget,
): readonly Finding[] | 'undecided' {
  if (decision.validity !== 'invalid') return decision.validity === 'valid' ? [] : 'undecided';
  const hidden = decision.violations.filter(({ shape }) => !known.includes(shape));
  const broken = [...decision.found.first.keys()].filter((kind) => !allow.includes(kind));
  // A violation that breaks no single guarantee comes from the search itself.
  if (hidden.length > 0 || broken.length === 0) return hidden;
  const weaker = [...allow, ...broken];
  try {
    const next = decide(recording, weaker, budget, known);
    return violationsBehind(known, recording, { decision: next, allow: weaker }, budget);
  } catch (error) {
    if (error instanceof BudgetError) return 'undecided';
    throw error;
  }
}
