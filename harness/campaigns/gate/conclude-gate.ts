// The verdict of a gate: violation > harness failure > unknown > valid. The policy can accept a known violation, and never turns
// anything else into a valid result.

import { plural } from '../../../checkers/plural.ts';
import type { Conclusion } from '../../run/finished-run.ts';
import { verdictSentence } from '../../run/verdict/verdict-sentence.ts';
import { type Campaign, campaignClaim } from '../fuzz/campaign.ts';
import { type Attempt } from '../runner/attempt.ts';
import {
  acceptanceNote,
  acceptanceOf,
  type ExpectedViolation,
  isAbout,
} from '../runner/expected-violations.ts';
import { findingLines } from './findings/finding-lines.ts';
import type { Gate, Policy, TestCase } from './gate.ts';

/** `missed-limit`: valid, but it missed a threshold of the policy. `expected`: a violation that the policy accepts. */
export type TestState = Conclusion | 'missed-limit' | 'expected' | 'not-run';

export interface TestOutcome {
  readonly testCase: TestCase;
  readonly state: TestState;
  /** The attempt that determined the state; absent if the test was not run. */
  readonly attempt?: Attempt;
  /** The number of retries after harness failures. */
  readonly retries: number;
  /** The reason for the state, in addition to the run's summary. */
  readonly note?: string;
  /** Entries for the configuration file that would accept the violation. */
  readonly entries?: readonly ExpectedViolation[];
}

export interface GateVerdict {
  readonly conclusion: Conclusion;
  /** `part 1 of 2`, if other machines run the remaining tests. */
  readonly part?: string;
  readonly sentence: string;
  readonly reason: string;
  readonly tests: readonly TestOutcome[];
  /** Absent if the gate has no fuzz campaign, or if it did not run. */
  readonly campaign?: Campaign;
  readonly policy: Policy;
  /** Policy requirements that the gate did not cover. */
  readonly missing: readonly string[];
  /** One line for each saved finding. */
  readonly findings: readonly string[];
  /** Observations that do not change the verdict, such as an unexpected pass. */
  readonly notes: readonly string[];
}

/** `today` is an ISO date. Tests in other shards are ignored. */
export function concludeGate(gate: Gate, today: string): GateVerdict {
  const checked = shardOf(gate).map((testCase) => testOutcome(testCase, gate, today));
  const failed = new Set(
    checked.flatMap(({ testCase, attempt }) =>
      attempt?.conclusion === 'violation' ? (testCase.finding?.name ?? []) : [],
    ),
  );
  // One failure settles a finding, so ignore its tries that were not run.
  const tests = checked.filter(
    ({ testCase, state }) => state !== 'not-run' || !failed.has(testCase.finding?.name ?? ''),
  );
  const { shard, campaign, policy } = gate;
  const missing = [
    ...missingNames('workload', policy.requiredWorkloads, tests, ({ workload }) => [workload], campaign),
    ...missingNames('fault', policy.requiredFaults, tests, ({ faults }) => faults, campaign),
    ...missingImage(policy.image, tests, campaign),
  ];
  const part = shard && `part ${shard.index} of ${shard.count}`;
  const states = new Set(tests.map(({ state }) => state));
  if (campaign !== undefined) states.add(campaign.verdict.conclusion);
  const isLacking = missing.length > 0 || isIncomplete(tests, gate);
  const conclusion = conclusionOf(
    states,
    gate.ended === 'interrupted' || states.has('interrupted'),
    isLacking,
  );
  const clauses = [
    ...(tests.length === 0 && gate.fuzz !== undefined ? [] : [testsClause(tests, checked.length, gate)]),
    ...(gate.fuzz === undefined
      ? []
      : [`fuzzing: ${campaign === undefined ? 'not run' : campaignClaim(campaign)}`]),
    ...(missing.length === 0 ? [] : [`missing: ${missing.join(', ')}`]),
  ];
  return {
    conclusion,
    ...(part !== undefined && { part }),
    ...verdictSentence(conclusion, `${part === undefined ? '' : `${part}: `}${clauses.join('; ')}`),
    tests,
    ...(campaign && { campaign }),
    policy,
    missing,
    findings: findingLines(tests, today),
    notes: [...(gate.notes ?? []), ...unexpectedPasses(tests, gate, today)],
  };
}

/** `planned` includes the runs that a finding's failure made unnecessary. */
function testsClause(tests: readonly TestOutcome[], planned: number, { isRepetition, ended }: Gate): string {
  const isLeft =
    tests.some(({ state }) => state === 'not-run') && (ended === 'budget' || ended === 'failure');
  const needless = planned - tests.length;
  return [
    `${plural(tests.length, isRepetition === true ? 'run' : 'test')}: ${countsText(tests)}`,
    ...(isLeft ? [`(skipped by ${ended === 'budget' ? '--budget' : '--until-failure'})`] : []),
    ...(needless > 0
      ? [`(${plural(needless, 'more run')} skipped, because one failure decides a saved finding)`]
      : []),
  ].join(' ');
}

export function shardOf({ cells: tests, shard }: Gate): readonly TestCase[] {
  if (shard === undefined) return tests;
  const { index, count } = shard;
  // Rotate by one each round. Otherwise a shard could get every test of one slow environment.
  return tests.filter((_, i) => (i + Math.floor(i / count)) % count === index - 1);
}

export function testOutcome(testCase: TestCase, { results, policy }: Gate, today: string): TestOutcome {
  const attempts = results[testCase.name]?.attempts ?? [];
  const attempt = attempts.find(({ conclusion }) => conclusion === 'violation') ?? attempts.at(-1);
  if (attempt === undefined) return { testCase, state: 'not-run', retries: 0 };
  const checked = { testCase, attempt, retries: attempts.length - 1 };
  if (attempt.conclusion === 'violation') {
    const known = (policy.expectedViolations ?? []).filter((each) => isAbout(each, testCase));
    const { isAccepted, ...why } = acceptanceOf(attempt, known, today);
    return { ...checked, state: isAccepted ? 'expected' : 'violation', ...why };
  }
  if (attempt.conclusion !== 'valid') return { ...checked, state: attempt.conclusion };
  // Thresholds do not apply to saved findings, because faults are active for much of their runs.
  if (testCase.finding !== undefined) return { ...checked, state: 'valid' };
  const missed = missedLimit(attempt, policy);
  return missed === undefined ? { ...checked, state: 'valid' } : { ...checked, ...missed };
}

function missedLimit(
  { availability, recoveryMs }: Attempt,
  { leastAvailability, longestRecoveryMs }: Policy,
): Pick<TestOutcome, 'state' | 'note'> | undefined {
  if (leastAvailability !== undefined && (availability ?? 0) < leastAvailability) {
    const note = `availability was ${percentText(availability ?? 0)}, below the required ${percentText(leastAvailability)}`;
    return { state: 'missed-limit', note };
  }
  if (longestRecoveryMs !== undefined && recoveryMs !== undefined && recoveryMs > longestRecoveryMs)
    return {
      state: 'missed-limit',
      note: `recovery took ${recoveryMs} ms, more than the allowed ${longestRecoveryMs} ms`,
    };
  return undefined;
}

/** Rounded down, so that a value below a threshold never looks equal to it. */
export function percentText(share: number): string {
  return `${Math.floor(share * 1e4 + 1e-6) / 100} %`;
}

/** Tests skipped by `--budget` or `--until-failure` do not make the gate unknown, unless nothing ran. */
function isIncomplete(tests: readonly TestOutcome[], { ended, fuzz, campaign }: Gate): boolean {
  if (fuzz !== undefined && campaign === undefined) return true;
  const absent = tests.filter(({ state }) => state === 'not-run').length;
  return (
    (absent === tests.length && (absent > 0 || campaign === undefined)) || (absent > 0 && ended === undefined)
  );
}

/** A name is covered only by a test that reached a verdict: a valid verdict proves that its faults took effect. */
function missingNames(
  what: 'workload' | 'fault',
  required: readonly string[] = [],
  tests: readonly TestOutcome[],
  namesOf: (testCase: TestCase) => readonly string[],
  campaign: Campaign | undefined,
): readonly string[] {
  const covered = new Set(tests.filter(hasVerdict).flatMap(({ testCase }) => namesOf(testCase)));
  return required
    .filter((name) => !covered.has(name) && trialsWith(campaign, what, name) === 0)
    .map((name) => `the required ${what} ${name}`);
}

/** The number of fuzz trials with a verdict that exercised a workload or a fault. */
export function trialsWith(campaign: Campaign | undefined, what: 'workload' | 'fault', name: string): number {
  return campaign?.exercised[`${what}s`]?.[name] ?? 0;
}

export function hasVerdict({ state }: TestOutcome): boolean {
  return state !== 'not-run' && state !== 'harness-failure' && state !== 'unknown';
}

/** The Docker images that were tested, with their IDs. */
export function imagesOf(tests: readonly TestOutcome[], campaign: Campaign | undefined): readonly string[] {
  const fuzzed = Object.keys(campaign?.exercised['images'] ?? {});
  return [...new Set([...tests.flatMap(({ attempt }) => attempt?.image ?? []), ...fuzzed])];
}

export function missingImage(
  released: string | undefined,
  tests: readonly TestOutcome[],
  campaign: Campaign | undefined,
): readonly string[] {
  if (released === undefined) return [];
  const tested = imagesOf(tests, campaign);
  const others = tested.filter((image) => !image.includes(`sha256:${released.replace(/^sha256:/, '')}`));
  if (tested.length > 0 && others.length === 0) return [];
  return [`a test of the image ${released}${others.length === 0 ? '' : ` instead of ${others.join(', ')}`}`];
}

function conclusionOf(
  states: ReadonlySet<TestState>,
  isInterrupted: boolean,
  isLacking: boolean,
): Conclusion {
  if (states.has('violation') || states.has('missed-limit')) return 'violation';
  if (states.has('harness-failure')) return 'harness-failure';
  if (isInterrupted) return 'interrupted';
  return states.has('unknown') || isLacking ? 'unknown' : 'valid';
}

/** Ordered from worst to best. */
export const stateNames: Readonly<Record<TestState, string>> = {
  violation: 'invalid',
  'missed-limit': 'missed a threshold',
  'harness-failure': 'harness failure',
  interrupted: 'interrupted',
  unknown: 'unknown',
  expected: 'invalid as expected',
  valid: 'valid',
  'not-run': 'not run',
};

const bySeverity: readonly TestState[] = Object.keys(stateNames) as TestState[];

/** The tests that ran and are not valid, worst first. */
export function testsNotValid(tests: readonly TestOutcome[]): readonly TestOutcome[] {
  return tests
    .filter(({ state }) => state !== 'valid' && state !== 'not-run')
    .sort((a, b) => bySeverity.indexOf(a.state) - bySeverity.indexOf(b.state));
}

/** `1 invalid, 11 valid`. */
export function countsText(tests: readonly TestOutcome[]): string {
  return Object.entries(stateNames)
    .map(([state, name]) => [tests.filter((each) => each.state === state).length, name] as const)
    .filter(([count]) => count > 0)
    .map(([count, name]) => `${count} ${name}`)
    .join(', ');
}

function unexpectedPasses(
  tests: readonly TestOutcome[],
  { policy: { expectedViolations = [] }, campaign }: Gate,
  today: string,
): readonly string[] {
  return expectedViolations
    .filter((known) => {
      const about = tests.filter(({ testCase, state }) => isAbout(known, testCase) && state !== 'not-run');
      const isTried = about.length > 0 || (campaign !== undefined && known.signature !== undefined);
      if (trialsAcceptedBy(known, campaign) > 0) return false;
      return today <= known.until && isTried && about.every(({ state }) => state === 'valid');
    })
    .map(({ reason }) => `an expected violation did not occur: ${reason}`);
}

/** The number of fuzz trials with a violation that this entry accepted. */
export function trialsAcceptedBy(entry: ExpectedViolation, campaign: Campaign | undefined): number {
  return (campaign?.findings ?? [])
    .filter(({ accepted }) => accepted?.includes(acceptanceNote(entry)))
    .filter(({ signature }) => signature === (entry.signature ?? signature))
    .reduce((sum, { trials }) => sum + trials, 0);
}
