// Groups the findings that are probably one bug.

import { isWrongResult } from '../runner/attempt.ts';
import type { CampaignFinding } from './campaign.ts';

/** The first is the one that the campaign found first. */
export type FindingGroup = readonly [CampaignFinding, ...CampaignFinding[]];

/** From this many trials on, the faults that they all have are taken to be needed. */
const minTellingTrials = 3;

/** One bug causes a stale read with one seed and a lost write with the next, but it needs the same faults for both. */
export function groupFindings(findings: readonly CampaignFinding[]): readonly FindingGroup[] {
  const groups: [CampaignFinding, ...CampaignFinding[]][] = [];
  for (const finding of findings) {
    const group = groups.find(([first]) => areAlike(first, finding));
    if (group === undefined) groups.push([finding]);
    else group.push(finding);
  }
  return groups;
}

function areAlike(a: CampaignFinding, b: CampaignFinding): boolean {
  const isAcceptedAlike = (a.accepted === undefined) === (b.accepted === undefined);
  return isAcceptedAlike && isPlainWrongResult(a) && isPlainWrongResult(b) && haveSameFaults(a, b);
}

/** A signature that says more than the kind, such as a watch guarantee, tells bugs apart. */
function isPlainWrongResult({ kind, signature }: CampaignFinding): boolean {
  return kind === signature && isWrongResult({ shape: kind });
}

/** A finding with few trials has faults in common that it does not need, so it may have more than the other. */
function haveSameFaults(a: CampaignFinding, b: CampaignFinding): boolean {
  const isCovered = ({ commonFaults = [] }: CampaignFinding, other: CampaignFinding): boolean =>
    commonFaults.every((fault) => other.commonFaults?.includes(fault)) &&
    (commonFaults.length === other.commonFaults?.length || other.trials < minTellingTrials);
  return isCovered(a, b) || isCovered(b, a);
}
