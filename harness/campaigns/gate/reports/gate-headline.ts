// What a gate's result means for a release, in one line: the system, the commit and what broke.

import { list } from '../../../../checkers/linearizability/explain/describe-operation.ts';
import { plural } from '../../../../checkers/plural.ts';
import { shortened } from '../../../../reports/text/safe-text.ts';
import { newFindings } from '../../fuzz/campaign.ts';
import { groupFindings } from '../../fuzz/finding-groups.ts';
import { signatureOf } from '../../runner/attempt.ts';
import type { GateVerdict } from '../conclude-gate.ts';

interface Breakage {
  readonly system: string;
  readonly what: string;
  /** Empty, or a clause with a leading space. */
  readonly circumstances: string;
}

const maxFaults = 3;

/** The first pattern that matches a signature says what the system does. */
const symptoms: readonly (readonly [RegExp, string])[] = [
  [/^lost-(?:write|append)$/, 'loses writes'],
  [/^lost-element$/, 'loses elements'],
  [/^stale-read$/, 'returns stale reads'],
  [/^reads-backwards$/, 'returns older values after newer ones'],
  [/^never-written$/, 'returns values that were never written'],
  [/^failed-took-effect$/, 'applies operations that it reported as failed'],
  [/^two-holders$/, 'grants a lock twice'],
  [/^crash(?:es$|: .*)/s, 'crashes'],
  [/^liveness$/, 'does not recover'],
  [/^(?:nodes$|down: .*)/s, 'leaves a node down'],
  [/^(?:property|invariant): (.*)/s, 'violates "$1"'],
  [/^(action|assertion): (.*)/s, 'fails the $1 "$2"'],
  [/^log: (.*)/s, 'logs "$1"'],
  [/^other$/, 'has a violation'],
  [/^(.*)/s, 'has a violation ($1)'],
];

const faultEvents = new Map([
  ['power', 'a power loss'],
  ['kill', 'a kill'],
  ['pause', 'a pause'],
  ['partition', 'a partition'],
  ['disk-error', 'a disk error'],
  ['clock', 'clock skew'],
  ['upgrade', 'an upgrade'],
]);

export function gateHeadline(verdict: GateVerdict): string {
  const { conclusion, tests, campaign, part } = verdict;
  const [first, ...others] = breakagesOf(verdict);
  if (first !== undefined) {
    const more = new Set(others.map(({ system, what }) => `${system} ${what}`));
    more.delete(`${first.system} ${first.what}`);
    const rest = more.size === 0 ? '' : ` (and ${plural(more.size, 'other problem')})`;
    return `${subjectOf([first.system], verdict)} ${first.what}${first.circumstances}${rest}`;
  }
  const systems = [
    ...tests.map(({ testCase }) => testCase.system),
    ...(campaign ? [campaign.plan.system] : []),
  ];
  const subject = subjectOf([...new Set(systems)], verdict);
  const whole = verdict.isRepetition ? 'the repeated test' : 'the gate';
  if (conclusion === 'violation') return `${subject} failed ${whole}`;
  if (conclusion !== 'valid') return `No verdict on ${subject}`;
  const hasKnown = tests.some(({ state }) => state === 'expected') || (campaign?.findings.length ?? 0) > 0;
  return `${subject} passed ${part === undefined ? '' : `${part} of `}${whole}${hasKnown ? ', with known violations' : ''}`;
}

/** The commit is the project's, so it says nothing about the built-in register. */
function subjectOf(systems: readonly string[], { commits }: GateVerdict): string {
  const names = systems.map((name) => (name === 'register' ? 'the built-in register' : shortened(name, 80)));
  const hashes = commits.map((commit) => commit.replace(/^([\da-f]{7})[\da-f]+/, '$1'));
  const hasCommit = hashes.length > 0 && systems.some((name) => name !== 'register');
  return `${list(names) || 'the system'}${hasCommit ? ` at ${list(hashes)}` : ''}`;
}

/** Violations come before missed thresholds. */
function breakagesOf({ tests, campaign }: GateVerdict): readonly Breakage[] {
  const inTests = tests
    .filter(({ state }) => state === 'violation')
    .map(({ testCase: { system, faults }, attempt, entries }) => ({
      system,
      // The entries name the violations that are not accepted yet.
      what: symptomOf(
        entries?.[0]?.signature ?? entries?.[0]?.kind ?? signatureOf(attempt?.violations[0] ?? {}),
      ),
      circumstances: faultsClause('a test', faults),
    }));
  const found = (campaign === undefined ? [] : groupFindings(newFindings(campaign))).map(
    ([{ signature, commonFaults = [] }]) => {
      // A trial ends at its violation, so the faults that took effect in it came first.
      const event = commonFaults.length === 1 ? faultEvents.get(commonFaults[0] ?? '') : undefined;
      return {
        system: campaign?.plan.system ?? '',
        what: symptomOf(signature),
        circumstances: event === undefined ? faultsClause('fuzzing', commonFaults) : ` after ${event}`,
      };
    },
  );
  const missed = tests
    .filter(({ state }) => state === 'missed-limit')
    .map(({ testCase: { system, faults } }) => ({
      system,
      what: 'misses a threshold',
      circumstances: faultsClause('a test', faults),
    }));
  return [...inTests, ...found, ...missed];
}

function symptomOf(signature: string): string {
  const [pattern = '', text = ''] = symptoms.find(([each]) => each.test(signature)) ?? [];
  return shortened(signature, 120).replace(pattern, text);
}

function faultsClause(where: string, faults: readonly string[]): string {
  return faults.length === 0 || faults.length > maxFaults ? '' : ` in ${where} with ${list(faults)} faults`;
}
