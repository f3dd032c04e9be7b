// The kinds of register traffic that a system gets only if its adapter has a field for them. Pure.

import type { Omission } from '../runner/omission.ts';

interface RegisterTraffic {
  readonly hasDeletes: boolean;
  readonly hasLargeValues: boolean;
}

export function registerOmissions({ hasDeletes, hasLargeValues }: RegisterTraffic): readonly Omission[] {
  const omitted = (name: string, why: string): Omission => ({ level: 'detail', kind: 'other', name, why });
  return [
    ...(hasDeletes
      ? []
      : [
          omitted(
            'deletes of registers',
            'they need a linearizable test, and a pinned adapter with `delete`',
          ),
        ]),
    ...(hasLargeValues
      ? []
      : [omitted('large values', 'they need a campaign, and a pinned adapter with `maxValueBytes`')]),
  ];
}
