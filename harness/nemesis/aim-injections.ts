// Turns a fault's default injections into one run's injections: aimed at the user's targets, or spread over the system's roles.

import type { Json } from '../../checkers/json.ts';
import type { Stream } from '../core/random.ts';
import type { SystemRole } from '../core/system.ts';
import type { FaultContext } from './fault-context.ts';
import type { Injection, ScheduleOptions } from './fault-schedule.ts';
import { distinctRoles } from './roles/role-context.ts';
import { acrossRoles, inRole } from './roles/role-injections.ts';
import { parseRoleTarget, twoRoles } from './roles/role-target.ts';

export function aimInjections(
  context: FaultContext,
  defaults: readonly Injection[],
  stream: Stream,
): Pick<ScheduleOptions, 'injections' | 'firstRound'> {
  const { targets, system } = context;
  const roles = distinctRoles(context);
  const groups = (targets?.map((target) => aimedAt(target, defaults, system.roles ?? [])) ?? [defaults]).map(
    (group) => acrossRoles(group, roles, stream.source()),
  );
  const injections = groups.flat();
  if (groups.length === 1 && roles.length === 0) return { injections };
  let round: readonly Injection[] | undefined;
  const planRound = (): readonly Injection[] =>
    groups.flatMap((group) => onePerReachedRole(group, context).slice(0, groups.length > 1 ? 1 : Infinity));
  return { injections, firstRound: () => (round ??= planRound()) };
}

/** Falls back on the first injection. Links between two roles are chosen by their traffic anyway. */
function onePerReachedRole(injections: readonly Injection[], context: FaultContext): readonly Injection[] {
  const roles = distinctRoles(context);
  const roleOf = ({ call }: Injection) =>
    roles.find(({ name }) => name === parseRoleTarget(call.value)?.role);
  const firsts = injections.filter(
    (each) =>
      roleOf(each) !== undefined && injections.find((other) => roleOf(other) === roleOf(each)) === each,
  );
  const reached = context.run.reachedNodes();
  const servesClients = (each: Injection): number => Math.sign(roleOf(each)?.clientNodes.length ?? 0);
  // Without a view of the traffic, only the clients' own roles are certain to be reached.
  const chosen =
    reached === undefined
      ? firsts.toSorted((a, b) => servesClients(b) - servesClients(a))
      : firsts.filter((each) => roleOf(each)?.nodes.some((node) => reached.includes(node)));
  return chosen.length === 0 || injections[0]?.call.value === twoRoles ? injections.slice(0, 1) : chosen;
}

function aimedAt(
  value: Json,
  injections: readonly Injection[],
  roles: readonly SystemRole[],
): readonly Injection[] {
  const { role: name, target } = parseRoleTarget(value) ?? {};
  const role = roles.find((each) => each.name === name);
  if (role !== undefined && target === undefined) return inRole(injections, role);
  const same = injections.filter(({ call }) => call.value === value);
  if (same.length > 0) return same;
  const fs = [...new Set(injections.map(({ call }) => call.f))];
  return fs.map((f) => ({ call: { f, value }, weight: 1 }));
}
