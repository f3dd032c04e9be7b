// One row for each thing that a gate had to show, over all its tests and its campaign.

import type { ChecklistItem, Goal } from '../../../../checkers/checklist.ts';
import { plural } from '../../../../checkers/plural.ts';
import { type StatusRow, statusRow, worstFirst } from '../../../../reports/html/status-list.ts';
import { capitalized } from '../../../../reports/model/describe-violation.ts';
import { groupBy } from '../../../core/group-by.ts';
import { harnessGoal } from '../../../run/verdict/run-checklist.ts';
import { isTimedFault } from '../../fuzz/reports/campaign-facts.ts';
import { campaignItems, goalTitle, inOrderOfKinds, isCoverageGoal } from '../../fuzz/reports/goal-titles.ts';
import { omissionsByReason } from '../../runner/omission.ts';
import type { GateVerdict } from '../conclude-gate.ts';
import { requirementsOf } from '../requirements.ts';
import type { TestOutcome } from '../test-outcome.ts';

interface Sighting extends StatusRow, Goal {
  /** Absent for the campaign, and for the gate as a whole. */
  readonly test?: TestOutcome;
}

/** Worst first. */
export function guaranteesOf(verdict: GateVerdict): readonly StatusRow[] {
  const { gate, tests, campaign, checklist, omissions } = verdict;
  // Tests that the gate skipped on purpose are not on its checklist.
  const counted = tests.filter(
    ({ state, testCase }) => state !== 'not-run' || checklist.some(({ name }) => name === testCase.name),
  );
  const own = checklist.filter(({ kind, name }) => kind === 'run' && /^(?:fuzzing|gate)$/.test(name));
  const items = [...(campaign === undefined ? [] : campaignItems(campaign)), ...own];
  const sightings = inOrderOfKinds([...counted.flatMap(sightingsInTest), ...items.map(sightingOf)]);
  const titleOf = (goal: Goal): string =>
    goal.kind === 'fault' && campaign && isTimedFault(goal.name, campaign.plan)
      ? 'Faults timed at Raft events take effect'
      : goalTitle(goal);
  const known = (campaign?.findings ?? []).flatMap(({ signature, accepted, trials }): StatusRow[] => {
    const detail = `in ${plural(trials, 'trial')}; ${accepted}`;
    return accepted === undefined ? [] : [{ name: `Known finding ${signature}`, status: 'accepted', detail }];
  });
  const rows = [...groupBy(sightings, titleOf)].map(([name, group]) => ({
    ...combined(name, group, known.length > 0),
    isCoverage: group.every(isCoverageGoal),
  }));
  const omitted = omissionsByReason(omissions).map(({ what, why, isPhrase }): StatusRow => {
    return { name: isPhrase ? capitalized(what) : `Tests of ${what}`, status: 'not checked', detail: why };
  });
  return worstFirst([...rows, ...known, ...omitted, ...requirementsOf(gate.policy, tests, campaign)]);
}

function sightingOf(item: ChecklistItem): Sighting {
  return { kind: item.kind, ...statusRow(item, item.name) };
}

/** Thresholds have their own rows, as requirements. After a harness failure, the other items of a test say nothing about the system. */
function sightingsInTest(test: TestOutcome): readonly Sighting[] {
  if (test.state === 'harness-failure')
    return [{ ...harnessGoal, status: 'not shown', detail: 'the harness failed', test }];
  return test.checklist
    .filter(({ kind, name }) => kind !== 'check' || name !== 'thresholds')
    .map((item, i) => {
      const recorded =
        test.attempt?.checklist?.[i]?.status ?? (test.state === 'expected' ? 'violated' : 'met');
      const isAccepted = item.status === 'met' && recorded === 'violated';
      // A test of an earlier version has one item, which stands for all of its checks.
      const isSummary =
        item.kind === 'run' && recorded !== 'not-shown' && (isAccepted || item.status === 'violated');
      return {
        ...sightingOf(item),
        test,
        ...(isAccepted && { status: 'accepted' }),
        ...(isSummary && { kind: 'check', name: test.testCase.workload }),
      };
    });
}

/** The worst sighting decides, because every test and the campaign must meet their own lists. */
function combined(name: string, group: readonly Sighting[], hasKnownFindings: boolean): StatusRow {
  const { status, detail } = worstFirst(group)[0] as Sighting;
  const alike = group.filter((sighting) => sighting.status === status);
  const countTests = (some: readonly Sighting[]): number =>
    new Set(some.flatMap(({ test }) => test ?? [])).size;
  const [count, all] = [countTests(alike), countTests(group)];
  const fuzzing = status === 'met' && hasKnownFindings ? 'fuzzing, apart from its known findings' : 'fuzzing';
  const places = [
    ...(count === 0 ? [] : [`${count === all ? '' : `${count} of `}${plural(all, 'test')}`]),
    ...(alike.some((each) => each.test === undefined && each.name !== 'gate') ? [fuzzing] : []),
  ].join(' and ');
  if (places === '') return { name, status, detail };
  const brief = status === 'violated' && { brief: `in ${places}` };
  return { name, status, detail: status === 'met' ? `in ${places}` : `in ${places}: ${detail}`, ...brief };
}
