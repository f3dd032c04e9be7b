// The verdict for a terminal: the sentence, the counterexample in words, the faults, and the next commands. It is plain text
// without colors, and safe to print whatever was recorded.

import type { Counterexample } from '../../../checkers/counterexample.ts';
import { shellWords } from '../../../harness/core/process/shell-words.ts';
import type { TestRun } from '../../../harness/run-directory/finished-run.ts';
import { reportLink } from '../../text/report-link.ts';
import { safeLine, shortened, singleLine } from '../../text/safe-text.ts';
import { watchDiagram } from '../../violations/watch.ts';
import { canMinimize } from '../cause/can-minimize.ts';
import { operationNumber } from '../operations/operation-numbers.ts';
import { isImported } from '../operations/run-facts.ts';
import { counterexampleTitle, furtherViolations, withoutShape } from '../violation/describe-violation.ts';
import { drawnOperations, proofIds } from '../violation/mentioned-operations.ts';
import { raftParts } from '../violation/raft-steps.ts';
import { textDiagram } from '../violation/text-diagram.ts';
import { raftAdviceParagraph } from './raft-advice.ts';
import { scenarioSteps } from './scenario-steps.ts';
import {
  factLines,
  incidentParts,
  lineOf,
  list,
  type Part,
  remarkParts,
  repeatedSections,
  verdictParts,
  violationParts,
} from './verdict-parts.ts';

const maxListed = 10;
const maxSteps = 30;
/** A text diagram has little room for operations outside the counterexample. */
const maxCited = 3;

/** Several lines without a final newline. `directory` is the run directory, if there is one. Without its report, the text lists the details too. Never throws. */
export function verdictText(
  run: TestRun,
  directory?: string,
  isVerbose = false,
  hasReport = directory !== undefined,
): string {
  if (run.verdict.conclusion === 'harness-failure' && run.history.length === 0)
    return failedStartText(run, directory, hasReport);
  const [first] = run.result.counterexamples ?? [];
  return joinSafely([
    () => summaryLines(run),
    () =>
      first === undefined
        ? []
        : ['', ...plainLines(violationParts(first, run, ['causes', ...repeatedSections(first)]))],
    () => (first === undefined ? [] : furtherLines(run, 1)),
    () => raftLines(run),
    () =>
      [...incidentParts(run), ...remarkParts(run, { listsDetails: isVerbose || !hasReport })].flatMap(
        (part) => ['', ...plainLines([part])],
      ),
    () => raftAdviceParagraph(run),
    // A counterexample shows the steps that matter.
    () => (first === undefined ? stepLines(run) : []),
    () => ['', ...factLines(run)],
    () => ['', ...nextLines(run, directory, hasReport)],
  ]);
}

/** There is nothing to count or to check. */
function failedStartText(run: TestRun, directory: string | undefined, hasReport: boolean): string {
  const { sentence, advice = [] } = run.verdict;
  return joinSafely([
    () => [safeLine(shortened(sentence, 2_000))],
    () => plainLines(list('To get a verdict, try', advice)),
    () =>
      [...incidentParts(run), ...list('Warnings', run.notes ?? [])].flatMap((part) => [
        '',
        ...plainLines([part]),
      ]),
    () => ['', ...nextLines(run, directory, hasReport)],
  ]);
}

/** The first counterexample in words and as a diagram, and one line for each of the others. No final newline. */
export function explanationText(run: TestRun): string {
  const [first, ...rest] = run.result.counterexamples ?? [];
  const others = rest.slice(0, maxListed);
  if (first === undefined) {
    const isInvalid = run.result.validity === 'invalid';
    const why = isInvalid
      ? 'This check gives no counterexample.'
      : 'Nothing to explain: the verdict is not invalid.';
    return joinSafely([
      () => summaryLines(run),
      () => (run.watched?.raft === undefined ? ['', why] : raftLines(run)),
      () => plainLines(remarkParts(run)),
    ]);
  }
  const otherLines = others.map((each) => `${counterexampleTitle(each)}: ${lineOf(withoutShape(each))}`);
  return joinSafely([
    () => summaryLines(run),
    () => ['', `${counterexampleTitle(first)}:`, '', ...diagramOf(first, run).map((line) => `  ${line}`), ''],
    () => plainLines(violationParts(first, run)),
    () =>
      others.length === 0 ? [] : ['', ...plainLines([{ title: 'Other violations', lines: otherLines }])],
    () => furtherLines(run, 1 + others.length),
    () => raftLines(run),
    () => plainLines(remarkParts(run)),
  ]);
}

function stepLines(run: TestRun): string[] {
  const lines = scenarioSteps(run, maxSteps);
  return lines.length === 0 ? [] : ['', ...plainLines([{ title: 'Steps', lines }])];
}

function raftLines(run: TestRun): string[] {
  return raftParts(run).flatMap((part) => ['', ...plainLines([part])]);
}

/** An error in one part does not affect the others. */
function joinSafely(parts: readonly (() => readonly string[])[]): string {
  return parts
    .flatMap((part) => {
      try {
        return part();
      } catch (error) {
        return [
          `(A part of this text is missing because of an error: ${safeLine(shortened(String(error), 300))})`,
        ];
      }
    })
    .map(singleLine)
    .join('\n');
}

export function plainLines(parts: readonly Part[]): string[] {
  return parts.flatMap((part) =>
    typeof part === 'string' ? [part] : [`${part.title}:`, ...part.lines.map((line) => `  - ${line}`)],
  );
}

/** `isMinimal` omits the operations that the proof only cites. */
export function diagramOf(counterexample: Counterexample, { history }: TestRun, isMinimal = false): string[] {
  const { evidence } = counterexample;
  if (evidence?.kind === 'elements' && evidence.watch !== undefined) return watchDiagram(evidence.watch);
  const proof = isMinimal && counterexample.operations.length > 1 ? [] : proofIds(counterexample, history);
  const operations = drawnOperations(
    counterexample,
    counterexample.operations,
    history,
    proof.slice(0, maxCited),
  );
  return textDiagram({ operations, culprit: counterexample.culprit }, (id) =>
    operationNumber(history, id),
  ).map(singleLine);
}

function summaryLines(run: TestRun): string[] {
  return [safeLine(shortened(run.verdict.sentence, 2_000)), ...plainLines(verdictParts(run))];
}

function furtherLines(run: TestRun, shown: number): string[] {
  // An imported history has no run directory with reports.
  const where = isImported(run) ? 'the output of --report and --json' : 'report.html and results.json';
  const lines = furtherViolations(run.result, shown, where);
  return lines.length === 0 ? [] : ['', ...lines];
}

function nextLines(run: TestRun, directory: string | undefined, hasReport: boolean): string[] {
  const { plan } = run;
  return [
    ...(plan.command === '' ? [] : [`Repeat:  ${singleLine(plan.command)}`]),
    ...(directory === undefined
      ? []
      : [
          ...(run.history.length === 0
            ? []
            : [`Check:   ${singleLine(shellWords(['faultline', 'check', directory]))}`]),
          ...(canMinimize(run)
            ? [`Cause:   ${singleLine(shellWords(['faultline', 'why', directory]))}`]
            : []),
          `Report:  ${reportLink(directory, hasReport)}`,
        ]),
  ];
}
