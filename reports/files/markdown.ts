// summary.md: the verdict as a CI job summary.

import type { TestRun } from '../../harness/run-directory/finished-run.ts';
import { logLineText } from '../model/cause/evidence-lines.ts';
import { counterexampleLogs, type NearLog, otherViolationLogs } from '../model/logs/nearest-lines.ts';
import {
  factLines,
  type Part,
  problemParts,
  remarkParts,
  repeatedSections,
  verdictParts,
  violationParts,
} from '../model/verdict/verdict-parts.ts';
import { diagramOf } from '../model/verdict/verdict-text.ts';
import { counterexampleTitle, furtherViolations } from '../model/violation/describe-violation.ts';
import { raftParts } from '../model/violation/raft-steps.ts';
import type { Report } from '../report.ts';
import { shortened } from '../text/safe-text.ts';
import {
  assertionParts,
  causeParts,
  courseParts,
  evidenceFiles,
  fixCheck,
  originalSummary,
} from './handover.ts';
import { codeBlock, escapedMarkdown, fittingMarkdown, inCode, verdictIcons } from './markdown-text.ts';

export const markdownReport: Report = {
  name: 'markdown',
  render: (run) => [{ path: 'summary.md', content: summary(run) }],
};

function summary(run: TestRun): string {
  const { verdict, plan, result } = run;
  const counterexamples = (result.counterexamples ?? []).slice(0, 1);
  const isInvalid = verdict.conclusion === 'violation';
  // The command comes before parts that may be long, so that it is never cut off.
  return fittingMarkdown([
    `## ${verdictIcons[verdict.conclusion]} ${escapedMarkdown(shortened(verdict.sentence, 2_000))}`,
    ...(plan.mutant === undefined
      ? []
      : [`**Mutant ${inCode(plan.mutant)}**: this system has an injected bug.`]),
    ...[...verdictParts(run), ...remarkParts(run)].map(markdownOf),
    ...factLines(run).map(escapedMarkdown),
    ...(plan.command === '' ? [] : [`Repeat: ${inCode(plan.command)}`]),
    ...(isInvalid ? nextSteps(run) : []),
    ...(isInvalid ? [...causeParts(run), ...courseParts(run), ...assertionParts(run)].map(markdownOf) : []),
    ...raftParts(run).map(markdownOf),
    ...counterexamples.flatMap((each) => [
      `### ${escapedMarkdown(counterexampleTitle(each))}`,
      codeBlock(diagramOf(each, run)),
      ...violationParts(each, run, repeatedSections(each)).map(markdownOf),
      ...counterexampleLogs(run, each).map(logBlock),
    ]),
    ...furtherViolations(result, counterexamples.length, 'report.html'),
    ...otherViolationLogs(run).map(logBlock),
    ...problemParts(run).map(markdownOf),
  ]);
}

function nextSteps(run: TestRun): readonly string[] {
  const directory = run.watched?.directory;
  const files = evidenceFiles(run).map(inCode).join(', ');
  return [...fixLines(run), ...(directory === undefined ? [] : [`Files in ${inCode(directory)}: ${files}.`])];
}

function fixLines(run: TestRun): readonly string[] {
  const original = originalSummary(run);
  if (original !== undefined)
    return [`This run may be too short to be valid. To check a fix, use the command in ${inCode(original)}.`];
  const command = fixCheck(run);
  return command === undefined
    ? []
    : [`Check a fix (exits with 0 if every run is valid): ${inCode(command)}`];
}

function logBlock({ title, lines }: NearLog): string {
  return `**${escapedMarkdown(title)}**\n\n${codeBlock(lines.map(logLineText))}`;
}

function markdownOf(part: Part): string {
  if (typeof part === 'string') return escapedMarkdown(part);
  const items = part.lines.map((line) => `- ${escapedMarkdown(line)}`);
  return `**${escapedMarkdown(part.title)}**\n\n${items.join('\n')}`;
}
