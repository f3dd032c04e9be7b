// One row for each thing that a gate had to show, over all its tests and its campaign.

import type { ChecklistItem, Goal } from '../../../../checkers/checklist.ts';
import { plural } from '../../../../checkers/plural.ts';
import type { StatusRow } from '../../../../reports/html/status-list.ts';
import { groupBy } from '../../../core/group-by.ts';
import { harnessGoal } from '../../../run/verdict/run-checklist.ts';
import { isTimedFault } from '../../fuzz/reports/campaign-facts.ts';
import { campaignItems, goalTitle, inOrderOfKinds } from '../../fuzz/reports/goal-titles.ts';
import { omissionsByReason } from '../../runner/omission.ts';
import type { GateVerdict } from '../conclude-gate.ts';
import { requirementsOf } from '../requirements.ts';
import type { TestOutcome } from '../test-outcome.ts';

/** From worst to best. `accepted`: violated, as `expectedViolations` allows. */
const looks = {
  violated: { mark: 'cross', tone: 'bad' },
  'not met': { mark: 'cross', tone: 'bad' },
  'not shown': { mark: 'question', tone: 'info' },
  'not checked': { mark: 'dash', tone: 'plain' },
  accepted: { mark: 'warning', tone: 'plain' },
  met: { mark: 'tick', tone: 'good' },
} as const;

interface Guarantee {
  readonly text: string;
  readonly status: keyof typeof looks;
  readonly evidence: string;
}

interface Sighting extends Goal {
  readonly status: Guarantee['status'];
  readonly detail: string;
  /** Absent for the campaign, and for the gate as a whole. */
  readonly test?: TestOutcome;
}

/** Worst first. */
export function guaranteesOf({
  gate,
  tests,
  campaign,
  checklist,
  omissions,
}: GateVerdict): readonly StatusRow[] {
  // Tests that the gate skipped on purpose are not on its checklist.
  const counted = tests.filter(
    ({ state, testCase }) => state !== 'not-run' || checklist.some(({ name }) => name === testCase.name),
  );
  const sightings = [
    ...counted.flatMap(sightingsInTest),
    ...(campaign === undefined ? [] : campaignItems(campaign).map(sightingOf)),
    ...checklist
      .filter(({ kind, name }) => kind === 'run' && /^(?:fuzzing|gate)$/.test(name))
      .map(sightingOf),
  ];
  const titleOf = (goal: Goal): string =>
    goal.kind === 'fault' && campaign && isTimedFault(goal.name, campaign.plan)
      ? 'Faults timed at Raft events take effect'
      : goalTitle(goal);
  const known = (campaign?.findings ?? []).flatMap(({ signature, accepted, trials }): Guarantee[] =>
    accepted === undefined
      ? []
      : [
          {
            text: `Known finding ${signature}`,
            status: 'accepted',
            evidence: `in ${plural(trials, 'trial')}; ${accepted}`,
          },
        ],
  );
  const rows = [...groupBy(inOrderOfKinds(sightings), titleOf)].map(([text, group]) =>
    combined(text, group, known.length > 0),
  );
  const omitted = omissionsByReason(omissions).map(
    ({ what, why, isPhrase }): Guarantee => ({
      text: isPhrase ? what.charAt(0).toUpperCase() + what.slice(1) : `Tests of ${what}`,
      status: 'not checked',
      evidence: why,
    }),
  );
  return [...rows, ...known, ...omitted, ...requirementsOf(gate.policy, tests, campaign)]
    .sort((a, b) => rankOf(a) - rankOf(b))
    .map(({ text, status, evidence }) => ({
      name: text,
      look: { ...looks[status], word: status },
      detail: evidence,
    }));
}

function rankOf({ status }: Pick<Guarantee, 'status'>): number {
  return Object.keys(looks).indexOf(status);
}

function sightingOf({ kind, name, status, detail }: ChecklistItem): Sighting {
  return { kind, name, detail, status: status === 'not-shown' ? 'not shown' : status };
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
function combined(text: string, group: readonly Sighting[], hasKnownFindings: boolean): Guarantee {
  const worst = group.reduce((a, b) => (rankOf(b) < rankOf(a) ? b : a));
  const { status, detail } = worst;
  const alike = group.filter((sighting) => sighting.status === status);
  const countTests = (some: readonly Sighting[]): number =>
    new Set(some.flatMap(({ test }) => test ?? [])).size;
  const [count, all] = [countTests(alike), countTests(group)];
  const fuzzing = status === 'met' && hasKnownFindings ? 'fuzzing, apart from its known findings' : 'fuzzing';
  const places = [
    ...(count === 0 ? [] : [`${count === all ? '' : `${count} of `}${plural(all, 'test')}`]),
    ...(alike.some(({ test, name }) => test === undefined && name !== 'gate') ? [fuzzing] : []),
  ].join(' and ');
  if (places === '') return { text, status, evidence: detail };
  return { text, status, evidence: status === 'met' ? `in ${places}` : `in ${places}: ${detail}` };
}
