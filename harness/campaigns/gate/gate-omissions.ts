// Everything that a gate was asked to test and did not, for its closing list.

import { addUp } from '../../../checkers/items.ts';
import { plural } from '../../../checkers/plural.ts';
import { type UncheckedItem, unchecked } from '../../../checkers/unchecked-item.ts';
import { decidedTrials } from '../fuzz/campaign.ts';
import { ineffectiveFaultsOf, ineffectiveOmissions, neverTookEffect } from '../fuzz/ineffective-faults.ts';
import { openingOmissions } from '../fuzz/missed-opening.ts';
import { registerOmissions } from '../fuzz/register-omissions.ts';
import { exercisedNames, isTimedFault, namedFaults } from '../fuzz/reports/campaign-facts.ts';
import type { Gate, TestCase } from './gate.ts';
import type { TestOutcome } from './test-outcome.ts';
import type { TestedSystem } from './tested-systems.ts';

const maxNamedTests = 3;

export function omissionsOf(
  gate: Gate,
  tests: readonly TestOutcome[],
  systems: readonly TestedSystem[],
): readonly UncheckedItem[] {
  const left = tests.filter(({ state }) => state === 'not-run').map(({ testCase }) => testCase);
  return addUp([
    ...systems.flatMap(unexercised),
    ...(gate.omissions ?? []),
    ...openingOmissions(gate.campaign?.missedOpening),
    // If no test ran, the gate is unknown.
    ...(left.length === tests.length ? [] : skippedTests(gate, left)),
    ...systems.flatMap(gapsOfSystem),
  ]);
}

function gapsOfSystem({ label, tests, campaign, omissions }: TestedSystem): readonly UncheckedItem[] {
  const gaps = [...omissions, ...(campaign === undefined ? registerGaps(tests) : [])];
  return gaps.map((gap) => ({ ...gap, name: gap.name + label }));
}

/** A campaign lists its own. */
function registerGaps(tests: readonly TestOutcome[]): readonly UncheckedItem[] {
  const additions = tests.flatMap(
    ({ testCase }) => (testCase.workload === 'register' && testCase.additions) || [],
  );
  if (additions.length === 0) return [];
  return registerOmissions({
    hasDeletes: additions.includes('deletes'),
    hasLargeValues: false,
  });
}

/** The warnings of the tests, which only their workers print. */
export function testWarnings(tests: readonly TestCase[]): readonly string[] {
  return [...new Set(tests.flatMap(({ warnings = [] }) => warnings))];
}

function skippedTests({ ended }: Gate, left: readonly TestCase[]): readonly UncheckedItem[] {
  if (left.length === 0 || (ended !== 'budget' && ended !== 'failure')) return [];
  const names = [
    ...left.slice(0, maxNamedTests).map(({ name }) => name),
    ...(left.length > maxNamedTests ? ['…'] : []),
  ];
  const why = `skipped by ${ended === 'budget' ? '--budget' : '--until-failure'}: ${names.join(', ')}`;
  // The runs of a saved finding are one test, which may have had some of them.
  const noun = left.some(({ finding }) => finding !== undefined) ? 'more run' : 'more test';
  return [unchecked({ level: 'warning', name: plural(left.length, noun), why })];
}

/** What the campaign could draw, and neither it nor a test exercised, and the faults that it tried in vain. What the user has named is on its checklist instead. */
function unexercised({ campaign, tests }: TestedSystem): readonly UncheckedItem[] {
  if (campaign === undefined || decidedTrials(campaign) === 0) return [];
  const { plan, verdict } = campaign;
  const ineffective = ineffectiveFaultsOf(campaign);
  const ran = tests.filter(({ state }) => state !== 'not-run').map(({ testCase }) => testCase);
  const tested = {
    fault: ran.flatMap(({ faults }) => faults),
    workload: ran.map(({ workload }) => workload),
    setting: ran.flatMap(({ settings = [] }) => settings),
  };
  const isListed = (kind: string, name: string): boolean =>
    verdict.checklist.some((item) => item.kind === kind && item.name === name);
  const omitted = (['fault', 'workload', 'setting'] as const).flatMap((kind) =>
    exercisedNames(campaign, `${kind}s`, false)
      .filter((name) => !tested[kind].includes(name) && !isListed(kind, name))
      .map(
        (name): UncheckedItem =>
          kind === 'fault' && ineffective.includes(name)
            ? unchecked({ level: 'warning', kind, name, why: neverTookEffect })
            : unchecked({ level: 'detail', kind, name, why: 'not covered by this search' }),
      ),
  );
  const timed = omitted.filter(({ kind, name }) => kind === 'fault' && isTimedFault(name, plan));
  const counts = namedFaults(
    timed.map(({ name }) => name),
    plan,
  );
  return [
    ...omitted.filter((each) => !timed.includes(each)),
    ...ineffectiveOmissions(ineffective.filter((name) => tested.fault.includes(name))),
    ...counts.map(
      (count): UncheckedItem => unchecked({ level: 'detail', name: count, why: 'no trial had them' }),
    ),
  ];
}
