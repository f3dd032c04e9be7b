// One row for each guarantee of a system, with its count, from the checklists of many runs.

import type { Checklist, ChecklistItem, Goal } from '../../../../checkers/checklist.ts';
import { evidenceCountText, longestTimesText, sumOfEvidence } from '../../../../checkers/item-evidence.ts';
import { plural } from '../../../../checkers/plural.ts';
import { type StatusRow, statusRow, worstFirst } from '../../../../reports/html/status-list.ts';
import type { Campaign } from '../campaign.ts';
import { isTimedFault } from './campaign-facts.ts';
import { campaignItems, goalTitle, inOrderOfKinds, isCoverageGoal } from './goal-titles.ts';

/** An item of one test, or of a whole campaign. */
export interface Sighting extends StatusRow, Goal {
  /** The row of the test. Absent for the campaign, and for the gate as a whole. */
  readonly test?: string;
}

export function sightingOf(item: ChecklistItem): Sighting {
  return { kind: item.kind, ...statusRow(item, item.name) };
}

export function guaranteeRows(inTests: readonly Sighting[], campaign?: Campaign): readonly StatusRow[] {
  const items: Checklist = campaign === undefined ? [] : campaignItems(campaign);
  const sightings = inOrderOfKinds([...inTests, ...items.map(sightingOf)]);
  const titleOf = (goal: Goal): string =>
    goal.kind === 'fault' && campaign && isTimedFault(goal.name, campaign.plan)
      ? 'Faults timed at Raft events take effect'
      : goalTitle(goal);
  const known = (campaign?.findings ?? []).flatMap(({ signature, accepted, trials }): StatusRow[] => {
    const detail = `in ${plural(trials, 'trial')}; ${accepted}`;
    return accepted === undefined ? [] : [{ name: `Known finding ${signature}`, status: 'accepted', detail }];
  });
  const rows = [...Map.groupBy(sightings, titleOf)].map(([name, group]) => ({
    ...(failedRow(name, group) ?? heldRow(name, group, known.length > 0)),
    isCoverage: group.every(isCoverageGoal),
  }));
  return [...rows, ...known];
}

/** The worst sighting decides, because every test and the campaign must meet their own lists. */
function failedRow(name: string, group: readonly Sighting[]): StatusRow | undefined {
  const [worst] = worstFirst(group.filter(({ status }) => status !== 'met' && status !== 'not checked'));
  if (worst === undefined) return undefined;
  const { status, detail } = worst;
  const alike = group.filter((sighting) => sighting.status === status);
  const places = placesText(alike, group);
  return { name, status, detail: places === '' ? detail : `in ${places}: ${detail}` };
}

/** The counts add up, so one run that put the guarantee to the test is enough. */
function heldRow(name: string, group: readonly Sighting[], hasKnownFindings: boolean): StatusRow {
  const isFuzzed = group.some(({ test }) => test === undefined);
  const apart = hasKnownFindings && isFuzzed ? ', apart from the known findings' : '';
  const counts = group.flatMap(({ evidence }) => evidence ?? []);
  // A sum of only some of the runs would understate the evidence.
  if (counts.length < group.length)
    return { name, status: 'met', detail: `in ${placesText(group, group)}${apart}` };
  const evidence = sumOfEvidence(counts);
  const detail = evidenceCountText(evidence) + (evidence.count > 0 ? apart : '') + longestTimesText(evidence);
  const shown = group.filter((each) => each.evidence?.count !== 0);
  return {
    ...statusRow({ status: 'met', detail, evidence }, name),
    places: placesText(shown, group) + apart,
  };
}

/** Such as `1 of 2 tests and fuzzing`. */
function placesText(some: readonly Sighting[], group: readonly Sighting[]): string {
  const countTests = (sightings: readonly Sighting[]): number =>
    new Set(sightings.flatMap(({ test }) => test ?? [])).size;
  const [count, all] = [countTests(some), countTests(group)];
  return [
    ...(count === 0 ? [] : [`${count === all ? '' : `${count} of `}${plural(all, 'test')}`]),
    ...(some.some((each) => each.test === undefined && each.name !== 'gate') ? ['fuzzing'] : []),
  ].join(' and ');
}
