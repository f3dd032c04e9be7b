// Groups the values from rounds or load phases into a plot's figures.

import type { Figure, Round } from './scorecard.ts';

/** A figure for each label, in the order in which the labels first occur. */
export function figuresOf<T>(
  items: readonly T[],
  labelOf: (item: T) => string,
  valueOf: (item: T) => number | undefined,
): readonly Figure[] {
  const values = (group: readonly T[]) => group.flatMap((item) => valueOf(item) ?? []);
  return [...Map.groupBy(items, labelOf)].map(([label, group]) => ({ label, values: values(group) }));
}

/** A label shared by rounds that are similar enough to form one figure. */
export function kindOfRound({ fault, hitLeader, hitMajority }: Round): string {
  return `${fault}, ${hitMajority ? 'most nodes' : hitLeader ? 'with the leader' : 'followers only'}`;
}
