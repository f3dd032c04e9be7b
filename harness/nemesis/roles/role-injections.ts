// Spreads a fault's injections over the roles of a system. Pure.

import type { Json } from '../../../checkers/json.ts';
import type { Random } from '../../core/random.ts';
import { rareCodeTarget } from '../../core/rare-code.ts';
import type { SystemRole } from '../../core/system.ts';
import type { Injection } from '../fault-schedule.ts';
import { mayHaveLeader } from '../leaders/may-have-leader.ts';
import { triggerTarget } from '../targets.ts';
import { twoRoles } from './role-target.ts';

const leaderTargets: readonly Json[] = [
  'primaries',
  'leader',
  'each-leader',
  'leader-link',
  'follower',
  'followers',
];
/** These shapes cut nothing in a smaller role. */
const needThreeNodes: readonly Json[] = ['bridge', 'majorities-ring'];
/** These mean the same with and without roles. */
const systemTargets: readonly Json[] = [twoRoles, 'last-writer', rareCodeTarget, triggerTarget, 'all'];

/**
 * Repeats each injection for the roles that it fits, so that `majority` is a majority of one role. The roles come in random
 * order, since every run starts with the first injection.
 */
export function acrossRoles(
  injections: readonly Injection[],
  roles: readonly SystemRole[],
  random: Random,
): readonly Injection[] {
  if (roles.length === 0) return injections;
  const isPerRole = ({ call: { value } }: Injection) =>
    typeof value === 'string' && !systemTargets.includes(value);
  const perRole = injections.filter(isPerRole);
  const shuffled = random.shuffle(roles);
  const fitting = shuffled.flatMap((role) =>
    perRole.filter((each) => fits(role, each)).map((each) => aim(each, role)),
  );
  const chosen = fitting.length > 0 ? fitting : shuffled.flatMap((role) => inRole(perRole, role));
  const others = injections.filter((each) => !isPerRole(each));
  const isFirst = ({ call }: Injection) => call.value === twoRoles;
  return [
    ...others.filter(isFirst),
    ...shareWeight(chosen, perRole),
    ...others.filter((each) => !isFirst(each)),
  ];
}

/** The injections that fit one role; `one` if none does. */
export function inRole(injections: readonly Injection[], role: SystemRole): readonly Injection[] {
  const fitting = injections.filter((each) => fits(role, each));
  const fs = new Set(injections.map(({ call }) => call.f));
  const chosen =
    fitting.length > 0 ? fitting : [...fs].map((f) => ({ call: { f, value: 'one' }, weight: 1 }));
  return chosen.map((each) => aim(each, role));
}

function fits(role: SystemRole, { call: { value } }: Injection): boolean {
  const { nodes } = role;
  if (typeof value !== 'string' || value === twoRoles || value === 'last-writer') return false;
  if (nodes.length === 1) return value === 'one';
  if (leaderTargets.includes(value)) return mayHaveLeader(role);
  return nodes.length > 2 || !needThreeNodes.includes(value);
}

function aim(injection: Injection, { name }: SystemRole): Injection {
  const { call } = injection;
  return { ...injection, call: { ...call, value: { role: name, target: call.value ?? null } } };
}

/** Scales the injections so that together they weigh as much as those that they replace. */
function shareWeight(injections: readonly Injection[], replaced: readonly Injection[]): readonly Injection[] {
  const total = (some: readonly Injection[]) => some.reduce((sum, { weight }) => sum + weight, 0);
  const factor = total(injections) === 0 ? 1 : total(replaced) / total(injections);
  return injections.map((each) => ({ ...each, weight: each.weight * factor }));
}
