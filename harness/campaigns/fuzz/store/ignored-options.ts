// The options of a campaign that none of its trials can use.

import { defined } from '../../../core/defined.ts';
import type { System } from '../../../core/system.ts';
import { planConfig } from '../../../plan/plan-config.ts';
import { ignoredFlagIn, ignoredSettingWarnings } from '../../../plan/settings/ignored-settings.ts';
import { drawTest } from './draw-test.ts';
import type { StoreSearch } from './search-space.ts';

/** One workload that uses an option, with any of the campaign's faults, is enough. */
export async function ignoredOptionWarnings(
  search: StoreSearch,
  isUsedElsewhere?: (flag: string) => boolean,
): Promise<readonly string[]> {
  const { fixed, faults, maxOutageMs } = search;
  const lists: (readonly string[])[] = [];
  for (const workload of search.workloads) {
    const { plan } = await planConfig(drawTest({ ...search, workloads: [workload] }, 1));
    const without = fixed.without?.filter((name) => !isAddedByOpening(name, plan.system));
    const given = {
      ...fixed,
      ...defined({ maxOutageMs, without }),
      workload: workload.name,
      nemesis: faults,
    };
    lists.push(ignoredSettingWarnings(given, plan.summary));
  }
  const flagOf = (warning: string): string => ignoredFlagIn(warning)?.flag ?? '';
  return (lists[0] ?? [])
    .filter((warning) => lists.every((list) => list.map(flagOf).includes(flagOf(warning))))
    .filter((warning) => isUsedElsewhere?.(flagOf(warning)) !== true)
    .map((warning) => `in fuzzing, ${warning}`);
}

/** Turning it off changes a trial of the opening, although no random trial has the addition. */
function isAddedByOpening(name: string, { maxValueBytes }: System): boolean {
  return name === 'size-search' && maxValueBytes !== undefined;
}
