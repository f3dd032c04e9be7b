// A table of the items that need attention, above one line that opens to show those that are met.

import { countText, shortened } from '../text/safe-text.ts';
import { type Html, html, prose } from './escape.ts';
import { folded } from './folded.ts';
import { badge, type Look, validityLooks } from './icons.ts';
import { table } from './table.ts';

export interface StatusRow {
  readonly name: string;
  /** A good tone means that the item is met. */
  readonly look: Look;
  readonly detail: string;
}

const maxNamed = 6;

export function statusList(caption: string, columns: readonly string[], rows: readonly StatusRow[]): Html {
  const met = rows.filter(({ look }) => look.tone === 'good');
  const open = rows.filter(({ look }) => look.tone !== 'good');
  const names = met.slice(0, maxNamed).map(({ name }) => shortened(name, 80));
  const summary = html`${badge({ ...validityLooks.valid, word: `${countText(met.length)} met` })} ${prose([...names, ...(met.length > maxNamed ? ['…'] : [])].join(' · '))}`;
  return html`${open.length === 0 ? undefined : statusTable(caption, columns, open)}
${met.length === 0 ? undefined : folded(summary, statusTable(`${caption}: met`, columns, met))}`;
}

export function statusTable(caption: string, columns: readonly string[], rows: readonly StatusRow[]): Html {
  const cells = rows.map(({ name, look, detail }) => [
    prose(shortened(name, 400)),
    badge(look),
    prose(shortened(detail, 600)),
  ]);
  return html`<div class="statuses">${table(caption, columns, cells, { captioned: false, stacked: true, limit: 200 })}</div>`;
}
