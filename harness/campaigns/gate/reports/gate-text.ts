// The end of a gate in the terminal: a table of the cells, those that did not pass, the verdict and the next command. It fits 80
// columns.

import { safeLine, shortened } from '../../../../reports/text/safe-text.ts';
import { wrappedText } from '../../../../reports/text/wrap-text.ts';
import { type CellOutcome, type GateVerdict, troubledCells } from '../conclude-gate.ts';
import { entryLines } from '../expected-violations.ts';
import { cellGroups, cellName, commandOf, explanationOf } from './cell-groups.ts';

const width = 80;
const shownCells = 5;

/** Lines without a final newline. `folder` is the folder of the gate. */
export function gateText(verdict: GateVerdict, folder: string): string {
  const { cells, sentence, findings, notes } = verdict;
  const troubled = troubledCells(cells);
  return [
    ...tableLines(cells),
    ...(findings.length === 0 ? [] : ['', ...findings]),
    ...troubled.slice(0, shownCells).flatMap((cell) => ['', ...cellLines(cell, folder)]),
    ...(troubled.length > shownCells ? ['', `${troubled.length - shownCells} more in the report.`] : []),
    ...(notes.length === 0 ? [] : ['', ...notes.map((note) => `Note: ${note}`)]),
    '',
    wrappedText(sentence, width),
    `Report: ${folder}/report.html`,
  ].join('\n');
}

/** A row that is too long for the line continues on the next one. */
function tableLines(cells: readonly CellOutcome[]): readonly string[] {
  const rows = cellGroups(cells).map(({ texts }) => texts);
  const widths = [0, 1, 2].map((i) => Math.min(30, Math.max(...rows.map((row) => row[i]?.length ?? 0))));
  return rows.flatMap((row) => {
    const line = row.map((text, i) => text.padEnd(widths[i] ?? 0)).join('  ');
    return wrappedText(line, width)
      .split('\n')
      .map((part, i) => (i === 0 ? part : `    ${part}`));
  });
}

function cellLines(checked: CellOutcome, folder: string): readonly string[] {
  const { cell, attempt } = checked;
  return [
    wrappedText(`${cellName(cell)}:`, width),
    ...explanationOf(checked).map((line) => wrappedText(`  ${safeLine(shortened(line, 400))}`, width)),
    ...(attempt?.folder === undefined ? [] : [`  Report: ${folder}/${attempt.folder}/report.html`]),
    `  Repeat: ${commandOf(cell)}`,
    ...entryLines(checked.entries).map((line) => `  To accept it, add to expectedViolations: ${line}`),
  ];
}
