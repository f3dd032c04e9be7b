// What a campaign reports, in every format, alone or as a part of a gate: its findings, the trials without a verdict, and what was exercised.

import { extentText, hasRuns } from '../../../../checkers/coverage/extent.ts';
import { addUp } from '../../../../checkers/items.ts';
import { plural } from '../../../../checkers/plural.ts';
import { textsAt } from '../../../../checkers/remark.ts';
import { durationText, momentOfDay } from '../../../../checkers/time-text.ts';
import { quotes } from '../../../../checkers/wording.ts';
import {
  type Block,
  type Blocks,
  type Document,
  inFiles,
  onPage,
} from '../../../../reports/document/document.ts';
import { excusedEvents, excusedLead } from '../../../../reports/document/excused-events.ts';
import { conclusionLooks } from '../../../../reports/html/icons.ts';
import { excusedWarnings } from '../../../../reports/model/verdict/excused-events.ts';
import { omissionRemarks, omissionsByReason } from '../../../../reports/model/verdict/unchecked-items.ts';
import { countText } from '../../../../reports/text/safe-text.ts';
import { defined } from '../../../core/defined.ts';
import { nanosPerMs } from '../../../core/time/clock.ts';
import { type Campaign, campaignClaim, decidedTrials, excusedOf, newFindings } from '../campaign.ts';
import { ineffectiveFaultsOf, ineffectiveOmissions, neverTookEffect } from '../ineffective-faults.ts';
import { openingOmissions } from '../missed-opening.ts';
import { raftOmissions } from '../raft-omissions.ts';
import { trialName } from '../trial-name.ts';
import { breakagesIn, breakageText, systemText } from './breakage.ts';
import { campaignAdvice, campaignWarnings, namedFaults, scopeBlocks, subjectText } from './campaign-facts.ts';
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
  const ineffective = ineffectiveFaultsOf(campaign);
  const omissions = addUp([
    ...(campaign.omissions ?? []),
    ...openingOmissions(campaign.missedOpening),
    ...ineffectiveOmissions(ineffective),
    ...raftOmissions(verdict.checklist),
  ]);
  const gaps = hasBegun ? omissionRemarks(omissions, conclusion) : [];
  const others = ineffectiveFaults.filter((name) => !ineffective.includes(name));
  const tried = others.length > 0 && `${neverTookEffect}: ${namedFaults(others, plan).join(', ')}`;
  const excused = excusedOf(campaign);
  const undecided = {
    id: 'no-verdict',
    title: 'Trials without a verdict',
    blocks: undecidedTrials(campaign, prefix),
  };
  const isDecided = conclusion === 'valid' || conclusion === 'violation';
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
    lead: [tested, ...excusedLead(excused), factsOf(campaign)],
    tests: [],
    answer: [
      { id: 'findings', title: 'Findings', blocks: findingEntries(newFindings(campaign), place) },
      ...(isDecided ? [] : [undecided]),
    ],
    advice: campaignAdvice(campaign),
    warnings: [
      ...textsAt('warning', gaps),
      ...excusedWarnings(excused),
      ...(hasBegun ? campaignWarnings(campaign) : []),
    ],
    details: [
      { id: 'known', title: 'Known findings', blocks: findingEntries(known, place) },
      { ...faultsSection, blocks: faultCountBlocks({ name: plan.system, extent, campaign }) },
      excusedEvents(excused),
      ...(isDecided ? [{ ...undecided, isFolded: true }] : []),
      { id: 'checklist', title: 'Checklist', blocks: [{ kind: 'statuses', subject: 'Item', rows }] },
      { id: 'gaps', title: 'Gaps', blocks: [...textsAt('detail', gaps), tried], isFolded: true },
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
    leftOut: omissionsByReason(omissions).map(({ what, why }) => ({ name: what, detail: why })),
  };
}

function undecidedTrials({ withoutVerdict, verdict }: Campaign, prefix: string): Blocks {
  return withoutVerdict.map(({ trials, isHarnessFailure, example: { sentence, log, run, ...trial } }) => ({
    kind: 'entry',
    title: `${plural(trials, 'trial')}, such as ${trialName(trial)}`,
    look: conclusionLooks[isHarnessFailure ? 'harness-failure' : 'unknown'],
    blocks: [
      !quotes(verdict.sentence, sentence) && sentence,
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
