// A campaign's report.html: its distinct findings, the trials without a verdict, what was exercised, and findings over time.

import { checklistTable } from '../../../../reports/html/checklist-table.ts';
import { type Html, html, prose } from '../../../../reports/html/escape.ts';
import { excusedSection } from '../../../../reports/html/excused-section.ts';
import { factList } from '../../../../reports/html/fact-list.ts';
import { conclusionLooks } from '../../../../reports/html/icons.ts';
import { summaryPage } from '../../../../reports/html/page.ts';
import { renderSection } from '../../../../reports/html/section.ts';
import { statusList } from '../../../../reports/html/status-list.ts';
import { numbers, table } from '../../../../reports/html/table.ts';
import { titledVerdict } from '../../../../reports/html/verdict-heading.ts';
import { asSentence } from '../../../../reports/model/describe-violation.ts';
import { countText, shortened } from '../../../../reports/text/safe-text.ts';
import { durationText, momentOfDay } from '../../../../reports/text/time-text.ts';
import { nodeLogBlock } from '../../runner/failed-node-log.ts';
import { type Campaign, campaignClaim, decidedTrials, excusedOf, newFindings } from '../campaign.ts';
import { breakagesIn, breakageText, systemText } from './breakage.ts';
import { type Dimension, dimensionsOf, notesOf, subjectText, timingFigures } from './campaign-facts.ts';
import { coverageSection, coverageStyle } from './coverage-section.ts';
import { discoveryPicture } from './discovery-picture.ts';
import { type CampaignPlace, findingList, findingStyle, trialLink } from './finding-list.ts';
import type { FindingPictures } from './finding-pictures.ts';
import { campaignItems, goalTitles } from './goal-titles.ts';

export const campaignStyle = `${findingStyle}.counts{display:flex;flex-wrap:wrap;gap:6px;list-style:none;padding:0}
section .counts li{margin:0;padding:1px 10px;border:1px solid var(--border);border-radius:8px}
.counts small{color:var(--muted)}
section .never li{background:var(--infoTint);border-color:var(--info)}
`;

export function campaignPage(campaign: Campaign, directory: string, pictures?: FindingPictures): string {
  const { conclusion, sentence } = campaign.verdict;
  const place = { directory, href: '', pictures };
  const known = campaign.findings.filter(({ accepted }) => accepted !== undefined);
  const sections = [
    { id: 'findings', title: 'Findings', body: () => findingList(newFindings(campaign), campaign, place) },
    { id: 'known', title: 'Known findings', body: () => findingList(known, campaign, place) },
    excusedSection(excusedOf(campaign)),
    { id: 'no-verdict', title: 'Trials without a verdict', body: () => reasonTable(campaign, place) },
    { id: 'checklist', title: 'Checklist', body: () => guaranteeList(campaign) },
    { id: 'exercised', title: 'What was exercised', body: () => exercised(campaign) },
    { id: 'timing', title: 'Measured timing', body: () => timingSection(campaign) },
    { id: 'functions', title: 'Function coverage', body: () => coverageSection(campaign) },
    {
      id: 'over-time',
      title: 'Findings over time',
      body: () => discoveryPicture(campaign),
      isFolded: campaign.findings.length < 2,
    },
  ].flatMap((section) => renderSection(section)?.markup ?? []);
  return summaryPage({
    title: `${headline(campaign)} · ${sentence}`,
    look: conclusionLooks[conclusion],
    addedStyle: campaignStyle + coverageStyle,
    banner: banner(campaign),
    sections,
    footer: 'The linked reports are in runs/, next to this file.',
  });
}

function banner(campaign: Campaign): Html {
  const { conclusion } = campaign.verdict;
  // The headline has the reason why no trial could run.
  const notes = campaign.ended === 'cannot-start' && campaign.findings.length === 0 ? [] : notesOf(campaign);
  return html`<header class="banner ${conclusionLooks[conclusion].tone}">
<p class="eyebrow">Faultline · fuzz campaign · ${prose(subjectText(campaign))} · ${momentOfDay(campaign.startedAt)}</p>
${titledVerdict(conclusion, headline(campaign), campaignClaim(campaign))}
${notes.length === 0 ? undefined : html`<ul class="warnings">${notes.map((note) => html`<li><strong>Note</strong>: ${prose(shortened(note, 600))}</li>`)}</ul>`}
${campaignFacts(campaign)}
</header>`;
}

function headline(campaign: Campaign): string {
  const { plan, verdict, findings } = campaign;
  const system = systemText(plan.system);
  const [first, ...others] = verdict.conclusion === 'violation' ? breakagesIn(campaign) : [];
  if (first !== undefined) return `${system} ${breakageText(first, others)}`;
  if (verdict.conclusion !== 'valid') return `No verdict on ${system}`;
  return `${system} passed ${plan.shard === undefined ? '' : 'a part of '}the campaign${findings.length === 0 ? '' : ', with known violations'}`;
}

function guaranteeList(campaign: Campaign): Html | undefined {
  if (campaign.verdict.checklist === undefined) return undefined;
  const kinds = Object.keys(goalTitles);
  const items = campaignItems(campaign).toSorted((a, b) => kinds.indexOf(a.kind) - kinds.indexOf(b.kind));
  // A gate has one row for all nodes, and one for all calls.
  return checklistTable(
    items,
    statusList,
    ({ kind, name }) =>
      `${goalTitles[kind](name)}${['node', 'call', 'overlap'].includes(kind) ? ` (${name})` : ''}`,
  );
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

function reasonTable({ withoutVerdict }: Campaign, place: CampaignPlace): Html | undefined {
  if (withoutVerdict.length === 0) return undefined;
  const rows = withoutVerdict.map(({ trials, isHarnessFailure, example }) => [
    html`${isHarnessFailure ? html`<strong>Harness failure</strong>: ` : undefined}${prose(asSentence(shortened(example.sentence, 600)))}${nodeLogBlock(example.log)}`,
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
  return html`<p class="quiet">A short run measured these, roughly. The length of trials and faults, the rates and the timeouts are multiples of them. If no leader was known, the failover is at least the start.</p>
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
