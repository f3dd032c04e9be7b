// Gives a custom workload the recovery check that built-in workloads have.

import { isRead } from '../../checkers/history/reads.ts';
import type { System } from '../core/system.ts';
import type { Workload } from '../generator/workload.ts';
import { servedObjects } from './refuse-impossible.ts';

/** A generator does not say which functions it calls, so a workload that names none is taken to call all that the system serves. */
export function withRecoveryCalls(workload: Workload, system: System): Workload {
  const { progressCalls: declaredWrites, ...others } = workload;
  const { object = 'register', required, calls = servedObjects(system)[object] ?? [], reads } = workload;
  const lapCalls = required.length > 0 ? required : calls;
  // As in the workload `lock`, a crashed holder may keep a lock forever.
  const isLock = lapCalls.includes('acquire');
  const writes = declaredWrites ?? (isLock ? [] : lapCalls.filter((f) => !isRead({ f }, reads)));
  return writes.length === 0 ? others : { lapCalls, ...others, progressCalls: writes };
}
