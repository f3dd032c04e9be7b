// What a run, a campaign or a gate must show, and the one rule that turns such a list into a verdict. Pure.

import { type ItemEvidence, noEvidence } from './item-evidence.ts';

export const goalKinds = [
  /** A checker accepts what was recorded. */
  'check',
  /** A property of the adapter holds. */
  'property',
  /** An action of the adapter succeeds, and none of its assertions fails. */
  'action',
  /** A fault takes effect on something that the workload uses. */
  'fault',
  /** A fault takes effect on a target that the user named, such as `kill:db`. */
  'target',
  /** A kind of call succeeds before and after the faults. */
  'call',
  /** A kind of call is tried while a fault is active. */
  'overlap',
  /** The messages of a Raft store show a situation in which its rules matter. Only those that were reached are listed. */
  'situation',
  /** A rule of Raft has a case to decide. Only those that had one are listed. */
  'rule',
  /** The adapter reads a setting that the user gave. Only those that were read are listed. */
  'setting',
  /** The system serves clients after the last heal. */
  'recovery',
  /** A node is back after the last heal. */
  'node',
  /** A workload reaches a verdict. */
  'workload',
  /** In a campaign, a workload or one of its calls works with a setting or a cluster size. Only those that are open are listed. */
  'combination',
  /** A run or a campaign is carried out as planned. */
  'run',
] as const;

export interface Goal {
  readonly kind: (typeof goalKinds)[number];
  readonly name: string;
}

/** `stall`: the store did not start or stopped serving. It may be at fault, but the circumstances prove no bug. */
export const obstacles = ['harness-failure', 'interrupted', 'stall'] as const;

export type Obstacle = (typeof obstacles)[number];

interface DescribedGoal extends Goal {
  /** What was seen, as a clause that can stand alone. */
  readonly detail: string;
}

export interface MetItem extends DescribedGoal {
  readonly status: 'met';
  /** What it rests on. With a count of zero it fails nothing, but reports call it not checked. */
  readonly evidence?: ItemEvidence;
  readonly obstacle?: never;
}

export interface ViolatedItem extends DescribedGoal {
  readonly status: 'violated';
  readonly evidence?: never;
  readonly obstacle?: never;
}

export interface OpenItem extends DescribedGoal {
  readonly status: 'not-shown';
  /** What went wrong, unless the run only missed the goal. It outweighs what other runs have met. */
  readonly obstacle?: Obstacle;
  readonly evidence?: never;
}

export type ChecklistItem = MetItem | ViolatedItem | OpenItem;

/** What a check must report. Only stored items, and those of a user's checker, can be met without a count. */
export type CountedItem = (MetItem & { readonly evidence: ItemEvidence }) | ViolatedItem | OpenItem;

export type Checklist = readonly ChecklistItem[];

export type Conclusion = 'valid' | 'violation' | 'unknown' | 'harness-failure' | 'interrupted';

export function met({ kind, name }: Goal, detail: string, evidence: ItemEvidence): CountedItem {
  return { kind, name, status: 'met', detail, evidence };
}

/** `fallback` is for a met item that has no count of its own. */
export function counted(item: ChecklistItem, fallback: ItemEvidence): CountedItem {
  return item.status === 'met' ? { ...item, evidence: item.evidence ?? fallback } : item;
}

export function violated({ kind, name }: Goal, detail: string): CountedItem {
  return { kind, name, status: 'violated', detail };
}

export function notShown({ kind, name }: Goal, detail: string, obstacle?: Obstacle): CountedItem {
  return { kind, name, status: 'not-shown', detail, ...(obstacle && { obstacle }) };
}

/** Only a list on which everything is met is valid. An empty list shows nothing. */
export function conclusionOf(items: Checklist): Conclusion {
  if (items.some(({ status }) => status === 'violated')) return 'violation';
  if (items.some(({ obstacle }) => obstacle === 'harness-failure')) return 'harness-failure';
  if (items.some(({ obstacle }) => obstacle === 'interrupted')) return 'interrupted';
  return items.length > 0 && items.every(({ status }) => status === 'met') ? 'valid' : 'unknown';
}

/** Whether the store is or may be at fault. Such a run is never retried, and no other run takes its place. */
export function countsAgainstStore(items: Checklist = []): boolean {
  return items.some(({ status, obstacle }) => status === 'violated' || obstacle === 'stall');
}

/** One item that leads to this conclusion, so that a list can stand in a larger one. */
export function itemFor(
  goal: Goal,
  conclusion: Conclusion,
  detail: string,
  evidence: ItemEvidence,
): CountedItem {
  if (conclusion === 'valid') return met(goal, detail, evidence);
  if (conclusion === 'violation') return violated(goal, detail);
  return notShown(goal, detail, conclusion === 'unknown' ? undefined : conclusion);
}

/** The reported items, and every goal about which nothing was reported, as not shown. */
export function fillIn(
  goals: readonly Goal[],
  reported: Checklist,
  describe: (goal: Goal) => string,
): Checklist {
  const keys = new Set(reported.map(goalKey));
  const unreported = goals.filter((goal) => !keys.has(goalKey(goal)));
  return [...reported, ...unreported.map((goal) => notShown(goal, describe(goal)))];
}

/** Of two items for one goal, the heavier one stands. */
export function weightOf({ status, obstacle }: ChecklistItem): number {
  return ['not-shown', 'met', 'stall', 'interrupted', 'harness-failure', 'violated'].indexOf(
    obstacle ?? status,
  );
}

/** The list of a run all of whose violations are accepted. What the run did not show stays open. */
export function withViolationsAccepted(items: Checklist): Checklist {
  return items.map((item) =>
    item.status === 'violated' ? met(item, `accepted: ${item.detail}`, noEvidence) : item,
  );
}

/** What was not shown, each reason once. Obstacles come first, since they usually explain the rest. */
export function openDetails(items: Checklist): readonly string[] {
  const open = items.filter(({ status }) => status === 'not-shown');
  return [...new Set(open.toSorted((a, b) => weightOf(b) - weightOf(a)).map(({ detail }) => detail))];
}

export function goalKey({ kind, name }: Goal): string {
  return `${kind} ${name}`;
}
