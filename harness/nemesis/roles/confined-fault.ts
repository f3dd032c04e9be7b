// A fault that acts within one role. Its schedule belongs to the targeted role, but recorded calls may name another.

import type { Json } from '../../../checkers/json.ts';
import type { SystemRole } from '../../core/system.ts';
import type { FaultContext } from '../fault-context.ts';
import type { Fault, Nemesis } from '../nemesis.ts';
import { withinRole } from './role-context.ts';
import { roleOfTargets } from './role-of-fault.ts';
import { parseRoleTarget } from './role-target.ts';

/** `roles` are those in which the fault makes sense. If the targets fit none of them, it acts on the whole system. */
export function confinedFault(
  context: FaultContext,
  roles: readonly SystemRole[],
  make: (context: FaultContext) => Fault,
): Fault {
  const { targets = [], ...untargeted } = context;
  const targeted = roleOfTargets(roles, targets);
  if (targeted === undefined) return make(context);
  const inside = targets.flatMap(withoutRole);
  const fault = make({
    ...withinRole(untargeted, targeted.name),
    ...(inside.length > 0 && { targets: inside }),
  });
  const others = new Map<SystemRole, Nemesis>();
  const nemesisOf = (role: SystemRole): Nemesis => {
    if (role !== targeted && !others.has(role))
      others.set(role, make(withinRole(untargeted, role.name)).nemesis);
    return others.get(role) ?? fault.nemesis;
  };
  let current = targeted;
  return {
    ...fault,
    nemesis: {
      ...fault.nemesis,
      invoke({ value, ...call }, signal) {
        const named = value === undefined ? [] : [value];
        // A call that names no nodes, such as a heal, stays in the role of the previous call.
        current = roleOfTargets([current, ...roles], named) ?? current;
        const [target] = named.flatMap(withoutRole);
        return nemesisOf(current).invoke(target === undefined ? call : { ...call, value: target }, signal);
      },
      async restore() {
        let outcome = await fault.nemesis.restore();
        for (const other of others.values()) {
          const next = await other.restore();
          if (outcome.status === 'skipped' || next.status === 'failed') outcome = next;
        }
        return outcome;
      },
    },
  };
}

/** The target as the role sees it; none if it is the whole role. */
function withoutRole(value: Json): readonly Json[] {
  const named = parseRoleTarget(value);
  if (named === undefined) return [value];
  return named.target === undefined ? [] : [named.target];
}
