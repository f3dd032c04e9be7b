// The one statement that a valid run makes: what held, of which system, and under which faults. Pure.

import type { CheckResult } from '../../../checkers/checker.ts';
import { list } from '../../../checkers/linearizability/explain/describe-operation.ts';
import { plural } from '../../../checkers/plural.ts';
import type { PlanSummary } from '../../facts/plan-summary.ts';
import { faultsText } from '../../facts/version-pair.ts';
import { findDetails } from './check-details.ts';
import { testedSystem } from './tested-system.ts';

/** More kinds of faults are only counted. */
const maxNamedFaults = 4;

/** Any other fault is named as in `2 slow-disk faults`. */
const ownNouns = ['partition', 'pause', 'kill', 'freeze', 'upgrade'];
const faultNouns: ReadonlyMap<string, readonly [one: string, many?: string]> = new Map([
  ['power', ['power loss', 'power losses']],
  ['terminate', ['shutdown']],
  ['reset', ['connection reset']],
  ['membership', ['membership change']],
]);

/** `my-store is linearizable under 3 partitions and 1 kill`. The workload's own check is the first part of the result. */
export function validClaim(plan: PlanSummary, result: CheckResult): string {
  const [[name, own] = []] = Object.entries(result.parts ?? {});
  const claim = own?.claim ?? `passed ${name === undefined ? 'its checks' : `the check "${name}"`}`;
  const { allow = [] } = plan;
  const allowed = allow.length === 0 ? '' : `, with --allow ${allow.join(',')}`;
  return `${testedSystem(plan)} ${claim} ${underFaults(plan, result)}${allowed}`;
}

function underFaults({ upgrade }: PlanSummary, result: CheckResult): string {
  const { faults = {} } = findDetails(result, 'coverage') ?? {};
  const counts = Object.entries(faults).filter(([, { applied, isStorm }]) => applied > 0 && isStorm !== true);
  if (counts.length === 0) return 'without faults';
  const total = counts.reduce((sum, [, { applied }]) => sum + applied, 0);
  if (counts.length > maxNamedFaults) return `under ${plural(total, 'fault')} of ${counts.length} kinds`;
  const named = counts.map(([name, { applied }]) => {
    const [one, many] = faultNouns.get(name) ?? [ownNouns.includes(name) ? name : `${name} fault`];
    const versions = faultsText([name], upgrade).slice(name.length);
    return plural(applied, one, many) + versions;
  });
  return `under ${list(named)}`;
}
