// The kinds of register traffic that a system gets only if its adapter has a field for them. Pure.

import { type UncheckedItem, unchecked } from '../../../checkers/unchecked-item.ts';

interface RegisterTraffic {
  readonly hasDeletes: boolean;
  readonly hasLargeValues: boolean;
}

export function registerOmissions(traffic: RegisterTraffic): readonly UncheckedItem[] {
  const omissions: UncheckedItem[] = [];
  const omit = (name: string, why: string) => omissions.push(unchecked({ level: 'detail', name, why }));
  if (!traffic.hasDeletes)
    omit('deletes of registers', 'they need a linearizable test, and an adapter with `delete`');
  if (!traffic.hasLargeValues)
    omit('large values', 'they need a campaign, and an adapter with `maxValueBytes`');
  return omissions;
}
