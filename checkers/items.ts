// Everything that a check can say, and the one function that adds up what many runs have said. Pure.

import { type Checklist, type ChecklistItem, goalKey, weightOf } from './checklist.ts';
import { type ExcusedEvent, eventKey } from './excused-event.ts';
import { sumOfEvidence } from './item-evidence.ts';
import type { UncheckedItem } from './unchecked-item.ts';

/** Items that are met, violated or not shown decide the verdict. Those that are excused or unchecked are only listed. */
export type Item = ChecklistItem | ExcusedEvent | UncheckedItem;

/** Items as results store them. */
export interface ItemLists {
  readonly checklist: Checklist;
  readonly excused?: readonly ExcusedEvent[];
  readonly omissions?: readonly UncheckedItem[];
}

export type SomeItemLists = { readonly [List in keyof ItemLists]?: ItemLists[List] | undefined };

export function isOnChecklist<Any extends Item>(item: Any): item is Any & ChecklistItem {
  return item.status !== 'excused' && item.status !== 'unchecked';
}

export function listsOf(items: readonly Item[]): ItemLists {
  const excused = items.filter((item) => item.status === 'excused');
  const omissions = items.filter((item) => item.status === 'unchecked');
  return {
    checklist: items.filter(isOnChecklist),
    ...(excused.length > 0 && { excused }),
    ...(omissions.length > 0 && { omissions }),
  };
}

export function itemsOf({ checklist = [], excused = [], omissions = [] }: SomeItemLists): readonly Item[] {
  return [...checklist, ...excused, ...omissions];
}

/**
 * Combines the items of trials, tests or shards, one for each goal, event and gap. One run is enough to meet a goal, to fail it, or
 * to close a gap. Counts add up.
 */
export function addUp<Added extends Item>(items: readonly Added[]): readonly Added[] {
  const sums = new Map<string, Added>();
  for (const item of items) {
    const before = sums.get(keyOf(item));
    sums.set(keyOf(item), before === undefined ? item : sumOf(before, item));
  }
  const isClosed = (item: Item): boolean =>
    item.status === 'unchecked' && item.closedBy !== undefined && sums.has(goalKey(item.closedBy));
  return [...sums.values()].filter((item) => !isClosed(item));
}

function keyOf(item: Item): string {
  if (item.status === 'excused') return `excused ${eventKey(item)}`;
  return item.status === 'unchecked' ? `unchecked ${item.kind} ${item.name}` : goalKey(item);
}

function sumOf<Added extends Item>(first: Added, next: Added): Added {
  if (first.status === 'excused' && next.status === 'excused')
    return { ...first, count: first.count + next.count };
  if (!isOnChecklist(first) || !isOnChecklist(next)) return first;
  if (weightOf(next) > weightOf(first)) return next;
  if (first.evidence === undefined || next.evidence === undefined) return first;
  return { ...first, evidence: sumOfEvidence([first.evidence, next.evidence]) };
}
