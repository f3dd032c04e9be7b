// summary.md: the verdict as a CI job summary.

import type { TestRun } from '../../harness/run-directory/finished-run.ts';
import {
  factLines,
  incidentParts,
  type Part,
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
import { codeBlock, escapedMarkdown, fittingMarkdown, inCode, verdictIcons } from './markdown-text.ts';

export const markdownReport: Report = {
  name: 'markdown',
  render: (run) => [{ path: 'summary.md', content: summary(run) }],
};

function summary(run: TestRun): string {
  const { verdict, plan, result } = run;
  const counterexamples = (result.counterexamples ?? []).slice(0, 1);
  // The command comes before parts that may be long, so that it is never cut off.
  return fittingMarkdown([
    `## ${verdictIcons[verdict.conclusion]} ${escapedMarkdown(shortened(verdict.sentence, 2_000))}`,
    ...(plan.mutant === undefined
      ? []
      : [`**Mutant ${inCode(plan.mutant)}**: this system has an injected bug.`]),
    ...[...verdictParts(run), ...remarkParts(run)].map(markdownOf),
    ...factLines(run).map(escapedMarkdown),
    ...(plan.command === '' ? [] : [`Repeat: ${inCode(plan.command)}`]),
    ...raftParts(run).map(markdownOf),
    ...counterexamples.flatMap((each) => [
      `### ${escapedMarkdown(counterexampleTitle(each))}`,
      codeBlock(diagramOf(each, run)),
      ...violationParts(each, run, repeatedSections(each)).map(markdownOf),
    ]),
    ...furtherViolations(result, counterexamples.length, 'report.html'),
    ...incidentParts(run).map(markdownOf),
  ]);
}

function markdownOf(part: Part): string {
  if (typeof part === 'string') return escapedMarkdown(part);
  const items = part.lines.map((line) => `- ${escapedMarkdown(line)}`);
  return `**${escapedMarkdown(part.title)}**\n\n${items.join('\n')}`;
}
