// What a campaign reports, in every format, alone or as a part of a gate: its findings, the trials without a verdict, and what was exercised.

import { extentText, hasRuns } from '../../../../checkers/coverage/extent.ts';
import { plural } from '../../../../checkers/plural.ts';
import {
  type Block,
  type Blocks,
  type Document,
  inFiles,
  onPage,
} from '../../../../reports/document/document.ts';
import { excusedEvents } from '../../../../reports/document/excused-events.ts';
import { conclusionLooks } from '../../../../reports/html/icons.ts';
import { uncheckedEvents, uncheckedLine } from '../../../../reports/model/excused-events.ts';
import { countText } from '../../../../reports/text/safe-text.ts';
import { durationText, momentOfDay } from '../../../../reports/text/time-text.ts';
import { defined } from '../../../core/defined.ts';
import { nanosPerMs } from '../../../core/time/clock.ts';
import { omissionNotes, omissionsByReason } from '../../runner/omission.ts';
import { type Campaign, campaignClaim, decidedTrials, excusedOf, newFindings } from '../campaign.ts';
import { openingOmissions } from '../missed-opening.ts';
import { networkOmissions } from '../network-omissions.ts';
import { raftOmissions } from '../raft-omissions.ts';
import { breakagesIn, breakageText, systemText } from './breakage.ts';
import { namedFaults, notesOf, scopeBlocks, subjectText } from './campaign-facts.ts';
import { coverageDetails } from './coverage-facts.ts';
import { discoveryPicture } from './discovery-picture.ts';
import { faultCountBlocks, faultsSection } from './fault-counts.ts';
import { findingCases, findingEntries } from './finding-entries.ts';
import type { RunDetails } from './finding-pictures.ts';
import { guaranteeRows } from './guarantee-rows.ts';

/** `prefix` leads from `directory` to the campaign's, if that is a gate's. */
export function campaignDocument(
  campaign: Campaign,
  directory: string,
  details: RunDetails = {},
  prefix = '',
): Document {
  const { verdict, plan, startedAt, findings, ended, usageError, trials, ineffectiveFaults = [] } = campaign;
  const { conclusion, sentence } = verdict;
  const { extent } = campaign;
  const place = { campaign, directory, prefix, ...details };
  const known = findings.filter(({ accepted }) => accepted !== undefined);
  // Otherwise the verdict has the reason, and nothing was exercised.
  const hasBegun = ended === 'cannot-start' ? findings.length > 0 : usageError === undefined || trials > 0;
  const tried = `tried, but never took effect: ${namedFaults(ineffectiveFaults, plan).join(', ')}`;
  const omissions = [
    ...(campaign.omissions ?? []),
    ...openingOmissions(campaign.missedOpening),
    ...networkOmissions(extent),
    ...raftOmissions(campaign.verdict.checklist ?? []),
  ];
  const gaps = uncheckedEvents(campaign.excused ?? []);
  const leftOut = [
    ...omissionNotes(omissions),
    ...gaps.map((gap) => `not checked: ${uncheckedLine(gap)}`),
    ...(ineffectiveFaults.length > 0 ? [tried] : []),
  ];
  const rows = guaranteeRows([], campaign);
  const tested = hasRuns(extent) && `Tested: ${extentText(extent)}`;
  const overTime = [{ kind: 'picture', draw: () => discoveryPicture(campaign) }] as const;
  return {
    directory,
    origin: `fuzz campaign · ${subjectText(campaign)} · ${momentOfDay(startedAt)}`,
    conclusion,
    headline: headlineOf(campaign),
    reason: campaignClaim(campaign),
    sentence,
    part: plan.shard && `part ${plan.shard.index} of ${plan.shard.count}`,
    // A gate lists what was left out among its guarantees.
    remarks: hasBegun
      ? [...(prefix === '' ? leftOut : []), ...notesOf(campaign)].map((note) => `Note: ${note}`)
      : [],
    lead: [tested, factsOf(campaign)],
    sections: [
      { id: 'findings', title: 'Findings', blocks: findingEntries(newFindings(campaign), place) },
      { id: 'known', title: 'Known findings', blocks: findingEntries(known, place) },
      { ...faultsSection, blocks: faultCountBlocks({ name: plan.system, extent, campaign }) },
      excusedEvents(excusedOf(campaign)),
      { id: 'no-verdict', title: 'Trials without a verdict', blocks: undecidedTrials(campaign, prefix) },
      {
        id: 'checklist',
        title: 'Checklist',
        blocks: [{ kind: 'statuses', subject: 'Item', rows, ...inFiles }],
      },
      {
        id: 'exercised',
        title: 'What was exercised',
        blocks: hasBegun ? scopeBlocks(campaign, prefix !== '') : [],
      },
      { id: 'timing', title: 'Measured timing', blocks: timingOf(campaign) },
      { id: 'functions', title: 'Function coverage', blocks: coverageDetails(campaign) },
      { id: 'over-time', title: 'Findings over time', blocks: overTime, isFolded: findings.length < 2 },
    ],
    cases: [
      {
        ...plan,
        test: 'fuzz',
        workload: (plan.space['workloads'] ?? []).join('+') || 'all',
        // CI servers match cases by name, so it must not depend on what the trials happened to draw.
        faults: plan.space['faults'] ?? [],
        seed: Number.parseInt(plan.seeds, 10) || 0,
        startedAt,
        ms: campaign.elapsedMs,
        ...(conclusion !== 'valid' && {
          result: { kind: conclusion === 'violation' ? 'failure' : 'error', message: sentence },
        }),
        properties: { sentence, report: `${directory}/${prefix}report.html` },
      },
      ...findingCases(place),
    ],
    leftOut: [
      ...omissionsByReason(omissions).map(({ what, why }) => ({ name: what, detail: why })),
      ...gaps.map(({ signature, reason }) => ({ name: signature, detail: reason })),
    ],
  };
}

/** The verdict counts them, which is enough for the terminal if they did not matter. */
function undecidedTrials({ withoutVerdict, verdict }: Campaign, prefix: string): Blocks {
  return withoutVerdict.map(({ trials, isHarnessFailure, example: { seed, sentence, log, run } }) => ({
    kind: 'entry',
    ...(verdict.conclusion === 'valid' && !isHarnessFailure && inFiles),
    title: `${plural(trials, 'trial')}, such as seed ${seed}`,
    look: conclusionLooks[isHarnessFailure ? 'harness-failure' : 'unknown'],
    blocks: [
      !verdict.sentence.includes(sentence) && sentence,
      log && { kind: 'log', ...log },
      run && { kind: 'report', run: prefix + run },
    ],
  }));
}

function headlineOf(campaign: Campaign): string {
  const { plan, verdict, findings } = campaign;
  const system = systemText(plan.system);
  const [first, ...others] = verdict.conclusion === 'violation' ? breakagesIn(campaign) : [];
  if (first !== undefined) return `${system} ${breakageText(first, others)}`;
  if (verdict.conclusion !== 'valid') return `No verdict on ${system}`;
  return `${system} passed ${plan.shard === undefined ? '' : 'a part of '}the campaign${findings.length === 0 ? '' : ', with known violations'}`;
}

const timeText = (ms: number | undefined) => (ms === undefined ? undefined : durationText(ms * nanosPerMs));

export function factsOf(campaign: Campaign): Block {
  const { trials, validTrials, elapsedMs, simulatedMs } = campaign;
  const facts = defined({
    Trials: countText(trials),
    Valid: countText(validTrials),
    Invalid: countText(decidedTrials(campaign) - validTrials),
    'Without a verdict': countText(trials - decidedTrials(campaign)),
    Duration: timeText(elapsedMs || undefined),
    'Simulated time': timeText(simulatedMs || undefined),
  });
  return { kind: 'facts', facts, ...inFiles };
}

function timingOf({ timing }: Campaign): Blocks {
  if (timing === undefined) return [];
  const { startMs: Start, latencyMs: Operation, failoverMs: Failover, recoveryMs: Recovery } = timing;
  const times = Object.entries({ Start, Operation, Failover, Recovery });
  const facts = Object.fromEntries(times.map(([label, ms]) => [label, timeText(ms) ?? 'none seen']));
  const text =
    'A short run measured these, roughly. The length of trials and faults, the rates and the timeouts are multiples of them. If no leader was known, the failover is at least the start.';
  return [
    { kind: 'paragraph', text, isQuiet: true, ...onPage },
    { kind: 'facts', facts, ...onPage },
  ];
}
