// Evaluates each requirement in a gate's configuration against the test results.

import { plural } from '../../../checkers/plural.ts';
import type { StatusRow } from '../../../reports/html/status-list.ts';
import { type Campaign, type CampaignFinding, newFindings } from '../fuzz/campaign.ts';
import { groupFindings } from '../fuzz/finding-groups.ts';
import { acceptanceNote, accepts, isAbout } from '../runner/expected-violations.ts';
import type { ExpectedViolation, Policy } from '../runner/policy.ts';
import { imagesOf, missingImage, trialsAcceptedBy, trialsWith } from './conclude-gate.ts';
import type { Gate } from './gate.ts';
import { countTests } from './listed-tests.ts';
import { faultsTested, hasVerdict, percentText, type TestOutcome } from './test-outcome.ts';

export function requirementsOf(
  policy: Policy,
  tests: readonly TestOutcome[],
  campaign?: Campaign,
): readonly StatusRow[] {
  const { requiredWorkloads = [], requiredFaults = [], expectedViolations = [], image } = policy;
  const decided = tests.filter(hasVerdict);
  const tested = (name: string, some: readonly TestOutcome[], trials: number): StatusRow => {
    const runs = [
      ...(some.length > 0 ? [plural(countTests(some), 'test')] : []),
      ...(trials > 0 ? [plural(trials, 'fuzz trial')] : []),
    ];
    return {
      name,
      status: runs.length > 0 ? 'met' : 'not met',
      detail: `${runs.join(' and ') || 'no test'} with a verdict`,
      isCoverage: true,
    };
  };
  return [
    ...requiredWorkloads.map((name) =>
      tested(
        `Workload ${name} is tested`,
        decided.filter(({ testCase }) => testCase.workload === name),
        trialsWith(campaign, 'workload', name),
      ),
    ),
    ...requiredFaults.map((name) =>
      tested(
        `Fault ${name} is tested`,
        decided.filter((test) => faultsTested(test).includes(name)),
        trialsWith(campaign, 'fault', name),
      ),
    ),
    ...thresholds(policy, tests),
    ...(image === undefined ? [] : [imageRequirement(image, tests, campaign)]),
    ...expectedViolations.map((entry) => exception(entry, expectedViolations, tests, campaign)),
  ];
}

/** Thresholds apply to valid runs, except for runs of saved findings. */
function thresholds(
  { minAvailability: min, maxRecoveryMs: maxMs }: Policy,
  tests: readonly TestOutcome[],
): StatusRow[] {
  const runs = tests.flatMap(({ testCase, attempt }) =>
    attempt?.conclusion === 'valid' && testCase.finding === undefined ? [attempt] : [],
  );
  const threshold = (
    name: string,
    values: readonly number[],
    isMissed: (value: number) => boolean,
    worst: string,
  ): StatusRow => {
    if (values.length === 0) return { name, status: 'not checked', detail: 'no valid test measured it' };
    const missed = values.filter(isMissed).length;
    const tests = plural(values.length, 'test');
    if (missed === 0) return { name, status: 'met', detail: `worst of ${tests}: ${worst}` };
    return { name, status: 'not met', detail: `missed by ${missed} of ${tests}; worst: ${worst}` };
  };
  const shares = runs.map(({ availability }) => availability ?? 0);
  const times = runs.flatMap(({ recoveryMs }) => recoveryMs ?? []);
  return [
    min === undefined
      ? []
      : threshold(
          `Availability is at least ${percentText(min)}`,
          shares,
          (share) => share < min,
          percentText(Math.min(...shares)),
        ),
    maxMs === undefined
      ? []
      : threshold(
          `Recovery takes at most ${maxMs} ms`,
          times,
          (ms) => ms > maxMs,
          `${Math.max(...times)} ms`,
        ),
  ].flat();
}

function imageRequirement(image: string, tests: readonly TestOutcome[], campaign?: Campaign): StatusRow {
  return {
    name: `Only the image ${image} is tested`,
    status: missingImage(image, tests, campaign).length === 0 ? 'met' : 'not met',
    detail: `tested: ${imagesOf(tests, campaign).join(', ') || 'no image'}`,
    isCoverage: true,
  };
}

function exception(
  entry: ExpectedViolation,
  entries: readonly ExpectedViolation[],
  tests: readonly TestOutcome[],
  campaign: Campaign | undefined,
): StatusRow {
  const name = `No violation other than the one expected until ${entry.until} (${entry.reason})`;
  const covered = tests.filter((each) => hasVerdict(each) && isAbout(entry, each.testCase));
  const trials = trialsAcceptedBy(entry, campaign);
  const isFuzzed = campaign !== undefined && (trials > 0 || entry.signature !== undefined);
  const others = isFuzzed ? groupFindings(newFindings(campaign)).length : 0;
  if (others > 0)
    return { name, status: 'not met', detail: `fuzzing had ${plural(others, 'other finding')}` };
  if (covered.length === 0 && !isFuzzed)
    return { name, status: 'not checked', detail: 'no test with a verdict' };
  const rejected = covered.filter(({ state }) => state === 'violation');
  const [first] = rejected;
  const why = first?.note === undefined ? '' : `: ${first.note}`;
  if (first !== undefined)
    return { name, status: 'not met', detail: plural(countTests(rejected), 'invalid test') + why };
  const counts = [
    ...(covered.length > 0 ? [testCountText(entry, covered)] : []),
    ...(isFuzzed ? [trialCountText(entry, entries, campaign)] : []),
  ];
  return {
    name,
    status: 'met',
    detail: `${entry.signature === undefined ? '' : `${entry.signature} `}occurred in ${counts.join(' and ')}`,
  };
}

/** Such as `2 of 3 tests`. */
function testCountText(entry: ExpectedViolation, tests: readonly TestOutcome[]): string {
  const invalid = tests.filter(({ attempt }) => attempt?.conclusion === 'violation');
  const matching = invalid.filter(({ attempt }) => attempt?.violations.some((each) => accepts(entry, each)));
  return `${countTests(matching)} of ${plural(countTests(tests), 'test')}`;
}

/**
 * Such as `2 of 30 fuzz trials`. A campaign has only a total for each signature, so this is an upper bound if the entry
 * accepts several findings, which one trial may have, or if another entry may have accepted some of a finding's trials.
 */
function trialCountText(
  entry: ExpectedViolation,
  entries: readonly ExpectedViolation[],
  { findings, trials }: Campaign,
): string {
  const entriesFor = (finding: CampaignFinding): readonly ExpectedViolation[] => {
    const named = entries.filter((each) =>
      accepts(each, { ...finding, shape: finding.kind ?? finding.signature }),
    );
    // A finding may lack the kind by which it was accepted.
    return named.length > 0
      ? named
      : entries.filter((each) => finding.accepted?.includes(acceptanceNote(each)));
  };
  const matching = findings.filter((each) => each.accepted !== undefined && entriesFor(each).includes(entry));
  const count = Math.min(
    trials,
    matching.reduce((sum, each) => sum + each.trials, 0),
  );
  const isExact = matching.length <= 1 && matching.every((each) => entriesFor(each).length === 1);
  return `${isExact ? '' : 'at most '}${count} of ${plural(trials, 'fuzz trial')}`;
}

/** The required faults and workloads that no test has, as a campaign names them. */
export function requiredOfCampaign({ policy, cells }: Pick<Gate, 'policy' | 'cells'>): readonly string[] {
  const { requiredFaults = [], requiredWorkloads = [] } = policy;
  const workloads = requiredWorkloads.filter((name) => cells.every(({ workload }) => workload !== name));
  return [
    ...requiredFaults.filter((name) => cells.every(({ faults }) => !faults.includes(name))),
    ...workloads.map((name) => `workload=${name}`),
  ];
}
