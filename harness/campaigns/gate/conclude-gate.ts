// The verdict of a gate, from the checklists of its tests and its campaign, and the requirements of its policy.

import {
  type Checklist,
  type Conclusion,
  conclusionOf,
  itemFor,
  notShown,
} from '../../../checkers/checklist.ts';
import { type Extent, sumOfExtents } from '../../../checkers/coverage/extent.ts';
import { oneRun } from '../../../checkers/item-evidence.ts';
import { addUp } from '../../../checkers/items.ts';
import { plural } from '../../../checkers/plural.ts';
import type { UncheckedItem } from '../../../checkers/unchecked-item.ts';
import type { ListedEvent } from '../../../reports/model/verdict/excused-events.ts';
import { omissionsText } from '../../../reports/model/verdict/unchecked-items.ts';
import { verdictSentence } from '../../verdict/conclude.ts';
import { type Campaign, campaignClaim } from '../fuzz/campaign.ts';
import { hasSignature } from '../runner/attempt.ts';
import { acceptanceNote, isAbout } from '../runner/expected-violations.ts';
import type { ExpectedViolation } from '../runner/policy.ts';
import { blockedClause, withBlockedReason } from './blocked-text.ts';
import type { Gate, TestCase } from './gate.ts';
import { omissionsOf, testWarnings } from './gate-omissions.ts';
import { rowIdOf } from './listed-tests.ts';
import { faultsTested, hasVerdict, type TestOutcome, type TestState, testOutcome } from './test-outcome.ts';
import { type TestedSystem, testedSystems } from './tested-systems.ts';

export interface GateVerdict {
  readonly gate: Gate;
  readonly conclusion: Conclusion;
  /** `part 1 of 2`, if other machines run the remaining tests. */
  readonly part?: string;
  readonly sentence: string;
  readonly reason: string;
  readonly checklist: Checklist;
  /** The excused events of all attempts and trials. */
  readonly excused: readonly ListedEvent[];
  readonly tests: readonly TestOutcome[];
  readonly systems: readonly string[];
  readonly bySystem: readonly TestedSystem[];
  /** The sum over all systems. */
  readonly extent: Extent | undefined;
  /** Absent if the gate has no fuzz campaign, or if it did not run. */
  readonly campaign?: Campaign;
  /** Policy requirements that the gate did not cover. */
  readonly missing: readonly string[];
  readonly omissions: readonly UncheckedItem[];
  /** The ISO date on which it was concluded. */
  readonly today: string;
  /** Observations that do not change the verdict, such as an unexpected pass. */
  readonly notes: readonly string[];
}

/** `today` is an ISO date. Tests in other shards are ignored. */
export function concludeGate(gate: Gate, today: string): GateVerdict {
  const checked = shardOf(gate).map((testCase) => testOutcome(testCase, gate, today));
  const failed = new Set(
    checked.flatMap(({ testCase, state }) => (state === 'violation' ? (testCase.finding?.name ?? []) : [])),
  );
  // One failure settles a finding, so ignore its tries that were not run.
  const tests = checked.filter(
    ({ testCase, state }) => state !== 'not-run' || !failed.has(testCase.finding?.name ?? ''),
  );
  const { shard, campaign, policy, blockedBy } = gate;
  const bySystem = testedSystems(tests, gate);
  const omissions = omissionsOf(gate, tests, bySystem);
  const untested = omissionsText(omissions.filter(({ isOfMachine }) => isOfMachine));
  const missing = [
    ...missingNames(
      'workload',
      policy.requiredWorkloads,
      tests,
      ({ testCase }) => [testCase.workload],
      campaign,
    ),
    ...missingNames('fault', policy.requiredFaults, tests, faultsTested, campaign),
    ...missingImage(policy.image, tests, campaign),
  ];
  const part = shard && `part ${shard.index} of ${shard.count}`;
  const systems = bySystem.map(({ name }) => name);
  const checklist = gateChecklist(tests, missing, gate);
  const conclusion = conclusionOf(checklist);
  const hasUndecided = tests.some(({ state }) => state === 'unknown' || state === 'harness-failure');
  const clauses = [
    ...(tests.length === 0 && gate.fuzz !== undefined ? [] : [testsClause(tests, gate)]),
    ...(gate.fuzz === undefined
      ? []
      : [`fuzzing: ${campaign === undefined ? 'not run' : campaignClaim(campaign)}`]),
    ...(missing.length === 0
      ? []
      : [`missing: ${missing.join(', ')}${hasUndecided ? ', since only runs with a verdict count' : ''}`]),
    ...(untested === '' ? [] : [`this machine did not test ${untested}`]),
  ];
  const claim = [
    ...(blockedBy === undefined || conclusion === 'violation' ? clauses : []),
    ...(blockedBy === undefined ? [] : [blockedClause]),
  ].join('; ');
  const { sentence, reason } = verdictSentence(conclusion, part === undefined ? claim : `${part}: ${claim}`, {
    circumstances: systemsText(systems),
  });
  return {
    gate,
    conclusion,
    checklist,
    excused: addUp(bySystem.flatMap(({ excused }) => excused)),
    ...(part !== undefined && { part }),
    sentence: withBlockedReason(sentence, blockedBy),
    reason: withBlockedReason(reason, blockedBy),
    tests,
    systems,
    bySystem,
    extent: sumOfExtents(bySystem.map(({ extent }) => extent)),
    ...(campaign && { campaign }),
    missing,
    omissions,
    today,
    notes: [...(gate.notes ?? []), ...testWarnings(gate.cells), ...unexpectedPasses(tests, gate, today)],
  };
}

function testsClause(runs: readonly TestOutcome[], { isRepetition, ended }: Gate): string {
  const tests = listedOutcomes(runs);
  const counts = `${plural(tests.length, isRepetition === true ? 'run' : 'test')}: ${countsText(tests)}`;
  const left = runs.filter(({ state }) => state === 'not-run');
  // A saved finding may have had only some of its runs.
  const areWholeTests = left.length === tests.filter(({ state }) => state === 'not-run').length;
  const flag = ended === 'budget' ? '--budget' : '--until-failure';
  const why = ended === 'budget' || ended === 'failure' ? `skipped by ${flag}` : undefined;
  if (!areWholeTests) return `${counts} (${plural(left.length, 'run')} ${why ?? 'missing'})`;
  return left.length === 0 || why === undefined ? counts : `${counts} (${why})`;
}

/** For each row of the gate's list, the run that decides it. */
export function listedOutcomes(runs: readonly TestOutcome[]): readonly TestOutcome[] {
  return [...Map.groupBy(runs, ({ testCase }) => rowIdOf(testCase)).values()].map(decidingRun);
}

/** The worst of a test's runs. It is `not-run` only if all are. */
export function decidingRun(runs: readonly TestOutcome[]): TestOutcome {
  return (testsNotValid(runs)[0] ?? runs.find(({ state }) => state !== 'not-run') ?? runs[0]) as TestOutcome;
}

export function shardOf({ cells: tests, shard }: Gate): readonly TestCase[] {
  if (shard === undefined) return tests;
  const { index, count } = shard;
  // Rotate by one each round. Otherwise a shard could get every test of one slow environment.
  return tests.filter((_, i) => (i + Math.floor(i / count)) % count === index - 1);
}

/** Every test must meet its own list. Tests that `--budget` or `--until-failure` skipped are not part of the gate, unless all were. */
function gateChecklist(
  tests: readonly TestOutcome[],
  missing: readonly string[],
  { ended, fuzz, campaign, blockedBy }: Gate,
): Checklist {
  const ran = tests.filter(({ state }) => state !== 'not-run');
  const fuzzing = { kind: 'run', name: 'fuzzing' } as const;
  const {
    conclusion = 'unknown',
    sentence = 'not run',
    checklist = [itemFor(fuzzing, conclusion, sentence, oneRun)],
  } = campaign?.verdict ?? {};
  const items = [
    ...(ended === undefined || ran.length === 0 ? tests : ran).flatMap(itemsOfTest),
    ...((fuzz ?? campaign) === undefined ? [] : checklist),
    ...missing.map((name) => notShown({ kind: 'run', name }, `missing: ${name}`)),
    ...(ended === 'interrupted' ? [notShown({ kind: 'run', name: 'gate' }, 'stopped early', ended)] : []),
  ];
  if (blockedBy === undefined) return items;
  // Another shard, or the gate before it was resumed, may have found one.
  const violations = items.filter(({ status }) => status === 'violated');
  return [...violations, notShown({ kind: 'run', name: 'gate' }, 'there is no simulator')];
}

/** A test that passed takes one line. Its own report has the whole list. */
function itemsOfTest({ testCase: { name }, checklist }: TestOutcome): Checklist {
  const open = checklist.filter(({ status }) => status !== 'met');
  if (open.length > 0) return open.map((item) => ({ ...item, detail: `${name}: ${item.detail}` }));
  return [
    itemFor(
      { kind: 'run', name },
      conclusionOf(checklist),
      `${plural(checklist.length, 'item')} met`,
      oneRun,
    ),
  ];
}

/** Such as `etcd, the built-in register`. */
function systemsText(systems: readonly string[]): string {
  const names = systems.map((name) => (name === 'register' ? 'the built-in register' : name));
  return `${systems.length > 1 ? 'systems' : 'system'}: ${names.join(', ') || 'none'}`;
}

/** A name is covered only by a test that reached a verdict: a valid verdict proves that its faults took effect. */
function missingNames(
  what: 'workload' | 'fault',
  required: readonly string[] = [],
  tests: readonly TestOutcome[],
  namesOf: (test: TestOutcome) => readonly string[],
  campaign: Campaign | undefined,
): readonly string[] {
  const covered = new Set(tests.filter(hasVerdict).flatMap(namesOf));
  return required
    .filter((name) => !covered.has(name) && trialsWith(campaign, what, name) === 0)
    .map((name) => `the required ${what} ${name}`);
}

/** The number of fuzz trials with a verdict that exercised a workload or a fault. */
export function trialsWith(campaign: Campaign | undefined, what: 'workload' | 'fault', name: string): number {
  return campaign?.exercised[`${what}s`]?.[name] ?? 0;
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
function countsText(tests: readonly TestOutcome[]): string {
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

/** The trials of the findings that were accepted with this entry's reason and date, which other entries may share. */
export function trialsAcceptedBy(entry: ExpectedViolation, campaign: Campaign | undefined): number {
  return (campaign?.findings ?? [])
    .filter(({ accepted }) => accepted?.includes(acceptanceNote(entry)))
    .filter((finding) => entry.signature === undefined || hasSignature(finding, entry.signature))
    .reduce((sum, { trials }) => sum + trials, 0);
}
