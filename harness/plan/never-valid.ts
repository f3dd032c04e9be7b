// Why a test can be invalid or unknown, but never valid. It still runs, because it may find a violation.

import { coverageGoals } from '../../checkers/coverage/coverage.ts';
import { callBegunBy } from '../../checkers/faults/fault-spans.ts';
import { durationText } from '../../checkers/time-text.ts';
import type { TestPlan } from '../controller/state/test-plan.ts';
import { nanosPerMs } from '../core/time/clock.ts';
import { adds } from '../facts/additions.ts';
import type { TestConfig } from './config/test-config.ts';
import { faultCallsUntil } from './faults/variations.ts';

export function neverValidWarning(subject: 'test' | 'gate' | 'campaign', reason: string): string {
  return `WARNING: this ${subject} can never be valid: ${reason}`;
}

/** Each reason comes with its remedy. */
export function whyNeverValid(plan: TestPlan, config: TestConfig): readonly string[] {
  const reasons: string[] = [];
  const unscripted = unscriptedFaults(plan, config);
  if (unscripted.length > 0)
    reasons.push(
      `--fault-calls does not inject ${unscripted.join(', ')} within the time limit; add a call, or change --nemesis`,
    );
  if ((plan.shortestWaitMs ?? 0) > timeForRandomFaultsMs(plan, config))
    reasons.push('it ends before its first random fault; raise --time-limit, or lower --nemesis-interval');
  const mayCountMessages = config.bin !== undefined || typeof config.environment === 'object';
  if (plan.summary.costLimits?.messages !== undefined && !mayCountMessages)
    reasons.push('only the messages of Maelstrom nodes (--bin) are counted; remove messages from --at-most');
  return reasons;
}

/** The first fault of each kind comes at a random time within one interval, so it depends on the seed whether a test gets that far. */
export function lateFaultWarnings(plan: TestPlan, config: TestConfig): readonly string[] {
  const lengthMs = timeForRandomFaultsMs(plan, config);
  if (plan.shortestWaitMs !== undefined || plan.nemesisIntervalMs <= 2 * lengthMs) return [];
  const [length, interval] = [lengthMs, plan.nemesisIntervalMs].map((ms) => durationText(ms * nanosPerMs));
  return [
    `WARNING: most seeds will be unknown: the time limit leaves ${length} for faults, but the first may take ${interval}; raise --time-limit, or lower --nemesis-interval`,
  ];
}

/** The faults on the run's checklist that its script never injects. */
function unscriptedFaults(
  { summary, overtimeMs = 0 }: TestPlan,
  { faultCalls }: TestConfig,
): readonly string[] {
  if (faultCalls === undefined) return [];
  const endMs = overtimeMs > 0 ? Infinity : summary.timeLimitMs + (summary.addedWarmUpMs ?? 0);
  const calls = faultCallsUntil(faultCalls, endMs).map((f) => callBegunBy(f) ?? f);
  const injected = summary.faults.filter(({ from }) => from.some((f) => calls.includes(f)));
  return coverageGoals(summary)
    .filter(({ kind, name }) => kind === 'fault' && !injected.some((fault) => fault.name === name))
    .map(({ name }) => name);
}

/** Infinity if no fault depends on its random schedule and the time limit alone. */
function timeForRandomFaultsMs(plan: TestPlan, config: TestConfig): number {
  const { summary, faults, warmUpMs, overtimeMs = 0, maxOutageMs = 0 } = plan;
  const isScripted = (config.faults ?? plan.script) !== undefined;
  const needsSchedule = faults.some((fault) => fault !== 'partition' || !adds(summary, 'failover'));
  if (isScripted || !needsSchedule || overtimeMs > 0 || maxOutageMs > 0) return Infinity;
  return summary.timeLimitMs + (summary.addedWarmUpMs ?? 0) - warmUpMs;
}
