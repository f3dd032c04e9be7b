// A gate's report.html: what it means for the release, the guarantees, the failures, and a table of all tests with links to their reports.

import { code, commandBlock, type Html, html, prose } from '../../../../reports/html/escape.ts';
import { excusedSection } from '../../../../reports/html/excused-section.ts';
import { factList } from '../../../../reports/html/fact-list.ts';
import { badge, conclusionLooks, type Look } from '../../../../reports/html/icons.ts';
import { summaryPage } from '../../../../reports/html/page.ts';
import { renderSection } from '../../../../reports/html/section.ts';
import { statusList } from '../../../../reports/html/status-list.ts';
import { table } from '../../../../reports/html/table.ts';
import { titledVerdict } from '../../../../reports/html/verdict-heading.ts';
import { asSentence } from '../../../../reports/model/describe-violation.ts';
import { shortened } from '../../../../reports/text/safe-text.ts';
import { durationText, momentOfDay } from '../../../../reports/text/time-text.ts';
import { reasonOf } from '../../../run/verdict/verdict-sentence.ts';
import { type Campaign, newFindings } from '../../fuzz/campaign.ts';
import { campaignKind } from '../../fuzz/campaign-directory.ts';
import { mutantClause } from '../../fuzz/reports/breakage.ts';
import { scopeLines, subjectText } from '../../fuzz/reports/campaign-facts.ts';
import { campaignFacts, campaignStyle } from '../../fuzz/reports/campaign-page.ts';
import { coverageLines } from '../../fuzz/reports/coverage-facts.ts';
import { findingList } from '../../fuzz/reports/finding-list.ts';
import type { FindingPictures } from '../../fuzz/reports/finding-pictures.ts';
import { entryLines } from '../../runner/expected-violations.ts';
import { nodeLogBlock } from '../../runner/failed-node-log.ts';
import { type GateVerdict, imagesOf, testsNotValid } from '../conclude-gate.ts';
import type { Gate } from '../gate.ts';
import { campaignDirectoryOf } from '../gate-directory.ts';
import { type TestOutcome, type TestState } from '../test-outcome.ts';
import { gateAdvice } from './gate-advice.ts';
import { gateHeadline } from './gate-headline.ts';
import { type Guarantee, guaranteesOf } from './guarantees.ts';
import { commandOf, explanationOf, mutantOf, testGroups, testName, whyCommandOf } from './test-groups.ts';

const seedListStyle = `.seeds{display:flex;flex-wrap:wrap;gap:6px}
.seeds a{text-decoration:none}
.seeds a:hover{text-decoration:underline}
.test+.test{border-top:1px solid var(--border);margin-top:18px}
.test h3{margin-top:14px}
.test h4{margin-top:10px}
`;

const looks: Readonly<Record<TestState, Look>> = {
  valid: { mark: 'tick', word: 'valid', tone: 'good' },
  violation: { mark: 'cross', word: 'invalid', tone: 'bad' },
  'missed-limit': { mark: 'cross', word: 'missed a threshold', tone: 'bad' },
  expected: { mark: 'tick', word: 'invalid as expected', tone: 'plain' },
  unknown: { mark: 'question', word: 'unknown', tone: 'info' },
  'harness-failure': { mark: 'warning', word: 'harness failure', tone: 'info' },
  interrupted: { mark: 'stop', word: 'interrupted', tone: 'info' },
  'not-run': { mark: 'dash', word: 'not run', tone: 'plain' },
};

export function gatePage(
  gate: Gate,
  verdict: GateVerdict,
  directory = '.',
  pictures?: FindingPictures,
): string {
  const { tests, conclusion, sentence, campaign } = verdict;
  const place = { directory: campaignDirectoryOf(directory), href: `${campaignKind}/`, pictures };
  const failures = testsNotValid(tests).filter(({ state }) => state !== 'expected');
  const expected = tests.filter(({ state }) => state === 'expected');
  const sections = [
    { id: 'guarantees', title: 'Guarantees', body: () => guaranteeList(verdict) },
    {
      id: 'failures',
      title: 'Failures',
      body: () =>
        failures.length === 0 ? undefined : html`${failures.map((test) => testDetails(test, directory))}`,
    },
    {
      id: 'findings',
      title: 'Found by fuzzing',
      body: () => campaign && findingList(newFindings(campaign), campaign, place),
    },
    excusedSection(verdict.excused),
    {
      id: 'expected',
      title: 'Expected violations',
      body: () =>
        expected.length === 0 ? undefined : html`${expected.map((test) => testDetails(test, directory))}`,
    },
    { id: 'fuzzing', title: 'Fuzz campaign', body: () => campaign && campaignOverview(campaign) },
    {
      id: 'tests',
      title: `All ${unitsOf(gate).toLowerCase()}`,
      body: () => (tests.length === 0 ? undefined : testTable(tests)),
    },
  ].flatMap((section) => renderSection(section)?.markup ?? []);
  return summaryPage({
    title: `${gateHeadline(verdict)} · ${sentence}`,
    look: conclusionLooks[conclusion],
    addedStyle: seedListStyle + campaignStyle,
    banner: banner(gate, verdict),
    sections,
    footer: 'The linked reports are in directories next to this file.',
  });
}

function banner(gate: Gate, verdict: GateVerdict): Html {
  const { tests, conclusion, part, findings, notes } = verdict;
  const look = conclusionLooks[conclusion];
  const attempts = Object.values(gate.results).flatMap((result) => result.attempts);
  const retries = tests.reduce((sum, each) => sum + each.retries, 0);
  const images = imagesOf(tests, gate.campaign);
  const remarks = [
    ...gateAdvice(verdict).map((line) => ['To get a verdict', asSentence(shortened(line, 600))] as const),
    ...notes.map((note) => ['Note', note] as const),
  ];
  return html`<header class="banner ${look.tone}">
<p class="eyebrow">Faultline · ${gate.isRepetition === true ? 'repeated test' : 'gate'} · ${momentOfDay(gate.startedAt)}${part === undefined ? '' : ` · ${part}`}</p>
${titledVerdict(conclusion, gateHeadline(verdict), verdict.reason)}
${remarks.length === 0 ? undefined : html`<ul class="warnings">${remarks.map(([label, text]) => html`<li><strong>${label}</strong>: ${prose(text)}</li>`)}</ul>`}
${findings.map((line) => html`<p>${prose(line)}</p>`)}
${factList([
  ...(tests.length === 0 && gate.campaign !== undefined ? [] : [[unitsOf(gate), tests.length] as const]),
  ...(gate.campaign === undefined ? [] : [['Fuzz trials', gate.campaign.trials] as const]),
  [
    'Total run time',
    durationText(attempts.reduce((sum, { ms }) => sum + ms, gate.campaign?.elapsedMs ?? 0) * 1e6),
  ],
  ...(retries === 0 ? [] : [['Retries after harness failures', retries] as const]),
])}
${images.length === 0 ? undefined : html`<p>Tested images: ${images.map((image) => html`${code(image)} `)}</p>`}
</header>`;
}

function campaignOverview(campaign: Campaign): Html {
  const known = campaign.findings.filter(({ accepted }) => accepted !== undefined);
  const lines = [
    subjectText(campaign),
    ...known.map(({ signature, accepted }) => `known finding ${signature}, ${accepted}`),
    ...scopeLines(campaign),
    ...coverageLines(campaign),
  ];
  return html`${campaignFacts(campaign)}
<ul>${lines.map((line) => html`<li>${prose(shortened(line, 600))}</li>`)}</ul>
<p><a href="${campaignKind}/report.html">Open the campaign's report</a></p>`;
}

function unitsOf({ isRepetition }: Gate): string {
  return isRepetition === true ? 'Runs' : 'Tests';
}

function testTable(tests: readonly TestOutcome[]): Html {
  return table(
    'Runs by combination',
    ['Test', 'Environment', 'Faults', 'Result', 'Runs'].map((title) => ({ title })),
    testGroups(tests).map(({ texts: [title, ...others], tests: group }) => [
      prose(title),
      ...others,
      html`<span class="seeds">${group.map(testLink)}</span>`,
    ]),
    { captioned: false, stacked: true },
  );
}

function testLink({ testCase, state, attempt }: TestOutcome): Html {
  const look = looks[state];
  const word = `seed ${testCase.seed}${state === 'valid' ? '' : `: ${look.word}`}`;
  const shown = badge({ ...look, word });
  return attempt?.folder === undefined
    ? shown
    : html`<a href="${reportOf(attempt.folder)}" aria-label="seed ${testCase.seed}: ${look.word}">${shown}</a>`;
}

/** Relative, so that the directory can be moved. */
function reportOf(directory: string): string {
  return `${directory.split('/').map(encodeURIComponent).join('/')}/report.html`;
}

function testDetails(outcome: TestOutcome, directory: string): Html {
  const { testCase, state, attempt } = outcome;
  // The badge has the verdict. The run of a test that missed a threshold is valid, so its note comes first.
  const [, ...notes] = explanationOf(outcome);
  const lines =
    state === 'missed-limit' ? notes : [attempt === undefined ? state : reasonOf(attempt), ...notes];
  const why = whyCommandOf(outcome, directory);
  const mutant = mutantClause(mutantOf(testCase));
  return html`<article class="test"><h3>${badge(looks[state])} ${prose(testName(testCase) + mutant)}</h3>
${lines.map((line) => html`<p>${prose(asSentence(shortened(line, 2_000)))}</p>`)}
${nodeLogBlock(attempt?.log)}
${attempt?.folder === undefined ? undefined : html`<p><a href="${reportOf(attempt.folder)}">Open the report</a></p>`}
${why === undefined ? undefined : html`<h4>Find the cause</h4>${commandBlock(why)}`}
<h4>Repeat it</h4>${commandBlock(commandOf(testCase))}${entryLines(outcome.entries).map((line) => html`<p>To accept it, add to <code>expectedViolations</code>:</p>${commandBlock(line)}`)}</article>`;
}

const guaranteeLooks: Readonly<Record<Guarantee['status'], Omit<Look, 'word'>>> = {
  violated: { mark: 'cross', tone: 'bad' },
  'not met': { mark: 'cross', tone: 'bad' },
  'not shown': { mark: 'question', tone: 'info' },
  'not checked': { mark: 'dash', tone: 'plain' },
  accepted: { mark: 'warning', tone: 'plain' },
  met: { mark: 'tick', tone: 'good' },
};

function guaranteeList(verdict: GateVerdict): Html {
  const rows = guaranteesOf(verdict).map(({ text, status, evidence }) => ({
    name: text,
    look: { ...guaranteeLooks[status], word: status },
    detail: asSentence(evidence),
  }));
  return statusList('Guarantees', ['Guarantee', 'Status', 'Result'], rows);
}
