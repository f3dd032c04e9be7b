// Decides whether a test can have the large values that it asks for.

import { UsageError } from '../core/errors.ts';
import { adds, type PlannedAdditions } from '../facts/additions.ts';
import type { PlanSummary } from '../facts/plan-summary.ts';
import type { Test } from './additions/table.ts';

/** Throws UsageError. */
export function largeValuesOf(
  { config, system }: Test,
  added: PlannedAdditions,
): Pick<PlanSummary, 'largeValueBytes'> {
  const { largeValueBytes, workload } = config;
  if (largeValueBytes === undefined) return {};
  const { maxValueBytes } = system;
  if (maxValueBytes === undefined)
    throw new UsageError('--large-value-bytes needs an adapter with maxValueBytes');
  if (largeValueBytes > maxValueBytes)
    throw new UsageError(
      `--large-value-bytes: ${largeValueBytes} is more than the adapter's maxValueBytes; use at most ${maxValueBytes}`,
    );
  if (workload !== 'register' || !adds(added, 'write-once-keys'))
    throw new UsageError('--large-value-bytes needs the workload register with its write-once keys');
  return { largeValueBytes };
}
