// The checklist of a run or a campaign, with the items that are not met first.

import type { Checklist, ChecklistItem, Goal } from '../../checkers/checklist.ts';
import { shortened } from '../text/safe-text.ts';
import type { Html } from './escape.ts';
import { type Look, validityLooks } from './icons.ts';
import { type StatusRow, statusTable } from './status-list.ts';

const looks: Readonly<Record<ChecklistItem['status'], Look>> = {
  violated: { ...validityLooks.invalid, word: 'violated' },
  'not-shown': { ...validityLooks.unknown, word: 'not shown' },
  met: { ...validityLooks.valid, word: 'met' },
};

const labels: Readonly<Record<ChecklistItem['kind'], string>> = {
  check: 'Check:',
  property: 'Property:',
  action: 'Action:',
  fault: 'Fault:',
  target: 'Fault:',
  call: 'Call:',
  overlap: 'During faults:',
  recovery: 'Recovery',
  node: 'Node:',
  workload: 'Workload:',
  run: 'Run:',
};

/** Undefined for a result of an earlier version, which has no checklist. */
export function checklistTable(items: Checklist | undefined): Html | undefined {
  const titleOf = ({ kind, name }: Goal): string => `${labels[kind]} ${shortened(name, 80)}`;
  return (
    items && statusTable('Checklist', ['Item', 'Status', 'What was seen'], checklistRows(items, titleOf))
  );
}

export function checklistRows(items: Checklist, titleOf: (goal: Goal) => string): readonly StatusRow[] {
  const rank = ({ status }: ChecklistItem): number => Object.keys(looks).indexOf(status);
  return items
    .toSorted((a, b) => rank(a) - rank(b))
    .map((item) => ({ name: titleOf(item), look: looks[item.status], detail: item.detail }));
}
