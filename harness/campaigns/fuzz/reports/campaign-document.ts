// What a campaign reports, in every format, alone or as a part of a gate: its findings, the trials without a verdict, and what was exercised.

import { plural } from '../../../../checkers/plural.ts';
import {
  type Block,
  type Document,
  type DocumentCase,
  type DocumentSection,
  type Entry,
  inFiles,
  listOf,
  onPage,
  paragraph,
  reportOf,
  type Text,
} from '../../../../reports/document/document.ts';
import { checklistRows } from '../../../../reports/html/checklist-table.ts';
import { excusedIntroduction } from '../../../../reports/html/excused-section.ts';
import { conclusionLooks } from '../../../../reports/html/icons.ts';
import { capitalized } from '../../../../reports/model/describe-violation.ts';
import {
  excusedLine,
  excusedTitle,
  isOutage,
  type ListedEvent,
  listedEvents,
} from '../../../../reports/model/excused-events.ts';
import { countText } from '../../../../reports/text/safe-text.ts';
import { durationText, momentOfDay } from '../../../../reports/text/time-text.ts';
import { nanosPerMs } from '../../../core/time/clock.ts';
import type { FailedNodeLog } from '../../runner/failed-node-log.ts';
import { omissionNotes } from '../../runner/omission.ts';
import { type Campaign, campaignClaim, decidedTrials, excusedOf, newFindings } from '../campaign.ts';
import { breakagesIn, breakageText, systemText } from './breakage.ts';
import { exercisedNames, namedFaults, notesOf, scopeBlocks, subjectText } from './campaign-facts.ts';
import { coverageDetails } from './coverage-facts.ts';
import { discoveryPicture } from './discovery-picture.ts';
import { type CampaignPlace, findingCases, findingEntries } from './finding-entries.ts';
import type { FindingPictures } from './finding-pictures.ts';
import { campaignItems, goalTitle } from './goal-titles.ts';

const maxExcusedInTerminal = 5;

export function campaignDocument(
  campaign: Campaign,
  directory: string,
  pictures?: FindingPictures,
): Document {
  const { verdict, plan, startedAt } = campaign;
  const parts = campaignParts(campaign, { directory, prefix: '', pictures });
  // A gate has one row for all nodes, and one for all calls.
  const rows = checklistRows(campaignItems(campaign), (goal) =>
    ['node', 'call', 'overlap'].includes(goal.kind) ? `${goalTitle(goal)} (${goal.name})` : goalTitle(goal),
  );
  const checklist: readonly Block[] = rows.length === 0 ? [] : [{ kind: 'statuses', caption: 'Item', rows }];
  return {
    directory,
    origin: `fuzz campaign · ${subjectText(campaign)} · ${momentOfDay(startedAt)}`,
    conclusion: verdict.conclusion,
    headline: headlineOf(campaign),
    reason: campaignClaim(campaign),
    sentence: verdict.sentence,
    part: plan.shard && `part ${plan.shard.index} of ${plan.shard.count}`,
    remarks: (hasBegun(campaign) ? [...leftOut(campaign), ...parts.notes] : []).map((note) => ['Note', note]),
    lead: [parts.facts],
    sections: [
      { id: 'findings', title: 'Findings', blocks: parts.findings },
      { id: 'known', title: 'Known findings', blocks: parts.known },
      excusedSection(excusedOf(campaign)),
      { id: 'no-verdict', title: 'Trials without a verdict', blocks: parts.withoutVerdict },
      { id: 'checklist', title: 'Checklist', blocks: checklist, ...inFiles },
      { id: 'exercised', title: 'What was exercised', blocks: parts.scope },
      { id: 'timing', title: 'Measured timing', blocks: timingOf(campaign), ...onPage },
      { id: 'functions', title: 'Function coverage', blocks: coverageDetails(campaign), ...onPage },
      {
        id: 'over-time',
        title: 'Findings over time',
        blocks: [{ kind: 'picture', draw: () => discoveryPicture(campaign) }],
        isFolded: campaign.findings.length < 2,
      },
    ],
    cases: parts.cases,
  };
}

export interface CampaignParts
  extends Record<'findings' | 'known' | 'withoutVerdict' | 'scope', readonly Block[]> {
  readonly facts: Block;
  /** Without what it left out, which a gate lists among its guarantees. */
  readonly notes: readonly string[];
  readonly cases: readonly DocumentCase[];
}

export function campaignParts(campaign: Campaign, place: CampaignPlace): CampaignParts {
  const known = campaign.findings.filter(({ accepted }) => accepted !== undefined);
  return {
    facts: factsOf(campaign),
    findings: findingEntries(newFindings(campaign), campaign, place),
    known: findingEntries(known, campaign, place),
    withoutVerdict: campaign.withoutVerdict.map(
      ({ trials, isHarnessFailure, example: { seed, sentence, log, run } }): Entry => ({
        kind: 'entry',
        title: `${plural(trials, 'trial')}, such as seed ${seed}`,
        look: conclusionLooks[isHarnessFailure ? 'harness-failure' : 'unknown'],
        blocks: [
          // If no trial could run, the verdict has the reason.
          ...(campaign.verdict.sentence.includes(sentence) ? [] : [paragraph(sentence)]),
          ...logOf(log),
          ...reportOf(run && place.prefix + run),
        ],
      }),
    ),
    scope: hasBegun(campaign) ? scopeBlocks(campaign) : [],
    notes: hasBegun(campaign) ? notesOf(campaign) : [],
    cases: [caseOf(campaign, place), ...findingCases(campaign, place)],
  };
}

function hasBegun({ ended, findings, usageError, trials }: Campaign): boolean {
  return ended === 'cannot-start' ? findings.length > 0 : usageError === undefined || trials > 0;
}

function leftOut({ omissions, ineffectiveFaults = [], plan }: Campaign): readonly string[] {
  const tried = `tried, but never took effect: ${namedFaults(ineffectiveFaults, plan).join(', ')}`;
  return [...omissionNotes(omissions), ...(ineffectiveFaults.length > 0 ? [tried] : [])];
}

function headlineOf(campaign: Campaign): string {
  const { plan, verdict, findings } = campaign;
  const system = systemText(plan.system);
  const [first, ...others] = verdict.conclusion === 'violation' ? breakagesIn(campaign) : [];
  if (first !== undefined) return `${system} ${breakageText(first, others)}`;
  if (verdict.conclusion !== 'valid') return `No verdict on ${system}`;
  return `${system} passed ${plan.shard === undefined ? '' : 'a part of '}the campaign${findings.length === 0 ? '' : ', with known violations'}`;
}

function factsOf(campaign: Campaign): Block {
  const { trials, validTrials, elapsedMs, simulatedMs } = campaign;
  const decided = decidedTrials(campaign);
  const times = Object.entries({ Duration: elapsedMs, 'Simulated time': simulatedMs });
  const facts = [
    ['Trials', countText(trials)],
    ['Valid', countText(validTrials)],
    ['Invalid', countText(decided - validTrials)],
    ['Without a verdict', countText(trials - decided)],
    ...times.filter(([, ms]) => ms > 0).map(([name, ms]) => [name, durationText(ms * nanosPerMs)] as const),
  ] as const;
  return { kind: 'facts', facts, ...inFiles };
}

function timingOf({ timing }: Campaign): readonly Block[] {
  if (timing === undefined) return [];
  const { startMs: start, latencyMs: operation, failoverMs: failover, recoveryMs: recovery } = timing;
  const facts = Object.entries({ start, operation, failover, recovery }).map(
    ([label, ms]) =>
      [capitalized(label), ms === undefined ? 'none seen' : durationText(ms * nanosPerMs)] as const,
  );
  const about =
    'A short run measured these, roughly. The length of trials and faults, the rates and the timeouts are multiples of them. If no leader was known, the failover is at least the start.';
  return [paragraph(about, { isQuiet: true }), { kind: 'facts', facts }];
}

function caseOf(campaign: Campaign, { directory, prefix }: CampaignPlace): DocumentCase {
  const { plan, startedAt, elapsedMs, verdict } = campaign;
  const { conclusion, sentence } = verdict;
  const kind = conclusion === 'violation' ? 'failure' : 'error';
  return {
    test: 'fuzz',
    workload: (plan.space['workloads'] ?? []).join('+') || 'all',
    system: plan.system,
    environment: plan.environment,
    faults: exercisedNames(campaign, 'faults'),
    seed: Number.parseInt(plan.seeds, 10) || 0,
    startedAt,
    ms: elapsedMs,
    result: conclusion === 'valid' ? undefined : { kind, message: sentence },
    properties: { sentence, report: `${directory}/${prefix}report.html` },
    blocks: [],
  };
}

/** Outages during faults are what a correct system does, so they share one line. */
export function excusedSection(events: readonly ListedEvent[]): DocumentSection {
  const others = listedEvents(events.filter((event) => !isOutage(event)));
  const outages = events.filter(isOutage).reduce((sum, { count }) => sum + count, 0);
  const more = others.length - maxExcusedInTerminal;
  const lines = (shown: readonly ListedEvent[]): readonly Text[] =>
    shown.map((event) => [
      excusedLine(event),
      ...(event.run === undefined ? [] : [' See ', { run: event.run }]),
    ]);
  const counted = `${plural(outages, 'outage')} during faults, which a correct system may have`;
  const blocks = [
    ...(others.length === 0 ? [] : [paragraph(excusedIntroduction(others), { ...onPage, isQuiet: true })]),
    ...listOf(lines(others.slice(0, maxExcusedInTerminal))),
    ...listOf(lines(others.slice(maxExcusedInTerminal)), inFiles),
    ...listOf(more > 0 ? [`${plural(more, 'more excused event')} in the report`] : [], {
      only: ['terminal'],
    }),
    ...listOf(outages > 0 ? [counted] : []),
  ];
  return { id: 'excused', title: excusedTitle, blocks };
}

export function logOf(log: FailedNodeLog | undefined): readonly Block[] {
  return log === undefined ? [] : [{ kind: 'log', ...log }];
}
