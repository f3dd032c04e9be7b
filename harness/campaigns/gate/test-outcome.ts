// Applies a gate's policy to the checklist of one test.

import {
  type Checklist,
  type Conclusion,
  conclusionOf,
  countsAgainstStore,
  itemFor,
  notShown,
  openDetails,
  violated,
  withViolationsAccepted,
} from '../../../checkers/checklist.ts';
import { oneRun } from '../../../checkers/item-evidence.ts';
import { sentences } from '../../plan/settings/value-types.ts';
import { type Attempt, signatureOf, type Violation } from '../runner/attempt.ts';
import { acceptanceOf, acceptedNames, isAbout } from '../runner/expected-violations.ts';
import type { ExpectedViolation, Policy } from '../runner/policy.ts';
import type { Gate, TestCase } from './gate.ts';

/** `missed-limit`: valid, but it missed a threshold of the policy. `expected`: valid, apart from violations that the policy accepts. */
export type TestState = Conclusion | 'missed-limit' | 'expected' | 'not-run';

export interface TestOutcome {
  readonly testCase: TestCase;
  readonly state: TestState;
  /** What the test adds to the gate's checklist. */
  readonly checklist: Checklist;
  /** The attempt that determined the state; absent if the test was not run. */
  readonly attempt?: Attempt;
  /** The number of retries after harness failures. */
  readonly retries: number;
  /** The reason for the state, in addition to the run's summary. */
  readonly note?: string;
  /** Entries for the configuration file that would accept the violation. */
  readonly entries?: readonly ExpectedViolation[];
}

export function hasVerdict({ state }: TestOutcome): boolean {
  return state !== 'not-run' && state !== 'harness-failure' && state !== 'unknown';
}

/** For a test with a verdict. Any other is unknown without each of its faults, but a scenario need not use all that it takes. */
export function faultsTested({ testCase, checklist }: TestOutcome): readonly string[] {
  if (testCase.scenario === undefined) return testCase.faults;
  return checklist.flatMap(({ kind, name, status }) => (kind === 'fault' && status === 'met' ? name : []));
}

/** The violation that the reports of a failed test are about: the first that is not accepted. */
export function newViolationOf({ state, attempt, entries }: TestOutcome): Violation | undefined {
  if (state !== 'violation') return undefined;
  const name = entries?.[0]?.signature ?? entries?.[0]?.kind;
  const violations = attempt?.violations ?? [];
  return violations.find((each) => signatureOf(each) === name) ?? violations[0];
}

/** The test as it runs. An accepted violation must not end it, or keep a node down, because the rest of its checklist still counts. */
export function continuingAfterAccepted(
  testCase: TestCase,
  { expectedViolations = [] }: Policy,
  today: string,
): TestCase {
  const { words, environment } = testCase;
  const names = acceptedNames(
    expectedViolations.filter((entry) => isAbout(entry, testCase)),
    today,
  );
  if (names.length === 0 || words[0] !== 'test') return testCase;
  const flag = 'continue-after';
  const at = words.indexOf(`--${flag}`);
  const own = at === -1 ? [] : sentences.parse(words[at + 1] ?? '', { flag, environment });
  const others = at === -1 ? words : words.toSpliced(at, 2);
  return { ...testCase, words: [...others, `--${flag}`, JSON.stringify([...new Set([...own, ...names])])] };
}

export function testOutcome(planned: TestCase, { results, policy }: Gate, today: string): TestOutcome {
  const testCase = continuingAfterAccepted(planned, policy, today);
  const attempts = results[testCase.name]?.attempts ?? [];
  const outcomes = attempts.map((attempt) => ({
    testCase,
    attempt,
    retries: attempts.length - 1,
    ...applyPolicy(attempt, testCase, policy, today),
  }));
  // A merged gate may have run the test on several machines.
  const outcome =
    outcomes.find(({ state }) => state === 'violation') ??
    outcomes.find(({ checklist }) => countsAgainstStore(checklist)) ??
    outcomes.at(-1);
  const checklist = [notShown({ kind: 'run', name: testCase.name }, 'not run')];
  return outcome ?? { testCase, state: 'not-run', retries: 0, checklist };
}

function applyPolicy(
  attempt: Attempt,
  testCase: TestCase,
  policy: Policy,
  today: string,
): Pick<TestOutcome, 'state' | 'checklist' | 'note' | 'entries'> {
  const recorded = attempt.checklist ?? [
    itemFor({ kind: 'run', name: testCase.name }, attempt.conclusion, attempt.sentence, oneRun),
  ];
  // Thresholds do not apply to saved findings, because faults are active for much of their runs.
  const limits = testCase.finding === undefined ? policy : {};
  if (conclusionOf(recorded) !== 'violation') return withLimits(recorded, attempt, limits);
  const known = (policy.expectedViolations ?? []).filter((each) => isAbout(each, testCase));
  const { isAccepted, ...why } = acceptanceOf(attempt, known, today);
  if (!isAccepted) return { state: 'violation', checklist: recorded, ...why };
  const rest = withLimits(withViolationsAccepted(recorded), attempt, limits);
  if (rest.state === 'valid') return { ...rest, state: 'expected', ...why };
  return { ...rest, note: `${why.note}; but ${rest.note ?? openDetails(rest.checklist).join('; ')}` };
}

function withLimits(
  checklist: Checklist,
  attempt: Attempt,
  limits: Policy,
): Pick<TestOutcome, 'state' | 'checklist' | 'note'> {
  const state = conclusionOf(checklist);
  const note = state === 'valid' ? missedLimit(attempt, limits) : undefined;
  if (note === undefined) return { state, checklist };
  return {
    state: 'missed-limit',
    note,
    checklist: [...checklist, violated({ kind: 'check', name: 'thresholds' }, note)],
  };
}

function missedLimit(
  { availability = 0, recoveryMs = 0 }: Attempt,
  { minAvailability = 0, maxRecoveryMs = Infinity }: Policy,
): string | undefined {
  if (availability < minAvailability)
    return `availability was ${percentText(availability)}, below the required ${percentText(minAvailability)}`;
  if (recoveryMs > maxRecoveryMs)
    return `recovery took ${recoveryMs} ms, more than the allowed ${maxRecoveryMs} ms`;
  return undefined;
}

/** Rounded down, so that a value below a threshold never looks equal to it. */
export function percentText(share: number): string {
  return `${Math.floor(share * 1e4 + 1e-6) / 100} %`;
}
