// Draws measured values: a line for each group with a dot for each value and a mark at the median, and the same as a table.

import { type Html, html } from '../../../reports/html/escape.ts';
import { folded } from '../../../reports/html/folded.ts';
import { paint } from '../../../reports/html/palette.ts';
import { forEachScreen, gridLines, picture, place, ticks } from '../../../reports/html/pictures/time-axis.ts';
import { table } from '../../../reports/html/table.ts';
import { quantile, rangeText, valueText } from './measured-values.ts';
import type { Plot } from './scorecard.ts';
import { medianRange } from './spread.ts';

interface Layout {
  readonly minWidth: number;
  readonly rowHeight: number;
  /** The height above a row for its label. If 0, labels are drawn beside their rows. */
  readonly labelHeight: number;
}

const defaultLayout: Layout = { minWidth: 640, rowHeight: 30, labelHeight: 0 };
const narrowLayout: Layout = { minWidth: 440, rowHeight: 46, labelHeight: 18 };
/** The width from the labels to the right edge. */
const axisWidth = 340;
const characterWidth = 6.4;

/** Shown once per page. */
export const valuesLegend = html`<p class="quiet">In the charts below, each dot is one round, the line is the median, and the bar is the range expected for the median of another run.</p>`;

export function valuesPicture(plot: Plot, isSimulated: boolean): Html | undefined {
  const { title, unit, limit, groups } = plot;
  if (groups.every(({ values }) => values.length === 0)) return undefined;
  return html`<h3>${title}</h3>
${forEachScreen((isNarrow) => draw(plot, isNarrow, isSimulated))}
${limit === undefined ? undefined : html`<p class="quiet">The dashed line is the threshold of ${limit}.</p>`}
${folded(
  'As a table',
  table(
    title,
    [
      { title: '' },
      ...['Rounds', 'Least', 'Median', 'p95', 'Most'].map((name) => ({
        title: name,
        numeric: true as const,
      })),
      { title: 'Prediction interval' },
    ],
    groups.map(({ label, values }) => [
      label,
      values.length,
      ...[0, 0.5, 0.95, 1].map((fraction) =>
        values.length === 0 ? '–' : valueText(quantile(values, fraction), unit),
      ),
      values.length === 0 ? '–' : rangeText(medianRange(values, unit, isSimulated), unit),
    ]),
    { captioned: false, narrow: true },
  ),
)}`;
}

function draw({ title, unit, limit, groups }: Plot, isNarrow: boolean, isSimulated: boolean): Html {
  const { minWidth, rowHeight, labelHeight } = isNarrow ? narrowLayout : defaultLayout;
  const all = groups.flatMap(({ values }) => values);
  const longest = Math.max(...groups.map(({ label }) => label.length));
  const left = isNarrow ? 14 : 20 + longest * characterWidth;
  const width = Math.max(minWidth, left + axisWidth);
  const right = width - 22;
  const max = Math.max(...all, limit ?? 0, unit === 'ratio' ? 1 : 0) * 1.05 || 1;
  const x = (value: number) => place(left + (value / max) * (right - left));
  const bottom = 8 + groups.length * rowHeight;
  const marks = ticks(0, max, 5).map((value) => ({
    x: x(value),
    text: unit === 'ratio' ? String(place(value)) : valueText(value, unit),
  }));
  const rows = groups.map(({ label, values }, i) => {
    const range = values.length === 0 ? undefined : medianRange(values, unit, isSimulated);
    const top = 8 + i * rowHeight;
    const y = top + (rowHeight + labelHeight) / 2;
    const name = isNarrow
      ? html`<text x="${left}" y="${top + 13}" ${paint({ fill: 'text' })}>${label}</text>`
      : html`<text x="${left - 10}" y="${y + 4}" text-anchor="end" ${paint({ fill: 'text' })}>${label}</text>`;
    return html`${name}
${range === undefined ? undefined : html`<path d="M${x(range.min)} ${y}H${x(Math.min(range.max, max))}" stroke-width="12" stroke-opacity="0.5" ${paint({ stroke: 'grid' })}/>`}
${values.map((value) => html`<circle cx="${x(value)}" cy="${y}" r="4.5" fill-opacity="0.45" ${paint({ fill: 'ok' })}/>`)}
${values.length === 0 ? undefined : html`<path d="M${x(quantile(values, 0.5))} ${y - 9}V${y + 9}" stroke-width="2.5" ${paint({ stroke: 'text' })}/>`}`;
  });
  const bound =
    limit === undefined
      ? undefined
      : html`<path d="M${x(limit)} 4V${bottom}" stroke-width="1.5" stroke-dasharray="5 3" ${paint({ stroke: 'bad' })}/>`;
  const content = html`${gridLines(marks, { top: 4, bottom, width })}${rows}${bound}`;
  return picture(title, width, bottom + 22, content, isNarrow);
}
