// Renders a comparison of scorecards as one self-contained page.

import { momentOfDay } from '../../../checkers/time-text.ts';
import { type Content, type Html, html, prose } from '../../../reports/html/escape.ts';
import { factList } from '../../../reports/html/fact-list.ts';
import { badge } from '../../../reports/html/icons.ts';
import { table } from '../../../reports/html/table.ts';
import { shortened } from '../../../reports/text/safe-text.ts';
import { traitsOf } from '../../core/environment-traits.ts';
import { type ComparedFigure, type ComparedRow, type Comparison, differencesTitle } from './comparison.ts';
import type { Scorecard } from './scorecard.ts';
import { guaranteesPage, standingLooks } from './scorecard-page.ts';
import { valuesLegend, valuesPicture } from './values-picture.ts';

export function comparisonPage(comparison: Comparison, scorecards: readonly Scorecard[]): string {
  const { systems, rows } = comparison;
  const isSimulated = scorecards.every(({ setting }) => traitsOf(setting.environment).hasVirtualTime);
  return guaranteesPage({
    look: { mark: 'dash', word: 'compared', tone: 'info' },
    title: `Compared: ${systems.join(', ')}`,
    eyebrow: 'scorecard comparison',
    facts: factList(
      scorecards.map(({ setting, startedAt }, i) => [
        systems[i] ?? '',
        html`${setting.environment}<small> ${momentOfDay(startedAt)}</small>`,
      ]),
    ),
    sections: [
      { id: 'promises', title: 'Guarantees', body: () => guaranteeTable(comparison) },
      ...rows.map((row) => ({
        id: row.name,
        title: row.title,
        body: () => details(row, systems, isSimulated),
      })),
    ],
    footer:
      'Values are medians, with a prediction interval in parentheses: the range expected for the median of another run on the same machine. Systems differ where the intervals do not overlap.',
  });
}

function guaranteeTable({ systems, rows, note }: Comparison): Html {
  return html`${note === undefined ? undefined : html`<p class="note">${note}</p>`}${table(
    'Guarantees by system',
    ['Guarantee', ...systems, differencesTitle].map((title) => ({ title })),
    rows.flatMap((row) => [
      [
        html`<a href="#${row.name}">${row.title}</a>${row.measured === undefined ? undefined : html`<br><small class="quiet">${row.measured}</small>`}`,
        ...row.cells.map(({ standing }) => badge(standingLooks[standing])),
        '',
      ],
      ...figureRows(row),
    ]),
    { captioned: false, stacked: true },
  )}${valuesLegend}`;
}

function figureRows({ cells, differences }: ComparedRow): readonly (readonly Content[])[] {
  const labels = new Set(cells.flatMap(({ figures }) => figures.map(({ label }) => label)));
  return [...labels].map((label) => [
    html`<span class="quiet">${label}</span>`,
    ...cells.map(({ figures }) => figureContent(figures.find((figure) => figure.label === label))),
    differences[label] ?? '',
  ]);
}

function figureContent(figure: ComparedFigure | undefined): Content {
  if (figure?.isBetter !== true) return figure?.text ?? '–';
  return html`<strong>${figure.text}</strong> ${badge({ mark: 'tick', word: 'better', tone: 'good' })}`;
}

function details({ cells, plot }: ComparedRow, systems: readonly string[], isSimulated: boolean): Html {
  return html`<ul>${cells.map(
    ({ standing, sentence }, i) =>
      html`<li>${systems[i]}: ${badge(standingLooks[standing])} ${prose(shortened(sentence, 600))}</li>`,
  )}</ul>
${plot === undefined ? undefined : valuesPicture(plot, isSimulated)}`;
}
