// Applies all rules to the steps of one Raft group.

import { FloorRule } from './floor/floor-rule.ts';
import { Floors } from './floor/floors.ts';
import { Refusals } from './floor/refusals.ts';
import { Legibility, type UnreadKind } from './legibility.ts';
import { picturesOf } from './node-pictures.ts';
import { NodeViews } from './node-views.ts';
import { type Election, ElectionLog } from './overview/election-log.ts';
import type { GroupOverview } from './overview/overview.ts';
import type { UnreadExample } from './reading/shapes.ts';
import type { Breach, RaftRuleName } from './rule-names.ts';
import { CommitRules, Commits } from './rules/commits.ts';
import { ElectionRules } from './rules/elections.ts';
import { FollowerRules } from './rules/followers.ts';
import type { CommitSample, Finding, Knowledge, Rule } from './rules/knowledge.ts';
import { MatchingRules } from './rules/matching.ts';
import { ReceivedEntries } from './rules/received-entries.ts';
import { Replicas } from './rules/replicas.ts';
import { SeveralGroups } from './several-groups.ts';
import { type Situation, situationFinder } from './situations.ts';
import type { Answer, Step } from './steps.ts';
import type { Visitor } from './walk.ts';

export interface GroupFindings {
  readonly messages: number;
  readonly unread: number;
  readonly replies: number;
  readonly pairedReplies: number;
  readonly unreadKinds: readonly UnreadKind[];
  readonly unreadExamples: readonly UnreadExample[];
  readonly cases: ReadonlyMap<RaftRuleName, number>;
  readonly breaches: readonly Breach[];
  readonly situations: ReadonlyMap<Situation, number>;
  readonly doubts: ReadonlyMap<string, string>;
  readonly wideDoubts: ReadonlyMap<string, string>;
  readonly suspicions: ReadonlyMap<RaftRuleName, string>;
  readonly mayHidePreVotes: boolean;
  readonly endsAt: number;
  readonly overview: GroupOverview<Election>;
}

export interface GroupCheck extends Visitor {
  finish(): GroupFindings;
}

/** The step or the status sample that shows a breach. */
type Occasion = Pick<Step, 'node' | 'time' | 'number'> & { readonly answer?: Answer };

/** `samples` are in order of time. */
export function groupCheck(
  group: string,
  knowledge: Knowledge,
  samples: readonly CommitSample[],
): GroupCheck {
  const received = new ReceivedEntries(knowledge);
  const replicas = new Replicas(knowledge, received);
  const commits = new Commits();
  const floors = new Floors(knowledge, replicas, commits);
  const refusals = new Refusals(knowledge, received);
  const floorRule = new FloorRule(knowledge, floors, refusals);
  const followerRules = new FollowerRules(knowledge, received, commits);
  const rules: readonly Rule[] = [
    new ElectionRules(knowledge),
    floorRule,
    new MatchingRules(knowledge),
    new CommitRules(knowledge, replicas, commits),
    followerRules,
  ];
  const views = new NodeViews(knowledge);
  const elections = new ElectionLog(knowledge, views);
  const situationOf = situationFinder(knowledge, views, commits);
  const legibility = new Legibility(knowledge, received);
  const severalGroups = new SeveralGroups(
    knowledge.source === 'network' ? knowledge.circumstances.firstFaultAt : -Infinity,
  );
  const firstBreaches = new Map<RaftRuleName, Breach>();
  const situations = new Map<Situation, number>();
  const pending = samples.toReversed();
  let endsAt = 0;

  function note(found: Finding | undefined, { node, time, number, answer }: Occasion): void {
    if (found === undefined || (firstBreaches.get(found.rule)?.at ?? Infinity) <= number) return;
    const request = answer?.requests.find(({ message }) => message.type !== 'other');
    const causes = [...new Set(found.causes.concat(request?.number ?? []))];
    firstBreaches.set(found.rule, {
      ...found,
      causes,
      node,
      time,
      at: number,
      ...(group !== '' && { group }),
    });
  }

  function visit(step: Step): void {
    while ((pending.at(-1)?.time ?? Infinity) < step.time) {
      const sample = pending.pop() as CommitSample;
      note(followerRules.checkCommit(sample.node, sample.index), { ...sample, number: step.number });
    }
    knowledge.learn(step);
    received.learn(step, replicas.maxCommitted);
    replicas.learn(step);
    refusals.learn(step, replicas.maxCommitted, floors.logOf(step.node, 0));
    for (const rule of rules) note(rule.check(step), step);
    floors.learn(step);
    const situation = situationOf(step);
    if (situation !== undefined) situations.set(situation, (situations.get(situation) ?? 0) + 1);
    const { last } = views.of(step.node);
    views.learn(step);
    elections.learn(step, last);
    severalGroups.learn(step);
    if (step.kind !== 'start') legibility.learn(step);
    endsAt = step.time;
  }

  function finish(): GroupFindings {
    for (const [found, step] of floorRule.finish()) {
      knowledge.count(found.rule);
      note(found, step);
    }
    const breaches = [...firstBreaches.values()];
    const { unread, replies, pairedReplies } = legibility;
    const finalLogs = picturesOf(views.members, (node) => views.of(node), knowledge.logs);
    const overview = { group, elections: elections.all(), finalLogs };
    const reading = {
      unread,
      replies,
      pairedReplies,
      unreadKinds: legibility.unreadKinds(),
      unreadExamples: legibility.examples(),
      endsAt,
      overview,
    };
    const { cases, doubts, wideDoubts, suspicions, dialect } = knowledge;
    const open = { doubts, wideDoubts, suspicions, mayHidePreVotes: dialect.mayHidePreVotes };
    const findings = { ...reading, ...open, messages: legibility.understood, cases, breaches, situations };
    const sign = severalGroups.sign(breaches);
    return sign === undefined ? findings : asUnchecked(findings, sign);
  }

  return { visit, finish };
}

/** `sign` is what suggests that the steps belong to several groups. */
function asUnchecked(findings: GroupFindings, sign: string): GroupFindings {
  const doubts = new Map([
    ['all messages', `they seem to belong to several Raft groups: before any fault, ${sign}`],
  ]);
  const open = { doubts, wideDoubts: new Map(), suspicions: new Map() };
  return { ...findings, ...open, messages: 0, cases: new Map(), breaches: [], situations: new Map() };
}
