// `--skip-calls`: runs a workload without some of its calls. A call can hide a bug that the others would expose, as when a compaction
// cancels the watch that would have gone back in time.

import { smallestSize, type WorkloadEntry } from '../../workloads/registry.ts';
import { UsageError } from '../core/errors.ts';
import type { Workload } from '../generator/workload.ts';

/** The calls of an object that a system serves. Undefined: all. */
type Served = readonly string[] | undefined;

/** The calls that the workload makes on this system and can do without. */
export function skippableCalls(entry: WorkloadEntry, served: Served): readonly string[] {
  const whole = inspect(entry, served);
  const calls = callsOf(whole);
  const wholeCalls = entry.optionalCalls.flatMap((group) => {
    const [name = ''] = group;
    if (!calls.includes(name)) return [];
    const others = calls.filter((f) => !group.includes(f));
    // On a store without `put`, for example, `create` is the only write.
    const isNeeded = inspect(entry, others).required.some((f) => !whole.required.includes(f));
    return isNeeded ? [] : [name];
  });
  const requests = Object.entries(entry.optionalRequests).filter(([, f]) => calls.includes(f));
  return [...wholeCalls, ...requests.map(([name]) => name)];
}

/** The calls that are left for the workload. Throws UsageError if it cannot skip one. */
export function withoutCalls(entry: WorkloadEntry, served: Served, skipped: readonly string[] = []): Served {
  if (skipped.length === 0) return served;
  const allowed = skippableCalls(entry, served);
  const wrong = skipped.find((f) => !allowed.includes(f));
  if (wrong !== undefined) {
    const hint = allowed.length === 0 ? 'it needs all of its calls' : `allowed: ${allowed.join(', ')}`;
    throw new UsageError(
      `--skip-calls: the workload ${entry.name} cannot skip '${wrong}' on this system; ${hint}${additionHint(wrong)}`,
    );
  }
  const dropped = entry.optionalCalls.filter(([name = '']) => skipped.includes(name)).flat();
  return callsOf(inspect(entry, served)).filter((f) => !dropped.includes(f));
}

/** The deletes of registers are an addition to the test, and not one of the workload's own calls. */
export function additionHint(f: string): string {
  return /^deletes?$/.test(f) ? '; to leave out the deletes of registers, use --without deletes' : '';
}

function inspect({ make }: WorkloadEntry, calls: Served): Workload {
  return make({ ...smallestSize, ...(calls && { calls }) });
}

function callsOf({ calls, required }: Workload): readonly string[] {
  return calls ?? required;
}
