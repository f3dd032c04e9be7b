// The checklist of a run, with the items that are not met first.

import type { Checklist, ChecklistItem } from '../../checkers/checklist.ts';
import { evidenceText } from '../../checkers/item-evidence.ts';
import { shortened } from '../text/safe-text.ts';
import type { Html } from './escape.ts';
import { statusRow, statusTable, worstFirst } from './status-list.ts';

const labels: Readonly<Record<ChecklistItem['kind'], string>> = {
  check: 'Check:',
  situation: 'Situation:',
  rule: 'Raft rule:',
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
  const rows = items?.map((item) => statusRow(item, `${labels[item.kind]} ${shortened(item.name, 80)}`));
  const columns = ['Item', 'Status', 'What was seen', 'Count'];
  return (
    rows &&
    statusTable('Checklist', columns, worstFirst(rows), ({ evidence }) => [
      evidence ? evidenceText(evidence) : '',
    ])
  );
}
