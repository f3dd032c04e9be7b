// Reads an adapter by the rules of the version that it was written for.

import type { PinnedFields } from '../../harness/api/pinned-adapter.ts';
import { UsageError } from '../../harness/core/errors.ts';
import { findNewerPin, parsePin } from '../../harness/core/pinned-versions.ts';
import { readUnpinned } from '../released/adapter/read-unpinned.ts';
import { findActionError, stepFields } from './actions/declared-steps.ts';
import type { AdapterReading } from './adapter-reading.ts';
import type { StoreWithRoles } from './roles/role-fields.ts';
import { validateRoles } from './roles/validate-roles.ts';
import { findMemberError } from './strict-members.ts';
import { findRegisterError, minimalAdapter } from './validate-adapter.ts';

/** `subject` is how errors name the adapter, and `source` is the text of its file. Throws UsageError. */
export function readAdapter(written: unknown, subject: string, source?: string): AdapterReading {
  const reading = readByVersion(written, source);
  if (typeof reading === 'string') throw new UsageError(`${subject} ${reading}`);
  const problem = reading.hasRoles ? validateRoles(reading.adapter) : undefined;
  if (problem !== undefined) throw new UsageError(`${subject} ${problem}`);
  return reading;
}

/** A string says what is wrong, as a clause without its subject. */
function readByVersion(written: unknown, source: string | undefined): AdapterReading | string {
  if (typeof written !== 'object' || written === null)
    return `must export an object as its default export; ${minimalAdapter}`;
  const adapter = written as StoreWithRoles & Partial<PinnedFields>;
  const pin = parsePin(adapter.faultline);
  if (pin === undefined) return findNewerPin(adapter.faultline) ?? readUnpinned(adapter, source);
  const hasSteps = stepFields.some((field) => Reflect.get(adapter, field) !== undefined);
  const hasFixedPrimary = adapter.fixedPrimary === true && adapter.raft !== true;
  return (
    findMemberError(adapter) ??
    findRegisterError(adapter) ?? {
      adapter,
      hasRoles: adapter.roles !== undefined || adapter.compose !== undefined,
      ...(hasSteps && { actions: { runsByDefault: true, problem: findActionError(Object(adapter)) } }),
      hasStrictSettings: true,
      complete: (build) => ({
        ...build(),
        pin,
        ...(hasFixedPrimary && { hasFixedPrimary }),
        ...(adapter.delete && { deletesRegisters: true }),
        ...(adapter.maxValueBytes !== undefined && { maxValueBytes: adapter.maxValueBytes }),
      }),
    }
  );
}
