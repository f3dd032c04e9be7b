// How verdicts and progress lines name the system under test. Pure.

import type { PlanSummary } from '../../facts/plan-summary.ts';

/** `register` alone would read as the workload. An adapter may have that name too. */
export function testedSystem({ system, config }: Pick<PlanSummary, 'system' | 'config'>): string {
  const { system: chosen = 'register' } = (config ?? {}) as { readonly system?: unknown };
  return system.name === 'register' && chosen === 'register' ? 'the built-in register' : system.name;
}
