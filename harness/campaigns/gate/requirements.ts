// Evaluates each requirement in a gate's configuration against the test results.

import { plural } from '../../../checkers/plural.ts';
import { type Campaign, newFindings } from '../fuzz/campaign.ts';
import { groupFindings } from '../fuzz/finding-groups.ts';
import { type ExpectedViolation, isAbout } from '../runner/expected-violations.ts';
import { hasVerdict, imagesOf, missingImage, trialsAcceptedBy, trialsWith } from './conclude-gate.ts';
import type { Policy } from './gate.ts';
import { percentText, type TestOutcome } from './test-outcome.ts';

export interface Requirement {
  readonly text: string;
  readonly status: 'met' | 'not met' | 'not checked';
  /** What the tests showed. */
  readonly evidence: string;
}

/** Unmet requirements come first. */
export function requirementsOf(
  policy: Policy,
  tests: readonly TestOutcome[],
  campaign?: Campaign,
): readonly Requirement[] {
  const { requiredWorkloads = [], requiredFaults = [], expectedViolations = [], image } = policy;
  const decided = tests.filter(hasVerdict);
  const tested = (text: string, { length }: readonly TestOutcome[], trials: number): Requirement => {
    const runs = [
      ...(length > 0 ? [plural(length, 'test')] : []),
      ...(trials > 0 ? [plural(trials, 'fuzz trial')] : []),
    ];
    return {
      text,
      status: runs.length > 0 ? 'met' : 'not met',
      evidence: `${runs.join(' and ') || 'no test'} with a verdict`,
    };
  };
  const requirements = [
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
        decided.filter(({ testCase }) => testCase.faults.includes(name)),
        trialsWith(campaign, 'fault', name),
      ),
    ),
    ...thresholds(policy, tests),
    ...(image === undefined ? [] : [imageRequirement(image, tests, campaign)]),
    ...expectedViolations.map((entry) => exception(entry, tests, campaign)),
  ];
  const order = ['not met', 'not checked', 'met'];
  return requirements.sort((a, b) => order.indexOf(a.status) - order.indexOf(b.status));
}

/** Thresholds apply to valid runs, except for runs of saved findings. */
function thresholds(
  { leastAvailability: min, longestRecoveryMs: maxMs }: Policy,
  tests: readonly TestOutcome[],
): Requirement[] {
  const runs = tests.flatMap(({ testCase, attempt }) =>
    attempt?.conclusion === 'valid' && testCase.finding === undefined ? [attempt] : [],
  );
  const threshold = (
    text: string,
    values: readonly number[],
    isMissed: (value: number) => boolean,
    worst: string,
  ): Requirement => {
    if (values.length === 0) return { text, status: 'not checked', evidence: 'no valid test measured it' };
    const missed = values.filter(isMissed).length;
    return missed === 0
      ? { text, status: 'met', evidence: `worst of ${plural(values.length, 'test')}: ${worst}` }
      : {
          text,
          status: 'not met',
          evidence: `missed by ${missed} of ${plural(values.length, 'test')}; worst: ${worst}`,
        };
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

function imageRequirement(image: string, tests: readonly TestOutcome[], campaign?: Campaign): Requirement {
  return {
    text: `Only the image ${image} is tested`,
    status: missingImage(image, tests, campaign).length === 0 ? 'met' : 'not met',
    evidence: `tested: ${imagesOf(tests, campaign).join(', ') || 'no image'}`,
  };
}

function exception(
  entry: ExpectedViolation,
  tests: readonly TestOutcome[],
  campaign: Campaign | undefined,
): Requirement {
  const text = `No violation other than the one expected until ${entry.until} (${entry.reason})`;
  const covered = tests.filter((each) => hasVerdict(each) && isAbout(entry, each.testCase));
  const trials = trialsAcceptedBy(entry, campaign);
  const isFuzzed = campaign !== undefined && (trials > 0 || entry.signature !== undefined);
  const others = isFuzzed ? groupFindings(newFindings(campaign)).length : 0;
  if (others > 0)
    return { text, status: 'not met', evidence: `fuzzing had ${plural(others, 'other finding')}` };
  if (covered.length === 0 && !isFuzzed)
    return { text, status: 'not checked', evidence: 'no test with a verdict' };
  const rejected = covered.filter(({ state }) => state === 'violation');
  const accepted = covered.filter(({ state }) => state === 'expected').length;
  const [first] = rejected;
  if (first !== undefined)
    return {
      text,
      status: 'not met',
      evidence: `${plural(rejected.length, 'invalid test')}${first.note === undefined ? '' : `: ${first.note}`}`,
    };
  const counts = [
    ...(covered.length > 0 ? [`${accepted} of ${plural(covered.length, 'test')}`] : []),
    ...(isFuzzed ? [`${trials} of ${plural(campaign.trials, 'fuzz trial')}`] : []),
  ];
  return { text, status: 'met', evidence: `occurred in ${counts.join(' and ')}` };
}
