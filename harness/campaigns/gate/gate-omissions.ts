// Everything that a gate was asked to test and did not, for its closing list.

import { plural } from '../../../checkers/plural.ts';
import { ignoredFlagIn } from '../../plan/settings/ignored-settings.ts';
import { decidedTrials } from '../fuzz/campaign.ts';
import { gapsInRuns } from '../fuzz/gaps-in-runs.ts';
import { ineffectiveFaultsOf, ineffectiveOmissions, neverTookEffect } from '../fuzz/ineffective-faults.ts';
import { openingOmissions } from '../fuzz/missed-opening.ts';
import { registerOmissions } from '../fuzz/register-omissions.ts';
import { exercisedNames, isTimedFault, namedFaults } from '../fuzz/reports/campaign-facts.ts';
import { distinctOmissions, type Omission } from '../runner/omission.ts';
import type { Gate, TestCase } from './gate.ts';
import { flagValue } from './matrix.ts';
import type { TestOutcome } from './test-outcome.ts';
import type { TestedSystem } from './tested-systems.ts';

const maxNamedTests = 3;

export function omissionsOf(
  gate: Gate,
  tests: readonly TestOutcome[],
  systems: readonly TestedSystem[],
): readonly Omission[] {
  const left = tests.filter(({ state }) => state === 'not-run').map(({ testCase }) => testCase);
  return distinctOmissions([
    ...systems.flatMap(unexercised),
    ...(gate.omissions ?? []),
    ...(gate.campaign?.omissions ?? []),
    ...openingOmissions(gate.campaign?.missedOpening),
    // If no test ran, the gate is unknown.
    ...(left.length === tests.length ? [] : skippedTests(gate, left)),
    ...ignoredFlags(gate.cells),
    ...systems.flatMap(gapsOfSystem),
  ]);
}

function gapsOfSystem({ label, tests, campaign, excused }: TestedSystem): readonly Omission[] {
  const items = [...tests.flatMap(({ checklist }) => checklist), ...(campaign?.verdict.checklist ?? [])];
  const gaps = [...gapsInRuns(excused, items), ...(campaign === undefined ? registerGaps(tests) : [])];
  return gaps.map((gap) => ({ ...gap, name: gap.name + label }));
}

/** A campaign lists its own. */
function registerGaps(tests: readonly TestOutcome[]): readonly Omission[] {
  const additions = tests.flatMap(
    ({ testCase }) => (testCase.workload === 'register' && testCase.additions) || [],
  );
  if (additions.length === 0) return [];
  return registerOmissions({
    hasDeletes: additions.includes('deletes'),
    hasLargeValues: false,
  });
}

/** The warnings of the tests, which only their workers print. Those about flags are omissions. */
export function testWarnings(tests: readonly TestCase[]): readonly string[] {
  const all = new Set(tests.flatMap(({ warnings = [] }) => warnings));
  return [...all].filter((warning) => ignoredFlagIn(warning) === undefined);
}

function skippedTests({ ended }: Gate, left: readonly TestCase[]): readonly Omission[] {
  if (left.length === 0 || (ended !== 'budget' && ended !== 'failure')) return [];
  const names = [
    ...left.slice(0, maxNamedTests).map(({ name }) => name),
    ...(left.length > maxNamedTests ? ['…'] : []),
  ];
  const why = `skipped by ${ended === 'budget' ? '--budget' : '--until-failure'}: ${names.join(', ')}`;
  // The runs of a saved finding are one test, which may have had some of them.
  const noun = left.some(({ finding }) => finding !== undefined) ? 'more run' : 'more test';
  return [{ level: 'warning', kind: 'other', name: plural(left.length, noun), why }];
}

/** A flag that several tests get has done its job if one of them uses it. */
export function ignoredFlags(tests: readonly TestCase[]): readonly Omission[] {
  const ignoredBy = ({ warnings = [] }: TestCase) => warnings.flatMap((each) => ignoredFlagIn(each) ?? []);
  return tests.flatMap((testCase) =>
    ignoredBy(testCase)
      .filter(({ flag }) => !usesFlag(tests, flag))
      .map(
        ({ flag, reason }): Omission => ({
          level: 'warning',
          kind: 'other',
          name: `testing ${testCase.test === undefined ? '' : `${testCase.test} `}with ${flag}`,
          why: `the flag has no effect: ${reason}`,
        }),
      ),
  );
}

/** Whether a test has the flag, and does not ignore it. `flag` may be followed by an entry of its list. */
export function usesFlag(tests: readonly TestCase[], flag: string): boolean {
  const [name = flag, entry = ''] = flag.split(' ');
  return tests.some(
    ({ words, warnings = [] }) =>
      flagValue(words, name)?.includes(entry) && warnings.every((each) => ignoredFlagIn(each)?.flag !== flag),
  );
}

/** What the campaign could draw, and neither it nor a test exercised, and the faults that it tried in vain. What the user has named is on its checklist instead. */
function unexercised({ campaign, tests }: TestedSystem): readonly Omission[] {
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
        (name): Omission =>
          kind === 'fault' && ineffective.includes(name)
            ? { level: 'warning', kind, name, why: neverTookEffect }
            : { level: 'detail', kind, name, why: 'not covered by this search' },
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
      (count): Omission => ({ level: 'detail', kind: 'other', name: count, why: 'no trial had them' }),
    ),
  ];
}
