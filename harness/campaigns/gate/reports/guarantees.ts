// One row for each thing that a gate had to show, over all its tests and its campaign.

import { type EvidenceUnit, longestTimesText } from '../../../../checkers/item-evidence.ts';
import { type StatusRow, worstFirst } from '../../../../reports/html/status-list.ts';
import { omissionsByReason } from '../../../../reports/model/verdict/unchecked-items.ts';
import { capitalized } from '../../../../reports/model/violation/describe-violation.ts';
import { harnessGoal } from '../../../verdict/names.ts';
import { guaranteeRows, type Sighting, sightingOf } from '../../fuzz/reports/guarantee-rows.ts';
import type { GateVerdict } from '../conclude-gate.ts';
import { rowIdOf } from '../listed-tests.ts';
import { requirementsOf } from '../requirements.ts';
import type { TestOutcome } from '../test-outcome.ts';

/** Worst first. */
export function guaranteesOf(verdict: GateVerdict): readonly StatusRow[] {
  const { gate, tests, campaign, checklist, omissions, bySystem } = verdict;
  // Tests that the gate skipped on purpose are not on its checklist.
  const isCounted = ({ state, testCase }: TestOutcome): boolean =>
    state !== 'not-run' || checklist.some(({ name }) => name === testCase.name);
  const own = checklist
    .filter(({ kind, name }) => kind === 'run' && /^(?:fuzzing|gate)$/.test(name))
    .map(sightingOf);
  const ofSystems = bySystem.flatMap((system) => {
    const sightings = [...system.tests.filter(isCounted).flatMap(sightingsInTest), ...own];
    return guaranteeRows(sightings, system.campaign).map((row) => ({
      ...row,
      name: row.name + system.label,
    }));
  });
  const rows = bySystem.length === 0 ? guaranteeRows(own) : ofSystems;
  const omitted = omissionsByReason(omissions).map(({ what, why, isPhrase }): StatusRow => {
    return { name: isPhrase ? capitalized(what) : `Tests of ${what}`, status: 'not checked', detail: why };
  });
  return worstFirst([...rows, ...omitted, ...requirementsOf(gate.policy, tests, campaign)]);
}

/** The verdict has the totals of these, and a part of them would read as a second total. */
const totaledUnits: readonly EvidenceUnit[] = [
  'checked-operations',
  'served-operations',
  'tried-operations',
  'faults',
  'heals',
];

/** The row as it stands beside the verdict. */
export function withoutTotal(row: StatusRow): StatusRow {
  const { status, evidence, places } = row;
  const hasTotal = status === 'met' && evidence !== undefined && totaledUnits.includes(evidence.unit);
  return hasTotal ? { ...row, detail: `held in ${places}${longestTimesText(evidence)}` } : row;
}

/** Thresholds have their own rows, as requirements. After a harness failure, the other items of a test say nothing about the system. */
function sightingsInTest(test: TestOutcome): readonly Sighting[] {
  if (test.state === 'harness-failure')
    return [
      { ...harnessGoal, status: 'not shown', detail: 'the harness failed', test: rowIdOf(test.testCase) },
    ];
  return test.checklist
    .filter(({ kind, name }) => kind !== 'check' || name !== 'thresholds')
    .map((item, i) => {
      const recorded =
        test.attempt?.checklist?.[i]?.status ?? (test.state === 'expected' ? 'violated' : 'met');
      const isAccepted = item.status === 'met' && recorded === 'violated';
      return {
        ...sightingOf(item),
        test: rowIdOf(test.testCase),
        ...(isAccepted && { status: 'accepted' }),
      };
    });
}
