// Renders a comparison of scorecards for the terminal.

import { textTable } from '../../../reports/text/text-table.ts';
import { type ComparedFigure, type Comparison, differencesTitle } from './comparison.ts';
import { standingLabels } from './conclude-scorecard.ts';

/** Lines without a final newline. */
export function comparisonText({ systems, rows, note }: Comparison): string {
  const lines: readonly (string | readonly string[])[] = [
    ['', ...systems, differencesTitle],
    ...rows.flatMap(({ title, cells, measured, differences }) => {
      const labels = new Set(cells.flatMap(({ figures }) => figures.map(({ label }) => label)));
      return [
        [title, ...cells.map(({ standing }) => standingLabels[standing])],
        // A string, unlike a row of cells, spans the whole width.
        ...(measured === undefined ? [] : [`  ${measured}`]),
        ...[...labels].map((label) => [
          `  ${label}`,
          ...cells.map(({ figures }) => figureText(figures.find((figure) => figure.label === label))),
          differences[label] ?? '',
        ]),
      ];
    }),
  ];
  const table = textTable(lines.filter((line) => typeof line !== 'string')).values();
  const texts = lines.map((line) => (typeof line === 'string' ? line : (table.next().value ?? '')));
  const hasBetter = rows.some(({ cells }) =>
    cells.some(({ figures }) => figures.some((each) => each.isBetter)),
  );
  return [...texts, ...(hasBetter ? ['* better by more than run-to-run variation'] : []), note ?? []]
    .flat()
    .join('\n');
}

function figureText(figure: ComparedFigure | undefined): string {
  return figure === undefined ? '–' : `${figure.text}${figure.isBetter === true ? ' *' : ''}`;
}
