// Lists of things that were met or not, such as the guarantees of a gate.

import type { ChecklistItem, Goal } from '../../checkers/checklist.ts';
import type { ItemEvidence } from '../../checkers/item-evidence.ts';
import { asSentence } from '../model/violation/describe-violation.ts';
import { countText, shortened } from '../text/safe-text.ts';
import { type Html, html, prose } from './escape.ts';
import { folded } from './folded.ts';
import { badge } from './icons.ts';
import { table } from './table.ts';

/** From worst to best. `accepted`: violated, as `expectedViolations` allows. */
export const statusLooks = {
  violated: { mark: 'cross', tone: 'bad' },
  'not met': { mark: 'cross', tone: 'bad' },
  'not shown': { mark: 'question', tone: 'info' },
  'not checked': { mark: 'dash', tone: 'plain' },
  accepted: { mark: 'warning', tone: 'plain' },
  met: { mark: 'tick', tone: 'good' },
} as const;

export interface StatusRow {
  readonly name: string;
  readonly status: keyof typeof statusLooks;
  readonly detail: string;
  readonly evidence?: ItemEvidence;
  /** Where a met item was put to the test, such as `2 tests and fuzzing`. */
  readonly places?: string;
  /** It describes what the tests did, and not the system. */
  readonly isCoverage?: boolean;
}

/** An item that nothing put to the test is never shown as met. */
export function statusRow(
  { status, detail, evidence }: Omit<ChecklistItem, keyof Goal>,
  name: string,
): StatusRow {
  if (status !== 'met') return { name, detail, status: status === 'not-shown' ? 'not shown' : status };
  return {
    name,
    detail,
    status: evidence?.count === 0 ? 'not checked' : 'met',
    ...(evidence && { evidence }),
  };
}

export function worstFirst<Row extends StatusRow>(rows: readonly Row[]): readonly Row[] {
  return Object.keys(statusLooks).flatMap((status) => rows.filter((row) => row.status === status));
}

/** In the order in which every format shows them. Unless something failed, what held comes first. */
export function byUrgency(rows: readonly StatusRow[]) {
  const toned = (...tones: readonly string[]): readonly StatusRow[] =>
    worstFirst(rows).filter(({ status }) => tones.includes(statusLooks[status].tone));
  return { failed: toned('bad', 'info'), met: toned('good'), others: toned('plain') };
}

function metText(met: readonly StatusRow[], maxNamed: number): string {
  const names = met.slice(0, maxNamed).map(({ name }) => shortened(name, 80));
  return [...names, ...(met.length > maxNamed ? ['…'] : [])].join('; ');
}

/** If something failed, the items that are met are collapsed into one line. `subject` is the title of the first column. */
export function statusList(subject: string, rows: readonly StatusRow[]): Html {
  const { failed, met, others } = byUrgency(rows.map((row) => ({ ...row, detail: asSentence(row.detail) })));
  const columns = [subject, 'Status', 'Result'];
  if (failed.length === 0 || met.length === 0)
    return statusTable(`${subject}s`, columns, [...failed, ...met, ...others]);
  const summary = html`${badge({ ...statusLooks.met, word: `${countText(met.length)} met` })} ${prose(metText(met, 6))}`;
  return html`${statusTable(`${subject}s`, columns, [...failed, ...others])}
${folded(summary, statusTable(`${subject}s: met`, columns, met))}`;
}

/** `more` gives the cells of any further columns. */
export function statusTable(
  caption: string,
  columns: readonly string[],
  rows: readonly StatusRow[],
  more: (row: StatusRow) => readonly string[] = () => [],
): Html {
  const cells = rows.map((row) => [
    prose(shortened(row.name, 400)),
    badge({ ...statusLooks[row.status], word: row.status }),
    prose(shortened(row.detail, 600)),
    ...more(row),
  ]);
  return html`<div class="statuses">${table(caption, columns, cells, { captioned: false, stacked: true })}</div>`;
}
