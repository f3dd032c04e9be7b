// How many bugs a build has found within the budgets, and whether that is a loss. Pure.

import { median } from '../../../checkers/median.ts';

/** What a campaign had used when it printed its finding. Infinite if it found nothing. */
export interface Cost {
  readonly cpuMs: number;
  readonly calls: number;
}

export function countWithin(costs: readonly Cost[], budget: Cost, measure: keyof Cost): number {
  return costs.filter((cost) => cost[measure] <= budget[measure]).length;
}

/** The median includes the bugs that were not found, or finding a hard one would make it worse. */
export function scoreText(costs: readonly Cost[], budget: Cost): string {
  const medianMs = median(costs.map(({ cpuMs }) => cpuMs));
  return [
    `${countWithin(costs, budget, 'cpuMs')} of ${costs.length} within ${cpuText(budget.cpuMs)}`,
    `${countWithin(costs, budget, 'calls')} within ${callsText(budget.calls)}`,
    `median ${medianMs <= budget.cpuMs ? cpuText(medianMs) : 'over the budget'}`,
  ].join(', ');
}

/** It goes by system calls, which load on the machine does not change. Chance alone often moves one bug in ten. */
export function isLoss(costs: readonly Cost[], budget: Cost, expected: number): boolean {
  return countWithin(costs, budget, 'calls') < expected - Math.ceil(costs.length / 10);
}

export function cpuText(ms: number): string {
  return `${Math.round(ms / 1_000)} CPU s`;
}

export function callsText(calls: number): string {
  return `${Math.round(calls / 1_000)}k system calls`;
}
