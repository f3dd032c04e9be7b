// Reads what a user has given as an adapter.

import { UsageError } from '../../harness/core/errors.ts';
import { findVersionError } from '../../harness/core/required-version.ts';
import { findActionError } from './actions/declared-steps.ts';
import type { StoreWithRoles } from './roles/role-fields.ts';
import { findLayoutError } from './roles/validate-roles.ts';
import { findRegisterError, minimalAdapter } from './validate-adapter.ts';
import { findMemberError } from './validate-members.ts';

/** Every member of the result is a field, and has that field's shape. `subject` is how errors name the adapter. Throws UsageError. */
export function readAdapter(written: unknown, subject: string): StoreWithRoles {
  if (typeof written !== 'object' || written === null)
    throw new UsageError(`${subject} must export an object as its default export; ${minimalAdapter}`);
  const adapter = written as StoreWithRoles;
  // An adapter for a newer Faultline may have fields that this one does not know, so its version comes first.
  const problem =
    (adapter.faultline === undefined ? undefined : findVersionError(adapter.faultline)) ??
    findNameError(adapter.name) ??
    findMemberError(adapter) ??
    findLayoutError(adapter) ??
    findRegisterError(adapter) ??
    findActionError(adapter);
  if (problem !== undefined) throw new UsageError(`${subject} ${problem}`);
  return adapter;
}

function findNameError(name: unknown): string | undefined {
  return typeof name === 'string' && name !== ''
    ? undefined
    : `must have a name that is a string; ${minimalAdapter}`;
}
