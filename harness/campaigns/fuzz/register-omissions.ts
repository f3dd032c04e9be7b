// The kinds of register traffic that a system gets only if its adapter has a field for them. Pure.

import { additions } from '../../plan/additions/table.ts';
import type { Omission } from '../runner/omission.ts';

interface RegisterTraffic {
  readonly hasDeletes: boolean;
  readonly hasMixedDeletes: boolean;
  readonly hasLargeValues: boolean;
}

export function registerOmissions(traffic: RegisterTraffic): readonly Omission[] {
  const omissions: Omission[] = [];
  const omit = (name: string, why: string) => omissions.push({ level: 'detail', kind: 'other', name, why });
  if (!traffic.hasDeletes)
    omit('deletes of registers', 'they need a linearizable test, and a pinned adapter with `delete`');
  else if (!traffic.hasMixedDeletes)
    omit(
      'deletes among other calls',
      `they need a campaign, or the pin '${additions['mixed-deletes'].since}'`,
    );
  if (!traffic.hasLargeValues)
    omit('large values', 'they need a campaign, and a pinned adapter with `maxValueBytes`');
  return omissions;
}
