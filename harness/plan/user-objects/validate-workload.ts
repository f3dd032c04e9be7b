// Validates the phases with which a user's workload ends, so that an error in them does not wait for the end of the run.

import type { Workload } from '../../api/workload.ts';
import { UsageError } from '../../core/errors.ts';

/** Throws UsageError. */
export function validateLastPhases({ recheck, closingGenerator }: Workload): void {
  if (recheck !== undefined && !isRecheck(recheck))
    throw new UsageError(
      'the workload has an invalid recheck; expected { generator, quietTimeMs: 1000 }, or another name for a member of your own',
    );
  if (closingGenerator !== undefined && !isGenerator(closingGenerator))
    throw new UsageError(
      'the workload has an invalid closingGenerator; expected a generator, or another name for a member of your own',
    );
}

function isRecheck(value: unknown): boolean {
  const { generator, quietTimeMs } = Object(value) as Readonly<Record<string, unknown>>;
  return isGenerator(generator) && typeof quietTimeMs === 'number' && quietTimeMs >= 0;
}

function isGenerator(value: unknown): boolean {
  const { next, update } = Object(value) as Readonly<Record<string, unknown>>;
  return typeof next === 'function' && typeof update === 'function';
}
