// A campaign's report.html: its distinct findings, the trials without a verdict, what was exercised, and findings over time.

import { plural } from '../../../../checkers/plural.ts';
import { code, commandBlock, type Html, html, prose } from '../../../../reports/html/escape.ts';
import { badge, conclusionLooks } from '../../../../reports/html/icons.ts';
import { summaryPage } from '../../../../reports/html/page.ts';
import { renderSection } from '../../../../reports/html/section.ts';
import { factList, folded, numbers, table } from '../../../../reports/html/table.ts';
import { verdictHeading } from '../../../../reports/html/verdict-heading.ts';
import { asSentence } from '../../../../reports/model/describe-violation.ts';
import { countText, shortened } from '../../../../reports/text/safe-text.ts';
import { durationText, momentOfDay } from '../../../../reports/text/time-text.ts';
import {
  type Campaign,
  type CampaignFinding,
  decidedTrials,
  type ExampleTrial,
  newFindings,
} from '../campaign.ts';
import {
  acceptingEntry,
  type Dimension,
  dimensionsOf,
  findingCommands,
  findingRemarks,
  notesOf,
  shownTrial,
  subjectText,
  testText,
  timingFigures,
} from './campaign-facts.ts';
import { coverageSection, coverageStyle } from './coverage-section.ts';
import { discoveryPicture } from './discovery-picture.ts';

export const campaignStyle = `.finding+.finding{border-top:1px solid var(--border);margin-top:14px}
.finding h3{margin-top:14px;overflow-wrap:anywhere}
.finding p{overflow-wrap:anywhere}
.finding .facts dd{font-size:15px}
.finding h4{margin-top:10px}
.counts{display:flex;flex-wrap:wrap;gap:6px;list-style:none;padding:0}
section .counts li{margin:0;padding:1px 10px;border:1px solid var(--border);border-radius:8px}
.counts small{color:var(--muted)}
section .never li{background:var(--infoTint);border-color:var(--info)}
`;

/** With more findings than this, a table lists them first, and their commands are folded. */
const maxUnfolded = 3;

/** Where a page finds the campaign's directory. */
export interface CampaignPlace {
  /** For commands. */
  readonly directory: string;
  /** For links: empty, or a relative path that ends in a slash. */
  readonly href: string;
}

export function campaignPage(campaign: Campaign, directory: string): string {
  const { conclusion, sentence } = campaign.verdict;
  const place = { directory, href: '' };
  const known = campaign.findings.filter(({ accepted }) => accepted !== undefined);
  const sections = [
    { id: 'findings', title: 'Findings', body: () => findingList(newFindings(campaign), campaign, place) },
    { id: 'known', title: 'Known findings', body: () => findingList(known, campaign, place) },
    { id: 'no-verdict', title: 'Trials without a verdict', body: () => reasonTable(campaign, place) },
    { id: 'exercised', title: 'What was exercised', body: () => exercised(campaign) },
    { id: 'timing', title: 'Measured timing', body: () => timingSection(campaign) },
    { id: 'functions', title: 'Function coverage', body: () => coverageSection(campaign) },
    { id: 'over-time', title: 'Findings over time', body: () => discoveryPicture(campaign) },
  ].flatMap((section) => renderSection(section)?.markup ?? []);
  return summaryPage({
    title: sentence,
    look: conclusionLooks[conclusion],
    addedStyle: campaignStyle + coverageStyle,
    banner: banner(campaign),
    sections,
    footer: 'The linked reports are in runs/, next to this file.',
  });
}

function banner(campaign: Campaign): Html {
  const { conclusion, sentence } = campaign.verdict;
  const notes = notesOf(campaign);
  return html`<header class="banner ${conclusionLooks[conclusion].tone}">
<p class="eyebrow">Faultline · fuzz campaign · ${prose(subjectText(campaign))} · ${momentOfDay(campaign.startedAt)}</p>
${verdictHeading(conclusion, sentence)}
${notes.length === 0 ? undefined : html`<ul class="warnings">${notes.map((note) => html`<li><strong>Note</strong>: ${prose(shortened(note, 600))}</li>`)}</ul>`}
${campaignFacts(campaign)}
</header>`;
}

export function campaignFacts(campaign: Campaign): Html {
  const { trials, validTrials, elapsedMs, simulatedMs } = campaign;
  const decided = decidedTrials(campaign);
  const times = [['Duration', elapsedMs] as const, ['Simulated time', simulatedMs] as const];
  return factList([
    ['Trials', countText(trials)],
    ['Valid', countText(validTrials)],
    ['Invalid', countText(decided - validTrials)],
    ['Without a verdict', countText(trials - decided)],
    ...times.filter(([, ms]) => ms > 0).map(([name, ms]) => [name, durationText(ms * 1e6)] as const),
  ]);
}

/** Undefined if there are none. */
export function findingList(
  findings: readonly CampaignFinding[],
  campaign: Campaign,
  place: CampaignPlace,
): Html | undefined {
  if (findings.length === 0) return undefined;
  const isShort = findings.length <= maxUnfolded;
  const idOf = (finding: CampaignFinding): string => `finding-${campaign.findings.indexOf(finding) + 1}`;
  const rows = findings.map((finding) => [
    html`<a href="#${idOf(finding)}">${prose(shortened(finding.signature, 140))}</a>`,
    countText(finding.trials),
    finding.first.seed,
  ]);
  const overview = table('Findings', ['Signature', ...numbers('Trials', 'First seed')], rows, {
    captioned: false,
  });
  return html`${isShort ? undefined : overview}${findings.map(
    (finding) =>
      html`<article class="finding" id="${idOf(finding)}">${findingDetails(finding, campaign, place, isShort)}</article>`,
  )}`;
}

function findingDetails(
  finding: CampaignFinding,
  campaign: Campaign,
  place: CampaignPlace,
  isOpen: boolean,
): Html {
  const { signature, trials, first, shortest, accepted } = finding;
  const shown = shownTrial(finding);
  const isNew = accepted === undefined;
  const look = isNew
    ? ({ mark: 'cross', word: 'invalid', tone: 'bad' } as const)
    : ({ mark: 'tick', word: 'known', tone: 'plain' } as const);
  const length =
    shortest.operations === undefined
      ? undefined
      : html` <small>${plural(shortest.operations, 'operation')}</small>`;
  const commands = html`${findingCommands(finding, campaign, place.directory).map(([label, command]) => html`<h4>${label}</h4>${commandBlock(command)}`)}${
    isNew
      ? html`<h4>Accept it in <code>expectedViolations</code></h4>${commandBlock(acceptingEntry(finding, campaign))}`
      : undefined
  }`;
  return html`<h3>${badge(look)} ${code(shortened(signature, 200))}</h3>
<p>${prose(asSentence(shortened(shown.sentence, 2_000)))}</p>
${factList([
  ['Trials', html`${countText(trials)} <small>of ${countText(campaign.trials)}</small>`],
  ['First run', trialLink(first, place)],
  ['Shortest run', html`${trialLink(shortest, place)}${length}`],
  ['Its workload and faults', prose(testText(shortest))],
])}
${findingRemarks(finding, campaign).map((remark) => html`<p class="quiet">${prose(asSentence(shortened(remark, 600)))}</p>`)}
${folded('Commands', commands, isOpen && isNew)}`;
}

function trialLink({ seed, run }: ExampleTrial, { href }: CampaignPlace): Html {
  return run === undefined ? html`seed ${seed}` : html`<a href="${href}${run}/report.html">seed ${seed}</a>`;
}

function reasonTable({ withoutVerdict }: Campaign, place: CampaignPlace): Html | undefined {
  if (withoutVerdict.length === 0) return undefined;
  const rows = withoutVerdict.map(({ trials, isHarnessFailure, example }) => [
    html`${isHarnessFailure ? html`<strong>Harness failure</strong>: ` : undefined}${prose(asSentence(shortened(example.sentence, 600)))}`,
    countText(trials),
    trialLink(example, place),
  ]);
  return table('Trials without a verdict', ['Reason', ...numbers('Trials'), 'Example'], rows, {
    captioned: false,
    stacked: true,
  });
}

function exercised(campaign: Campaign): Html | undefined {
  const dimensions = dimensionsOf(campaign);
  if (dimensions.length === 0) return undefined;
  return html`<p class="quiet">The numbers count trials that reached a verdict.</p>${dimensions.map(dimensionList)}`;
}

function timingSection({ timing }: Campaign): Html | undefined {
  if (timing === undefined) return undefined;
  return html`<p class="quiet">A short run measured these, rounded up. The length of trials and faults, the rates and the timeouts are multiples of them.</p>
${factList(timingFigures(timing).map(([label, text]) => [capitalized(label), text]))}`;
}

function capitalized(text: string): string {
  return text.charAt(0).toUpperCase() + text.slice(1);
}

function dimensionList({ name, exercised: counts, never }: Dimension): Html {
  const maxItems = 300;
  const list = (kind: string, items: readonly (readonly [string, string])[]): Html | undefined =>
    items.length === 0
      ? undefined
      : html`<ul class="${kind}">${items.slice(0, maxItems).map(([item, count]) => html`<li>${prose(shortened(item, 200))} <small>${count}</small></li>`)}${items.length > maxItems ? html`<li>${items.length - maxItems} more in campaign.json</li>` : undefined}</ul>`;
  return html`<h3>${capitalized(name)}: ${counts.length} of ${counts.length + never.length}</h3>
${list(
  'counts',
  counts.map(([item, trials]) => [item, countText(trials)]),
)}${list(
  'counts never',
  never.map((item) => [item, 'never']),
)}`;
}
