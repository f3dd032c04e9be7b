// summary.md of a gate, for the page of a CI job.

import {
  escapedMarkdown,
  fittingMarkdown,
  inCode,
  verdictIcons,
} from '../../../../reports/files/markdown-text.ts';
import { shortened } from '../../../../reports/text/safe-text.ts';
import { type CellOutcome, type GateVerdict, imagesOf, troubledCells } from '../conclude-gate.ts';
import { entryLines } from '../expected-violations.ts';
import { requirementsOf } from '../requirements.ts';
import { cellGroups, cellName, commandOf, explanationOf } from './cell-groups.ts';

const shownCells = 20;

export function gateSummary({ conclusion, sentence, cells, findings, notes, policy }: GateVerdict): string {
  const troubled = troubledCells(cells);
  const images = imagesOf(cells);
  const rows = cellGroups(cells).map(
    ({ texts: [title, ...others] }) => `| ${[escapedMarkdown(title), ...others].join(' | ')} |`,
  );
  const requirements = requirementsOf(policy, cells).map(
    ({ text, status, evidence }) => `| ${[text, status, evidence].map(escapedMarkdown).join(' | ')} |`,
  );
  return fittingMarkdown([
    `## ${verdictIcons[conclusion]} ${escapedMarkdown(sentence)}`,
    ...findings.map((line) => escapedMarkdown(line)),
    ...notes.map((note) => `Note: ${escapedMarkdown(note)}`),
    ...troubled.slice(0, shownCells).flatMap(cellParts),
    ...(troubled.length > shownCells ? [`${troubled.length - shownCells} more in report.html.`] : []),
    ...(requirements.length === 0
      ? []
      : [
          '### Requirements',
          ['| Requirement | Status | Result |', '|---|---|---|', ...requirements].join('\n'),
        ]),
    '### All tests',
    ['| Test | Environment | Faults | Result |', '|---|---|---|---|', ...rows].join('\n'),
    ...(images.length === 0 ? [] : [`Tested images: ${images.map(inCode).join(', ')}`]),
  ]);
}

function cellParts(checked: CellOutcome): readonly string[] {
  const icon = { violation: '❌', 'missed-limit': '❌', expected: '✅' } as const;
  return [
    `### ${icon[checked.state as keyof typeof icon] ?? '❔'} ${escapedMarkdown(cellName(checked.cell))}`,
    ...explanationOf(checked).map((line) => escapedMarkdown(shortened(line, 2_000))),
    `Repeat: ${inCode(commandOf(checked.cell))}`,
    ...entryLines(checked.entries).map(
      (line) => `To accept it, add to \`expectedViolations\`: ${inCode(line)}`,
    ),
  ];
}
