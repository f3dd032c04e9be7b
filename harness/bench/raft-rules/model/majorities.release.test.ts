import { describe, expect, it } from 'vitest';
import type { RaftRuleName } from '../../../../checkers/raft/rule-names.ts';
import { checkExecution } from './check-execution.ts';
import { correctScenario } from './properties.ts';
import { type Bug, bugs } from './raft/bugs.ts';
import { type Execution, execute } from './raft/cluster.ts';
import type { Habit } from './raft/habits.ts';
import { fullSpelling, type MemberMention, type Spelling } from './wire/spellings.ts';

/** A bug strikes between requested changes in about one run of fifty, so a share of those needs more seeds. */
const manySeeds = Array.from({ length: 2_500 }, (_, index) => index + 1);
const seeds = manySeeds.slice(0, 400);

/** In a cluster of five, after a configuration entry was sent, and while no request is open. */
function strikesBetweenChanges({ trace, requestedChanges, firstEffectAt = 0 }: Execution): boolean {
  const before = trace.slice(0, firstEffectAt);
  const now = before.at(-1)?.tick ?? 0;
  const messages = before.flatMap((event) => (event.kind === 'send' ? event.packet.message : []));
  return (
    before.some(({ node }) => node === 'n5') &&
    messages.some((message) => message.type === 'append' && message.entries.some(({ members }) => members)) &&
    !requestedChanges.some(({ from, end }) => from <= now && now <= (end?.time ?? Infinity))
  );
}

/** The rules that keep the run from passing. */
function brokenOrSuspected(execution: Execution): readonly RaftRuleName[] {
  const { breaches, suspicions } = checkExecution(execution, fullSpelling);
  return [...breaches, ...suspicions].map(({ rule }) => rule);
}

describe.each<Bug>(['two-votes-elect', 'two-copies-commit'])('%s, after a configuration entry', (bug) => {
  it.each<[Habit[], number]>([
    [['founding-entry'], 0.9],
    [['restates-members'], 0.9],
    [['changes-on-request'], 0.3],
    [['changes-on-request', 'joint-consensus', 'changes-when-applied'], 0.3],
    [['changes-itself', 'declares-voters'], 0.05],
  ])('is found or suspected with %j in more than %d of the runs', { timeout: 120_000 }, (habits, share) => {
    const sample = habits.includes('changes-on-request') ? manySeeds : seeds;
    const affected = sample.flatMap((seed) => [execute({ seed, habits, bug })].filter(strikesBetweenChanges));
    const found = affected.filter((execution) =>
      brokenOrSuspected(execution).some((rule) => bugs[bug].rules.includes(rule)),
    );
    expect(found.length).toBeGreaterThan(share * affected.length);
  });
});

it.each<Bug>(['own-vote-elects', 'two-votes-elect'])(
  'finds or suspects %s whenever a run that ends before the first requested change shows it',
  { timeout: 120_000 },
  (bug) => {
    let checked = 0;
    for (const seed of seeds) {
      const execution = execute({ seed, habits: ['changes-on-request'], bug });
      const [first] = execution.requestedChanges;
      if (first === undefined) continue;
      const trace = execution.trace.filter(({ tick }) => tick < first.from);
      const { breaches } = checkExecution({ ...execution, trace, requestedChanges: [] }, fullSpelling);
      if (!breaches.some(({ rule }) => rule === 'leader-without-majority')) continue;
      expect(brokenOrSuspected(execution), `seed ${seed}`).toContain('leader-without-majority');
      checked++;
    }
    expect(checked).toBeGreaterThan(10);
  },
);

it.each<[MemberMention, number]>([
  ['leader-id', 0.95],
  ['list', 0.95],
  // A short run has too few IDs to tell them from the versions of a configuration.
  ['proposer-id', 0.5],
])(
  'with a %s in every entry, finds more than %d of the commits on two of five',
  { timeout: 120_000 },
  (memberMention, share) => {
    const executions = seeds.map((seed) => execute({ seed, habits: [], bug: 'two-copies-commit' }));
    const countFound = (spelling: Spelling): number =>
      executions.filter((execution) =>
        checkExecution(execution, spelling).breaches.some(({ rule }) => rule === 'commit-without-majority'),
      ).length;
    expect(countFound({ ...fullSpelling, memberMention })).toBeGreaterThan(share * countFound(fullSpelling));
  },
);

function beforeFirstChangeIsSent(execution: Execution): Execution | undefined {
  const end = execution.trace.findIndex((event) => {
    const message = event.kind === 'send' ? event.packet.message : undefined;
    return message?.type === 'append' && message.entries.some(({ command }) => command === 'change');
  });
  return end < 0 ? undefined : { ...execution, trace: execution.trace.slice(0, end) };
}

it.each([
  ['a commit', 2],
  ['an election', 340],
])('accepts %s under an unsent removal if every entry has a member ID', (_, seed) => {
  const habits: Habit[] = [...correctScenario(seed).habits, 'four-nodes', 'changes-itself'];
  const whole = execute({ seed, habits });
  const execution = beforeFirstChangeIsSent(whole) ?? whole;
  expect(brokenOrSuspected(execution)).not.toEqual([]);
  expect(checkExecution(execution, { ...fullSpelling, memberMention: 'leader-id' }).breaches).toEqual([]);
});

it('accepts four nodes whose run ends just before a change is sent', { timeout: 120_000 }, () => {
  let checked = 0;
  for (const seed of seeds) {
    const habits: Habit[] = [
      ...correctScenario(seed).habits,
      'four-nodes',
      'changes-itself',
      'restates-members',
    ];
    const execution = beforeFirstChangeIsSent(execute({ seed, habits }));
    if (execution === undefined) continue;
    const { breaches } = checkExecution(execution, fullSpelling);
    expect(
      breaches.map(({ rule }) => rule),
      `seed ${seed}`,
    ).not.toContain('commit-without-majority');
    checked++;
  }
  expect(checked).toBeGreaterThan(seeds.length / 2);
});

it('finds most commits on two of four fixed members, and suspects those behind unsent entries', () => {
  const executions = seeds
    .slice(0, 50)
    .map((seed) => execute({ seed, habits: ['four-nodes'], bug: 'two-copies-commit' }));
  const convicted = executions.filter((each) => checkExecution(each, fullSpelling).breaches.length > 0);
  expect(convicted.length).toBeGreaterThan(30);
  expect(executions.filter((each) => brokenOrSuspected(each).length > 0).length).toBeGreaterThan(45);
});
