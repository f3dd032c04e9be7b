// Tables that scroll horizontally if the page is too narrow, and state how many rows are omitted.

import { countText } from '../text/safe-text.ts';
import { type Content, type Html, html } from './escape.ts';

/** A column title. Numeric columns are right-aligned. */
export type Column = string | { readonly title: string; readonly numeric?: true };

export function numbers(...titles: readonly string[]): Column[] {
  return titles.map((title) => ({ title, numeric: true }));
}

export interface TableOptions {
  readonly limit?: number;
  /** False hides the caption visually, if the text above has the same content. */
  readonly captioned?: boolean;
  /** True stacks the cells of each row on a narrow screen, for rows with long cells. */
  readonly stacked?: boolean;
  /** True makes the table only as wide as its content, so that a few columns stay close together. */
  readonly narrow?: boolean;
}

export function table(
  caption: string,
  columns: readonly Column[],
  rows: readonly (readonly Content[])[],
  { limit = 500, captioned = true, stacked = false, narrow = false }: TableOptions = {},
): Html {
  const shown = rows.slice(0, limit);
  const omitted = rows.length - shown.length;
  return html`<div class="scroll" tabindex="0" role="group" aria-label="${caption}"><table${stacked ? html` class="stacked"` : narrow ? html` class="narrow"` : undefined}>
<caption${captioned ? undefined : html` class="unseen"`}>${caption}</caption>
<thead><tr>${columns.map((column) => html`<th scope="col"${numericClass(column)}>${titleOf(column)}</th>`)}</tr></thead>
<tbody>${shown.map(
    (
      row,
    ) => html`<tr>${row.map((cell, i) => html`<td${numericClass(columns[i])}${stacked ? html` data-label="${titleOf(columns[i])}"` : undefined}>${cell}</td>`)}</tr>
`,
  )}</tbody></table></div>
${omitted > 0 ? html`<p class="quiet">${countText(omitted)} more rows are not shown.</p>` : undefined}`;
}

function titleOf(column: Column = ''): string {
  return typeof column === 'string' ? column : column.title;
}

function numericClass(column: Column = ''): Html | undefined {
  return typeof column !== 'string' && column.numeric ? html` class="n"` : undefined;
}

const maxPairs = 100;

/** A table of names and values. Column titles are not needed. */
export function pairs(caption: string, rows: readonly (readonly [Content, Content])[]): Html {
  const omitted = rows.length - maxPairs;
  return html`<div class="scroll" tabindex="0" role="group" aria-label="${caption}"><table class="pairs">
<caption>${caption}</caption>
<tbody>${rows.slice(0, maxPairs).map(
    ([name, value]) => html`<tr><th scope="row">${name}</th><td>${value}</td></tr>
`,
  )}</tbody></table></div>
${omitted > 0 ? html`<p class="quiet">${countText(omitted)} more rows are not shown.</p>` : undefined}`;
}
