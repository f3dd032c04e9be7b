// junit.xml of a gate: a test case for each cell, also for those that were not run.

import { junitXml, type RunCase } from '../../../../reports/files/junit-xml.ts';
import { defined } from '../../../core/defined.ts';
import type { CellOutcome, GateVerdict } from '../conclude-gate.ts';
import { entryLines } from '../expected-violations.ts';
import type { Gate } from '../gate.ts';
import { commandOf, explanationOf } from './cell-groups.ts';

export function gateJunit(gate: Gate, { cells, part }: GateVerdict): string {
  return junitXml(
    cells.map((each) => caseOf(each, gate)),
    part,
  );
}

function caseOf(checked: CellOutcome, { startedAt, results, ended }: Gate): RunCase {
  const { cell, attempt } = checked;
  const attempts = results[cell.name]?.attempts ?? [];
  const trouble = troubleOf(checked, ended);
  return {
    ...cell,
    startedAt,
    ms: attempts.reduce((sum, { ms }) => sum + ms, 0),
    ...(trouble !== undefined && { trouble }),
    properties: defined({
      sentence: attempt?.sentence,
      command: commandOf(cell),
      report: attempt?.folder === undefined ? undefined : `${attempt.folder}/report.html`,
      image: attempt?.image,
    }),
    output: explanationOf(checked).slice(1).join('\n'),
  };
}

const kinds = { violation: 'failure', 'missed-limit': 'failure', expected: 'skipped' } as const;

function troubleOf(checked: CellOutcome, ended: Gate['ended']): RunCase['trouble'] {
  const { cell, state, attempt, note } = checked;
  if (state === 'valid') return undefined;
  if (attempt === undefined) {
    const isOnPurpose = ended === 'budget' || ended === 'failure';
    const message = isOnPurpose ? 'skipped: the gate ended before this test' : 'not run';
    return { kind: isOnPurpose ? 'skipped' : 'error', message, text: message };
  }
  const text = [
    ...explanationOf(checked),
    ...attempt.violations.map(
      ({ key, sentence }) => `- ${key === undefined ? '' : `key ${key}: `}${sentence}`,
    ),
    ...(attempt.folder === undefined ? [] : [`Report: ${attempt.folder}/report.html`]),
    `Repeat: ${commandOf(cell)}`,
    ...entryLines(checked.entries).map((line) => `To accept it, add to expectedViolations: ${line}`),
  ].join('\n');
  const message = state === 'violation' ? attempt.sentence : (note ?? attempt.sentence);
  return { kind: kinds[state as keyof typeof kinds] ?? 'error', message, text };
}
