// Gives a custom workload the recovery check that built-in workloads have.

import { isRead } from '../../checkers/history/reads.ts';
import { UsageError } from '../core/errors.ts';
import type { System } from '../core/system.ts';
import type { Workload } from '../generator/workload.ts';
import { servedObjects } from './refuse-impossible.ts';

/** A generator does not say which functions it calls, so a workload that names none is taken to call all that the system serves. Throws UsageError. */
export function withRecoveryCalls(workload: Workload, system: System): Workload {
  const { progressCalls: declaredWrites, ...others } = workload;
  const { object = 'register', required, calls = servedObjects(system)[object] ?? [], reads } = workload;
  if (declaredWrites !== undefined)
    validateProgressCalls(declaredWrites, [...new Set([...required, ...calls])]);
  const lapCalls = required.length > 0 ? required : calls;
  // As in the workload `lock`, a crashed holder may keep a lock forever.
  const isLock = lapCalls.includes('acquire');
  const writes = declaredWrites ?? (isLock ? [] : lapCalls.filter((f) => !isRead({ f }, reads)));
  return writes.length === 0 ? others : { lapCalls, ...others, progressCalls: writes };
}

/** The recovery check would otherwise wait for a write that no client makes. */
function validateProgressCalls(given: unknown, known: readonly string[]): void {
  if (!Array.isArray(given))
    throw new UsageError("the workload has invalid progressCalls; expected an array such as ['write']");
  if (given.length > 0 && known.length > 0 && !given.some((f) => known.includes(f)))
    throw new UsageError(
      `the workload's progressCalls name none of its functions, which are: ${known.join(', ')}`,
    );
}
