// Annotations on the page of a GitHub job. GitHub shows at most ten errors and ten warnings of a step and drops the others, so the
// last one of each says how many there are.

import { safeText, shortened } from '../../../../reports/text/safe-text.ts';
import type { CellOutcome, GateVerdict } from '../conclude-gate.ts';
import { cellName, explanationOf } from './cell-groups.ts';

const maxAnnotations = 10;

type Level = 'error' | 'warning' | 'notice';

/** Lines for the standard output of the step. */
export function annotations({ cells, notes, conclusion, part, sentence }: GateVerdict): readonly string[] {
  const about = (level: Level, ...states: readonly CellOutcome['state'][]): readonly string[] =>
    cells
      .filter(({ state }) => states.includes(state))
      .map((each) => annotation(level, cellName(each.cell), explanationOf(each).join('\n')));
  const lines = [
    ...limited('error', about('error', 'violation', 'missed-limit')),
    ...limited('warning', [
      ...about('warning', 'unknown', 'harness-failure'),
      ...notes.map((note) => annotation('warning', 'Faultline', note)),
    ]),
  ];
  if (conclusion !== 'valid') return lines.length > 0 ? lines : [annotation('error', 'Faultline', sentence)];
  // The job is green, and its page should not look as if all cells had passed.
  return part === undefined ? lines : [...lines, annotation('notice', 'Faultline', sentence)];
}

function limited(level: Level, lines: readonly string[]): readonly string[] {
  if (lines.length <= maxAnnotations) return lines;
  const left = lines.length - maxAnnotations + 1;
  return [
    ...lines.slice(0, maxAnnotations - 1),
    annotation(level, 'Faultline', `${left} more are in the report`),
  ];
}

function annotation(level: Level, title: string, text: string): string {
  const data = escaped(safeText(shortened(text, 2_000)));
  return `::${level} title=${escaped(safeText(title)).replaceAll(':', '%3A').replaceAll(',', '%2C')}::${data}`;
}

function escaped(text: string): string {
  return text.replaceAll('%', '%25').replaceAll('\r', '%0D').replaceAll('\n', '%0A');
}
