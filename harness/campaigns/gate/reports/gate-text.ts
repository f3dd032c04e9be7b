// A gate's terminal summary, in 80 columns: a table of the tests, details of those that are not valid, the verdict and the
// next command.

import { excusedText } from '../../../../reports/text/excused-text.ts';
import { safeLine, shortened } from '../../../../reports/text/safe-text.ts';
import { wrappedText } from '../../../../reports/text/wrap-text.ts';
import { campaignDetails } from '../../fuzz/reports/campaign-text.ts';
import { entryLines } from '../../runner/expected-violations.ts';
import { type GateVerdict, testsNotValid } from '../conclude-gate.ts';
import { campaignDirectoryOf } from '../gate-directory.ts';
import { type TestOutcome } from '../test-outcome.ts';
import { commandOf, explanationOf, testGroups, testName } from './test-groups.ts';

const width = 80;
const maxShownTests = 5;

/** Has no trailing newline. `directory` is the gate's directory. */
export function gateText(verdict: GateVerdict, directory: string): string {
  const { tests, sentence, findings, notes, campaign } = verdict;
  const notValid = testsNotValid(tests);
  return [
    ...tableLines(tests),
    ...(findings.length === 0 ? [] : ['', ...findings.map((line) => wrappedText(line, width))]),
    ...notValid.slice(0, maxShownTests).flatMap((outcome) => ['', ...testLines(outcome, directory)]),
    ...(notValid.length > maxShownTests
      ? ['', `${notValid.length - maxShownTests} more in the report.`]
      : []),
    ...(campaign === undefined ? [] : campaignDetails(campaign, campaignDirectoryOf(directory))),
    ...excusedText(verdict.excused, directory, width),
    ...(notes.length === 0
      ? []
      : ['', ...notes.map((note) => wrappedText(`Note: ${safeLine(note)}`, width))]),
    '',
    wrappedText(safeLine(sentence), width),
    `Report: ${directory}/report.html`,
  ].join('\n');
}

/** A row that is too long for the line continues on the next one. */
function tableLines(tests: readonly TestOutcome[]): readonly string[] {
  const rows = testGroups(tests).map(({ texts }) => texts);
  const widths = [0, 1, 2].map((i) => Math.min(30, Math.max(...rows.map((row) => row[i]?.length ?? 0))));
  return rows.flatMap((row) => {
    const line = row.map((text, i) => text.padEnd(widths[i] ?? 0)).join('  ');
    return wrappedText(line, width)
      .split('\n')
      .map((part, i) => (i === 0 ? part : `    ${part}`));
  });
}

function testLines(checked: TestOutcome, directory: string): readonly string[] {
  const { testCase, attempt } = checked;
  return [
    wrappedText(`${testName(testCase)}:`, width),
    ...explanationOf(checked).map((line) => wrappedText(`  ${safeLine(shortened(line, 400))}`, width)),
    ...(attempt?.folder === undefined ? [] : [`  Report: ${directory}/${attempt.folder}/report.html`]),
    `  Repeat: ${commandOf(testCase)}`,
    ...entryLines(checked.entries).map((line) => `  To accept it, add to expectedViolations: ${line}`),
  ];
}
