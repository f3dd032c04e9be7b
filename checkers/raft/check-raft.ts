// Checks Raft's safety rules on the messages of a run. A breach is a proof: where the messages can be read in several ways, each rule
// takes the reading that is best for the store, and does not count that case as decided. A case that is a breach unless
// the store has a habit which nothing shows is a suspicion.

import type { Dialect } from './dialect/dialect.ts';
import { type RaftRecording, reachedLimit } from './events.ts';
import { type GroupCheck, type GroupFindings, groupCheck } from './group-check.ts';
import type { UnreadKind } from './legibility.ts';
import { overviewOf, type RaftOverview } from './overview/overview.ts';
import type { UnreadExample } from './reading/shapes.ts';
import { type Breach, type RaftRuleName, raftRuleNames } from './rule-names.ts';
import { type Circumstances, Knowledge, undisturbed } from './rules/knowledge.ts';
import { type Situation, situationNames } from './situations.ts';
import { runToEnd, type Sliced } from './slices.ts';
import type { StaleSender } from './stale-senders.ts';
import { walkInSlices } from './walk.ts';

/** What was not checked, as a noun phrase, and why, as a clause. A wide one is about more than single cases. */
export type Doubt = { readonly what: string; readonly why: string; readonly isWide?: true };

/** The sentence says what was seen, what may explain it, and how to settle that. */
export type Suspicion = { readonly rule: RaftRuleName; readonly sentence: string };

export type RaftFindings = {
  /** How many of the messages that the nodes sent were checked, and how many were not understood. */
  readonly messages: number;
  readonly unread: number;
  /** How many vote and append replies the nodes sent, and how many of them were paired with the requests that they may answer. */
  readonly replies: number;
  readonly pairedReplies: number;
  /** The kinds of which no message was understood, in the group that was read best. */
  readonly unreadKinds: readonly UnreadKind[];
  readonly unreadExamples: readonly UnreadExample[];
  /** How many cases each rule has decided. */
  readonly cases: Readonly<Record<RaftRuleName, number>>;
  /** The first breach of each rule, in order. */
  readonly breaches: readonly Breach[];
  readonly situations: readonly Situation[];
  /** How often each situation was reached. */
  readonly situationCounts: Readonly<Record<Situation, number>>;
  readonly doubts: readonly Doubt[];
  /** The first of each rule that has no breach. */
  readonly suspicions?: readonly Suspicion[];
  readonly overview: RaftOverview;
  /** What the nodes sent each other during the stall that a check has found. */
  readonly stalls?: readonly { readonly check: string; readonly text: string }[];
  /** The nodes that kept sending an old term after the last fault. */
  readonly staleSenders?: readonly StaleSender[];
};

export function checkRaft(recording: RaftRecording, circumstances = undisturbed): RaftFindings {
  return runToEnd(checkRaftInSlices(recording, circumstances));
}

type Revise = (surveyed: Dialect) => Dialect;

export function* checkRaftInSlices(
  recording: RaftRecording,
  circumstances: Circumstances,
  revise: Revise = (surveyed) => surveyed,
): Sliced<RaftFindings> {
  const groups = yield* checkGroups(recording, circumstances, revise);
  const found = addUpGroups(recording, groups);
  if (!groups.some(({ breaches, mayHidePreVotes }) => mayHidePreVotes && breaches.length > 0)) return found;
  const withPreVotes = yield* checkGroups(recording, circumstances, (surveyed) =>
    revise(surveyed.mayHidePreVotes ? { ...surveyed, hasUnmarkedPreVotes: true } : surveyed),
  );
  const proven = addUpGroups(recording, withPreVotes);
  const unproven = found.breaches
    .filter(({ rule }) => !proven.breaches.some((each) => each.rule === rule))
    .map(({ rule, fact }) => ({ rule, sentence: `${fact}, ${unlessPreVote}` }));
  if (unproven.length === 0) return found;
  return { ...proven, suspicions: [...unproven, ...(proven.suspicions ?? [])] };
}

const unlessPreVote =
  'unless candidates ask twice and one of those was a pre-vote; map the messages that were not understood with `raftMessage`, and mark each pre-vote with `preVote: true`';

function* checkGroups(
  { events, source }: RaftRecording,
  circumstances: Circumstances,
  revise: Revise,
): Sliced<readonly GroupFindings[]> {
  const checkOf = (dialect: Dialect, group: string, groupCount: number): GroupCheck => {
    // A status does not say which group it is about, and files need not list every message.
    const samples = groupCount === 1 && source === 'network' ? circumstances.commitSamples : [];
    return groupCheck(group, new Knowledge(dialect, source, circumstances), samples);
  };
  const checks = yield* walkInSlices(events, checkOf, revise);
  return checks.map((check) => check.finish());
}

function addUpGroups(
  { source, isCutOff, cutOffReason = reachedLimit }: RaftRecording,
  groups: readonly GroupFindings[],
): RaftFindings {
  const sum = (countOf: (group: GroupFindings) => number): number =>
    groups.reduce((total, group) => total + countOf(group), 0);
  const breaches = groups.flatMap((group) => group.breaches).sort((a, b) => a.at - b.at);
  const cases = raftRuleNames.map((rule) => [rule, sum((group) => group.cases.get(rule) ?? 0)]);
  const reached = situationNames.map((name) => [name, sum((group) => group.situations.get(name) ?? 0)]);
  const endsAt = Math.max(...groups.map((group) => group.endsAt));
  const endSeconds = Math.max(0, endsAt) / 1e9;
  const doubts = new Map(groups.flatMap((group) => [...group.doubts]));
  const wideDoubts = new Map(groups.flatMap((group) => [...group.wideDoubts]));
  if (isCutOff) wideDoubts.set(`the messages after ${endSeconds.toFixed(1)} s`, cutOffReason);
  const suspicions = [...new Map(groups.flatMap((group) => [...group.suspicions]))]
    .filter(([rule]) => !breaches.some((breach) => breach.rule === rule))
    .map(([rule, sentence]) => ({ rule, sentence }));
  const [bestRead] = groups
    .filter((group) => group.cases.size > 0)
    .sort((a, b) => a.unreadKinds.length - b.unreadKinds.length);
  const overviews = groups.filter(({ messages }) => messages > 0).map(({ overview }) => overview);
  return {
    messages: sum(({ messages }) => messages),
    // Every group has seen the unread messages.
    unread: Math.max(...groups.map(({ unread }) => unread)),
    replies: sum(({ replies }) => replies),
    pairedReplies: sum(({ pairedReplies }) => pairedReplies),
    unreadKinds: (bestRead ?? groups[0])?.unreadKinds ?? [],
    unreadExamples: groups.flatMap(({ unreadExamples }) => unreadExamples),
    cases: Object.fromEntries(cases) as RaftFindings['cases'],
    breaches: breaches.filter((breach) => breaches.find(({ rule }) => rule === breach.rule) === breach),
    situations: situationNames.filter((name) => groups.some(({ situations }) => situations.has(name))),
    situationCounts: Object.fromEntries(reached) as RaftFindings['situationCounts'],
    doubts: [
      ...[...wideDoubts].map(([what, why]): Doubt => ({ what, why, isWide: true })),
      ...[...doubts].map(([what, why]) => ({ what, why })),
    ],
    ...(suspicions.length > 0 && { suspicions }),
    overview: overviewOf(overviews, source, isCutOff ? endsAt : undefined),
  };
}
