// A target within one role, such as its leader or a majority of its nodes. Pure.

import * as v from 'valibot';
import type { Json } from '../../../checkers/json.ts';

/** Without `target`, the fault chooses among the role's nodes as it would in a whole cluster. */
export type RoleTarget = { readonly role: string; readonly target?: string };

const schema = v.strictObject({ role: v.string(), target: v.exactOptional(v.string()) });

export function parseRoleTarget(value: Json | undefined): RoleTarget | undefined {
  const parsed = v.safeParse(schema, value);
  return parsed.success ? parsed.output : undefined;
}

/** The value of a call that affects the links between two roles, which are chosen by their traffic. */
export const twoRoles = 'two-roles';
