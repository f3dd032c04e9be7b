// The result of reading an adapter. Code that gets it can take each field's name to mean the field.

import type { System } from '../../harness/core/system.ts';
import type { PollWrapper } from './clients/poll-connections.ts';
import type { StoreWithRoles } from './roles/role-fields.ts';

export interface AdapterReading {
  /** Every field in field-shapes.ts is absent or has its shape. */
  readonly adapter: StoreWithRoles;
  /** Whether `roles`, `compose` and `clients` apply. */
  readonly hasRoles: boolean;
  /** Absent if the adapter has neither actions nor properties. `problem` says why they cannot run. */
  readonly actions?: { readonly runsByDefault: boolean; readonly problem: string | undefined };
  /** Wraps each call of `leads` and `status`. */
  readonly wrapPoll?: PollWrapper;
  /** Reading an undeclared setting is an error. */
  readonly hasStrictSettings?: boolean;
  /** Builds the system, and adds what the reading found, such as the pin or warnings. */
  readonly complete: (build: () => System) => System;
}
