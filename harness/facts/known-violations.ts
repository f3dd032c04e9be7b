// The violations that a run was told to continue after.

import type { PlanSummary } from './plan-summary.ts';

/** Signatures and kinds. Undefined if the saved configuration has no such list. */
export function knownViolationsOf(config: PlanSummary['config']): readonly string[] | undefined {
  const { continueAfter } = Object(config) as { readonly continueAfter?: unknown };
  return Array.isArray(continueAfter) ? continueAfter.map(String) : undefined;
}
