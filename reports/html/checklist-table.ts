// The checklist of a run or a campaign, with the items that are not met first.

import type { Checklist, ChecklistItem } from '../../checkers/checklist.ts';
import { shortened } from '../text/safe-text.ts';
import { type Html, prose } from './escape.ts';
import { badge, type Look, validityLooks } from './icons.ts';
import { table } from './table.ts';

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
  if (items === undefined) return undefined;
  const rank = ({ status }: ChecklistItem): number => Object.keys(looks).indexOf(status);
  const rows = items
    .toSorted((a, b) => rank(a) - rank(b))
    .map(({ kind, name, status, detail }) => [
      prose(`${labels[kind]} ${shortened(name, 80)}`),
      badge(looks[status]),
      prose(shortened(detail, 600)),
    ]);
  return table('Checklist', ['Item', 'Status', 'What was seen'], rows, {
    captioned: false,
    stacked: true,
    limit: 200,
  });
}
