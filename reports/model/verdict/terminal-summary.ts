// The end of a run for a terminal of 24 lines: the picture, the verdict, the report and the next command. Pipes and files get the
// complete text of verdict-text.ts.

import { styleText } from 'node:util';
import type { Conclusion } from '../../../checkers/checklist.ts';
import { plural } from '../../../checkers/plural.ts';
import { durationText } from '../../../checkers/time-text.ts';
import { shellWords } from '../../../harness/core/process/shell-words.ts';
import type { TestRun } from '../../../harness/run-directory/finished-run.ts';
import { safeLine, shortened, singleLine } from '../../text/safe-text.ts';
import { splitTrailingCommand } from '../../text/trailing-command.ts';
import { wrappedText } from '../../text/wrap-text.ts';
import { canMinimize } from '../cause/can-minimize.ts';
import { isImported, isSimulated, okShareText, runFacts } from '../operations/run-facts.ts';
import { asSentence, violationSections } from '../violation/describe-violation.ts';
import { rivalWriters } from '../violation/rival-writers.ts';
import { raftAdviceParagraph } from './raft-advice.ts';
import { answerNotes } from './run-remarks.ts';
import { scenarioSteps } from './scenario-steps.ts';
import { sentenceParts } from './sentence-parts.ts';
import { checkedLine, lineOf, raftLine, remarkParts } from './verdict-parts.ts';
import { diagramOf, plainLines } from './verdict-text.ts';

export interface TerminalInput {
  readonly columns: number;
  /** The run directory, relative to the working directory; absent for a history file. */
  readonly directory?: string;
  /** Whether commands find the run without its name. */
  readonly isLatest: boolean;
  /** Whether the terminal shows colors. */
  readonly colours: boolean;
}

const colorOf: Readonly<Record<Conclusion, 'green' | 'red' | 'yellow'>> = {
  valid: 'green',
  violation: 'red',
  unknown: 'yellow',
  'harness-failure': 'yellow',
  interrupted: 'yellow',
};

/** A taller diagram would push the verdict out of view. */
const maxDiagramLines = 9;
const maxProblems = 2;
const maxWarnings = 8;
const maxAdvice = 3;
const maxLogLines = 5;

/** Several lines without a final newline. */
export function terminalSummary(
  run: TestRun,
  { columns, directory, isLatest, colours }: TerminalInput,
): string {
  const { verdict } = run;
  const { word, claim, story, circumstances } = sentenceParts(verdict, {
    counterexample: run.result.counterexamples?.[0],
    maxLength: 600,
  });
  const wrap = (text: string): string[] => wrappedText(text, columns).split('\n');
  const checked = checkedLine(run);
  const headline = wrap(safeLine(checked === undefined ? word + claim : word + verdict.reason));
  const style = colours ? (['bold', colorOf[verdict.conclusion]] as const) : undefined;
  return [
    ...fittingDiagram(run, columns),
    ...headline.map((line) => (style === undefined ? line : styleText([...style], line, skipStreamCheck))),
    ...rivalWriters(run).flatMap(wrap),
    ...(checked === undefined ? [] : [extentLine(run), raftLine(run) ?? []].flat().flatMap(wrap)),
    ...(story === '' || checked !== undefined ? [] : wrap(asSentence(safeLine(story)))),
    ...(run.result.consistency === undefined ? [] : wrap(safeLine(run.result.consistency.summary))),
    ...(checked === undefined ? wrap(safeLine(circumstances).replace(/^\((.*)\)$/, '$1')) : []),
    ...contextOf(run).flatMap(wrap),
    ...logOfProblem(run).flatMap(wrap),
    ...answerNotes(run).map(lineOf).flatMap(wrap),
    ...plainLines(remarkParts(run, { listsDetails: directory === undefined, maxWarnings })).flatMap(wrap),
    ...raftAdviceParagraph(run),
    '',
    ...(directory === undefined ? [] : [`Report:  ${singleLine(directory)}/report.html`]),
    `Next:    ${nextCommand(run, directory, isLatest)}`,
  ].join('\n');
}

/** The caller has already decided whether to use colors. */
const skipStreamCheck = { validateStream: false } as const;

/** Without a counterexample, a scenario's steps take its place. */
function fittingDiagram(run: TestRun, columns: number): string[] {
  const [counterexample] = run.result.counterexamples ?? [];
  if (counterexample === undefined)
    return scenarioSteps(run, maxDiagramLines).map((line) => `  ${shortened(line, columns - 2)}`);
  const fitting = [false, true]
    .map((isMinimal) => diagramOf(counterexample, run, isMinimal).map((line) => `  ${line}`))
    .find((lines) => lines.length <= maxDiagramLines && lines.every((line) => line.length <= columns));
  return fitting === undefined ? [] : [...fitting, ''];
}

/** What else a user needs to check the verdict. */
function contextOf(run: TestRun): string[] {
  const { result, problems, verdict } = run;
  const [counterexample] = result.counterexamples ?? [];
  if (counterexample !== undefined) {
    if (isImported(run)) return [];
    const sections = violationSections(counterexample, run).filter(({ name }) => name === 'faults');
    return sections.map(({ title, lines }) => `${title}: ${lines.join(' ')}`);
  }
  const advice = (verdict.advice ?? []).filter((line) => commandIn(line) === undefined);
  return [
    ...problems
      .slice(1, 1 + maxProblems)
      .map(({ stage, message }) => safeLine(`${stage}: ${shortened(message, 160)}`)),
    ...advice.slice(0, maxAdvice).map((line) => `- ${asSentence(safeLine(shortened(line, 300)))}`),
  ];
}

function logOfProblem({ problems: [problem], verdict }: TestRun): string[] {
  if (verdict.conclusion !== 'harness-failure' || problem?.log === undefined) return [];
  const lines = problem.log.slice(-maxLogLines).map((line) => `> ${safeLine(shortened(line, 160))}`);
  return [safeLine(`Log of ${problem.node ?? 'the node'}:`), ...lines];
}

/** `3 nodes · 1,551 operations, 86.1 % ok · 26 s`. */
function extentLine(run: TestRun): string {
  const { nodes, hasFixedPrimary } = run.plan;
  const facts = runFacts(run.history);
  return [
    plural(nodes.length, 'node') + (hasFixedPrimary ? ', fixed primary' : ''),
    `${plural(facts.operations, 'operation')}, ${okShareText(facts)} ok`,
    durationText(facts.end) + (isSimulated(run) ? ' simulated' : ''),
  ].join(' · ');
}

function commandIn(advice: string): string | undefined {
  return splitTrailingCommand(advice).command;
}

function nextCommand(run: TestRun, directory: string | undefined, isLatest: boolean): string {
  const continuation = run.verdict.advice?.map(commandIn).find((command) => command !== undefined);
  if (continuation !== undefined) return singleLine(continuation);
  if (directory === undefined) return `${singleLine(run.plan.command)} --report report.html`;
  return singleLine(shellWords(['faultline', mostUsefulCommand(run), ...(isLatest ? [] : [directory])]));
}

/** Without a counterexample, `explain` would only repeat the verdict. */
function mostUsefulCommand(run: TestRun): 'why' | 'explain' | 'open' {
  if (canMinimize(run)) return 'why';
  return run.result.counterexamples?.[0] === undefined ? 'open' : 'explain';
}
