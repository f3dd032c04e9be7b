// A gate's summary.md, for the CI job page.

import {
  escapedMarkdown,
  fittingMarkdown,
  inCode,
  markdownList,
  verdictIcons,
} from '../../../../reports/files/markdown-text.ts';
import { excusedLines, excusedTitle } from '../../../../reports/model/excused-events.ts';
import { shortened } from '../../../../reports/text/safe-text.ts';
import { campaignParagraphs } from '../../fuzz/reports/campaign-summary.ts';
import { entryLines } from '../../runner/expected-violations.ts';
import { type GateVerdict, imagesOf, testsNotValid } from '../conclude-gate.ts';
import { campaignDirectoryOf } from '../gate-directory.ts';
import { requirementsOf } from '../requirements.ts';
import { type TestOutcome } from '../test-outcome.ts';
import { gateAdvice } from './gate-advice.ts';
import { gateHeadline } from './gate-headline.ts';
import { commandOf, explanationOf, testGroups, testName } from './test-groups.ts';

const maxShownTests = 20;

export function gateSummary(verdict: GateVerdict, directory = '.'): string {
  const { conclusion, sentence, tests, findings, notes, policy, campaign } = verdict;
  const notValid = testsNotValid(tests);
  const images = imagesOf(tests, campaign);
  const rows = testGroups(tests).map(
    ({ texts: [title, ...others] }) => `| ${[escapedMarkdown(title), ...others].join(' | ')} |`,
  );
  const requirements = requirementsOf(policy, tests, campaign).map(
    ({ text, status, evidence }) => `| ${[text, status, evidence].map(escapedMarkdown).join(' | ')} |`,
  );
  return fittingMarkdown([
    `## ${verdictIcons[conclusion]} ${escapedMarkdown(sentence)}`,
    `**${escapedMarkdown(gateHeadline(verdict))}**`,
    ...gateAdvice(verdict).map((line) => `To get a verdict: ${escapedMarkdown(line)}`),
    ...findings.map((line) => escapedMarkdown(line)),
    ...notes.map((note) => `Note: ${escapedMarkdown(note)}`),
    ...notValid.slice(0, maxShownTests).flatMap(testParts),
    ...(notValid.length > maxShownTests ? [`${notValid.length - maxShownTests} more in report.html.`] : []),
    ...(campaign === undefined ? [] : campaignParagraphs(campaign, campaignDirectoryOf(directory))),
    ...markdownList(excusedTitle, excusedLines(verdict.excused, directory)),
    ...(requirements.length === 0
      ? []
      : [
          '### Requirements',
          ['| Requirement | Status | Result |', '|---|---|---|', ...requirements].join('\n'),
        ]),
    ...(rows.length === 0
      ? []
      : [
          '### All tests',
          ['| Test | Environment | Faults | Result |', '|---|---|---|---|', ...rows].join('\n'),
        ]),
    ...(images.length === 0 ? [] : [`Tested images: ${images.map(inCode).join(', ')}`]),
  ]);
}

function testParts(checked: TestOutcome): readonly string[] {
  const icon = { violation: '❌', 'missed-limit': '❌', expected: '✅' } as const;
  return [
    `### ${icon[checked.state as keyof typeof icon] ?? '❔'} ${escapedMarkdown(testName(checked.testCase))}`,
    ...explanationOf(checked).map((line) => escapedMarkdown(shortened(line, 2_000))),
    `Repeat: ${inCode(commandOf(checked.testCase))}`,
    ...entryLines(checked.entries).map(
      (line) => `To accept it, add to \`expectedViolations\`: ${inCode(line)}`,
    ),
  ];
}
