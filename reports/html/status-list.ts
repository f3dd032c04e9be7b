// Lists of things that were met or not, such as the guarantees of a gate.

import { asSentence } from '../model/describe-violation.ts';
import { countText, shortened } from '../text/safe-text.ts';
import { type Html, html, prose } from './escape.ts';
import { folded } from './folded.ts';
import { badge, type Look, validityLooks } from './icons.ts';
import { table } from './table.ts';

export interface StatusRow {
  readonly name: string;
  /** A good tone means that the item is met, and a plain one that it does not count against the verdict. */
  readonly look: Look;
  readonly detail: string;
}

const maxNamed = 6;

/** In the order in which every format shows them. Unless something failed, what held comes first. */
export function byUrgency(
  rows: readonly StatusRow[],
): Record<'failed' | 'met' | 'others', readonly StatusRow[]> {
  const toned = (tone: Look['tone']): readonly StatusRow[] => rows.filter(({ look }) => look.tone === tone);
  return { failed: [...toned('bad'), ...toned('info')], met: toned('good'), others: toned('plain') };
}

/** If something failed, the items that are met are collapsed into one line. `subject` is the title of the first column. */
export function statusList(subject: string, rows: readonly StatusRow[]): Html {
  const { failed, met, others } = byUrgency(rows.map((row) => ({ ...row, detail: asSentence(row.detail) })));
  const tableOf = (caption: string, ...groups: readonly (readonly StatusRow[])[]): Html =>
    statusTable(caption, [subject, 'Status', 'Result'], groups.flat());
  if (failed.length === 0 || met.length === 0) return tableOf(`${subject}s`, failed, met, others);
  const names = met.slice(0, maxNamed).map(({ name }) => shortened(name, 80));
  const summary = html`${badge({ ...validityLooks.valid, word: `${countText(met.length)} met` })} ${prose([...names, ...(met.length > maxNamed ? ['…'] : [])].join(' · '))}`;
  return html`${tableOf(`${subject}s`, failed, others)}
${folded(summary, tableOf(`${subject}s: met`, met))}`;
}

export function statusTable(caption: string, columns: readonly string[], rows: readonly StatusRow[]): Html {
  const cells = rows.map(({ name, look, detail }) => [
    prose(shortened(name, 400)),
    badge(look),
    prose(shortened(detail, 600)),
  ]);
  return html`<div class="statuses">${table(caption, columns, cells, { captioned: false, stacked: true, limit: Infinity })}</div>`;
}
