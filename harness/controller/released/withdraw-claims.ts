// The plan takes `raft: true` and similar fields for claims. Without a pin, the run may show that they are the adapter's own switches.

import { latestPin } from '../../core/pinned-versions.ts';
import type { OwnSwitch } from '../../core/system.ts';
import { rolesOf } from '../../core/system-roles.ts';
import type { PlanSummary } from '../../facts/plan-summary.ts';
import { raftRoles } from '../../facts/raft-roles.ts';
import type { TestPlan } from '../state/test-plan.ts';

type Summary = { -readonly [Member in keyof PlanSummary]: PlanSummary[Member] };

/** Changes the summary in place, so that the observers, the checks and run.json all agree. Returns a warning. */
export function withdrawClaim(
  plan: Pick<TestPlan, 'system' | 'summary'>,
  { name, fieldOf }: OwnSwitch,
): string {
  const summary: Summary = plan.summary;
  const roles = rolesOf(plan.system, summary.nodes);
  const nodesWith = (isClaimed: (role: string) => unknown): readonly string[] =>
    roles.flatMap((role) => (isClaimed(role.name) === true ? role.nodes : []));

  const declaring = nodesWith((role) => fieldOf(role, 'raft'));
  const watched = raftRoles(plan.system, summary.nodes).flatMap(({ nodes }) => nodes);
  if (!watched.some((node) => declaring.includes(node))) delete summary.declaresRaft;

  const available = nodesWith((role) => fieldOf(role, 'availableWithMajority') ?? fieldOf(role, 'raft'));
  if (available.length > 0) summary.nodesAvailableWithMajority = available;
  else delete summary.nodesAvailableWithMajority;

  if (name === 'strictCas') delete summary.strictCas;

  const others = (summary.misspelledFields ?? []).filter((field) => field.name !== name);
  summary.misspelledFields = [...others, { name, meant: name }];
  return `the adapter ${plan.system.name} reads its member '${name}' itself, so Faultline ignores it; to make it a field, add faultline: '${latestPin}'`;
}
