// The checklist of a run, with the items that are not met first, and its gaps.

import type { Checklist, ChecklistItem } from '../../checkers/checklist.ts';
import { evidenceText } from '../../checkers/item-evidence.ts';
import { textsAt } from '../../checkers/remark.ts';
import type { TestRun } from '../../harness/run-directory/finished-run.ts';
import { runGaps } from '../model/verdict/run-remarks.ts';
import { shortened } from '../text/safe-text.ts';
import { type Html, html, prose } from './escape.ts';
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
  setting: 'Setting:',
  recovery: 'Recovery',
  node: 'Node:',
  workload: 'Workload:',
  combination: 'Workload:',
  run: 'Run:',
};

export function checklistTable(items: Checklist): Html {
  const rows = items.map((item) => statusRow(item, `${labels[item.kind]} ${shortened(item.name, 80)}`));
  const columns = ['Item', 'Status', 'What was seen', 'Count'];
  return statusTable('Checklist', columns, worstFirst(rows), ({ evidence }) => [
    evidence ? evidenceText(evidence) : '',
  ]);
}

/** What the run did not check, apart from the warnings in the banner. */
export function gapList(run: TestRun): Html | undefined {
  const items = textsAt('detail', runGaps(run)).map((text) => html`<li>${prose(shortened(text, 600))}</li>`);
  return items.length === 0 ? undefined : html`<ul>${items}</ul>`;
}
