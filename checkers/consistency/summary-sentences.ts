// The consistency of a history in a few short sentences.

import type { ConsistencyReport } from '../consistency-report.ts';
import {
  type Guarantee,
  type GuaranteeVerdicts,
  guaranteeNames,
  guarantees,
  readAfterWrite,
  reportedGuarantees,
  sessionGuarantees,
} from '../guarantees.ts';
import { list } from '../linearizability/explain/describe-operation.ts';
import { durationText } from '../time-text.ts';
import { maxVersions } from './stale-reads.ts';

const lossSentences = {
  lost: 'Acknowledged data was lost.',
  missing:
    'Acknowledged data was missing. It may be lost or only not applied yet: the history does not show it still gone after another write.',
} as const;

/** Weaker guarantees say nothing about durability, so they are not listed beside a loss of data. */
export function summarySentences(
  report: Omit<ConsistencyReport, 'summary'>,
  loss?: keyof typeof lossSentences,
): string[] {
  return [
    'Not linearizable: the results differ from those of a single copy of the data.',
    ...(loss ? [lossSentences[loss]] : guaranteeSentences(report.guarantees)),
    // The reads that found a write lost have no age.
    ...ageSentences(report, loss ? 'Other reads' : 'Reads'),
    ...convergenceSentences(report),
  ];
}

function guaranteeSentences(verdicts: GuaranteeVerdicts | undefined): string[] {
  if (verdicts === undefined) return [];
  const holding = [
    ...strongest(verdicts),
    ...(verdicts[readAfterWrite]?.verdict === 'holds' ? ([readAfterWrite] as const) : []),
  ];
  const unknown = reportedGuarantees
    .filter((each) => verdicts[each]?.verdict === 'unknown')
    .map((each) => guaranteeNames[each]);
  if (holding.length === 0 && guarantees.every((each) => verdicts[each].verdict === 'unknown')) {
    return [`Weaker guarantees could not be checked, because ${verdicts.causal.reason ?? 'time ran out'}.`];
  }
  return [
    holding.length > 0
      ? `Still holds: ${holding.map((each) => guaranteeNames[each]).join(', ')}.`
      : unknown.length === 0
        ? 'No weaker guarantee holds either.'
        : `Also violated: ${brokenSessions(verdicts).join(', ')}.`,
    ...(unknown.length === 0 ? [] : [`Not checked: ${unknown.join(', ')}.`]),
  ];
}

/** The violated session guarantees, if any: violating one of them also violates the stronger guarantees. */
function brokenSessions(verdicts: GuaranteeVerdicts): string[] {
  const sessions = sessionGuarantees.filter((each) => verdicts[each].verdict === 'broken');
  const broken =
    sessions.length > 0 ? sessions : guarantees.filter((each) => verdicts[each].verdict === 'broken');
  return broken.map((each) => guaranteeNames[each]);
}

/** Sequential consistency implies causal consistency, and that implies the others. */
function strongest(verdicts: GuaranteeVerdicts): readonly Guarantee[] {
  const first = (['sequential', 'causal'] as const).find((each) => verdicts[each].verdict === 'holds');
  return first === undefined
    ? sessionGuarantees.filter((each) => verdicts[each].verdict === 'holds')
    : [first];
}

function ageSentences({ staleReads }: Omit<ConsistencyReport, 'summary'>, subject: string): string[] {
  if (staleReads === undefined) return [];
  const { count, ms, versions, atIsolatedNodes, byNode } = staleReads;
  const number =
    versions.max === maxVersions ? `${maxVersions.toLocaleString('en-US')} or more` : versions.max;
  const [only] = byNode.length === 1 ? byNode : [];
  const where =
    atIsolatedNodes === count
      ? ', on isolated nodes'
      : atIsolatedNodes > count / 2
        ? ', mostly on isolated nodes'
        : only?.count === count
          ? `, on ${only.node}`
          : '';
  const distance = `${number} version${versions.max === 1 ? '' : 's'}`;
  const age = ms === undefined ? distance : `${durationText(ms.max * 1e6)} (${distance})`;
  return [`${subject} were up to ${age} old${where}.`];
}

function convergenceSentences({ convergence }: Omit<ConsistencyReport, 'summary'>): string[] {
  if (convergence === undefined || convergence.apart.length === 0) return [];
  const keys = convergence.apart.flatMap(({ key }) => (key === undefined ? [] : [key]));
  const shown = keys.length > 3 ? [...keys.slice(0, 3), `${keys.length - 3} more`] : keys;
  return [`Nodes still disagreed at the end${shown.length === 0 ? '' : ` on ${list(shown)}`}.`];
}
