// Ways to write down one execution. The first choice in each list is the paper's.

import { type Random, Stream } from '../../../../core/random.ts';
import type { Scenario } from '../raft/cluster.ts';
import { habitsWithMatchIndex } from '../raft/habits.ts';

/** These choices tell an observer more than the paper's messages do. */
const additions = {
  pairing: ['none', 'id', 'in-reply-to', 'connection'],
  hasMatchIndex: [false, true],
  hasCommitIndex: [false, true],
  echoesPrev: [false, true],
  // openraft: a vote reply has the voter's last entry.
  hasVoterLog: [false, true],
  hint: [
    'none',
    // §5.3: the end of a short log, or else the start of the conflicting term, with or without that term.
    'conflict-index',
    'conflict-term',
    // The end of a short log, or else the first uncommitted index.
    'after-commit',
    // etcd: a refusal has the refused index in the member that otherwise holds the match index.
    'refused-index',
    // canonical: a refusal has the follower's last index.
    'last-index',
    // hashicorp: every reply has the follower's last index from before the append.
    'last-index-always',
  ],
} as const;

/** These choices may tell an observer less. */
const obstacles = {
  view: ['network', 'files-with-skewed-clocks', 'files-without-times'],
  // They have a term and a result, so they could be Raft's replies under other names.
  hasForwardedCalls: [false, true],
} as const;

/** These choices only change the form. */
const forms = {
  letterCase: ['camel', 'pascal', 'snake'],
  envelope: ['none', 'body', 'keyed-by-type', 'json-string', 'http-path'],
  typeNames: ['reply', 'ok', 'request-response', 'args-result', 'none'],
  preVoteMark: ['member', 'type'],
  // Go's omitempty and protobuf's JSON omit zeros. One struct for all messages fills unused members with them.
  zeros: ['written', 'omitted', 'one-struct'],
  // As protobuf's JSON writes 64-bit integers.
  quotesNumbers: [false, true],
  // An `id` that pairs nothing. In hashicorp's header, it names the sender.
  decoyId: ['none', 'constant', 'sender'],
  // openraft numbers entries from 0.
  firstIndex: [1, 0],
  hasLoggerMembers: [false, true],
  hasGossip: [false, true],
} as const;

const allChoices = { ...additions, ...obstacles, ...forms };

type Choices = Readonly<Record<string, readonly unknown[]>>;
type Chosen<Lists extends Choices> = { readonly [Name in keyof Lists]: Lists[Name][number] };

/** Ways to tell a voter of a pre-vote that mean nothing to the checker. Replies then have no mark. */
const privateMarks = ['flag', 'number', 'word'] as const;

export type PrivateMark = (typeof privateMarks)[number];

/** Ways to mention members in entries, other than by the type `configuration`. */
export const memberMentions = [
  // Every entry has an ID, and only a change has a type.
  'leader-id',
  'proposer-id',
  // Only a change has the ID, and nothing else marks it.
  'id-in-changes',
  // Every entry lists the members, and nothing else marks a change.
  'list',
] as const;

export type MemberMention = (typeof memberMentions)[number];

export type Spelling = Chosen<typeof allChoices> & {
  /** It replaces the member `preVote`. It is never drawn, since it hides bugs in votes. */
  readonly privateMark?: PrivateMark;
  /** It is never drawn with the other choices, since a short run may not show that the field is an ordinary one. */
  readonly memberMention?: MemberMention;
};

function choose<Lists extends Choices>(
  lists: Lists,
  pick = (list: readonly unknown[]) => list[0],
): Chosen<Lists> {
  return Object.fromEntries(Object.entries(lists).map(([name, list]) => [name, pick(list)])) as Chosen<Lists>;
}

export const paperSpelling: Spelling = choose(allChoices);

/** The paper's spelling with the optional members that the manual lists. */
export const fullSpelling: Spelling = {
  ...paperSpelling,
  pairing: 'id',
  hasMatchIndex: true,
  hasCommitIndex: true,
  hint: 'conflict-term',
};

export function unmarkedSpelling(seed: number): Spelling {
  return { ...fullSpelling, privateMark: Stream.of(seed).fork('private mark').source().pick(privateMarks) };
}

export function drawSpelling(random: Random, scenario: Scenario): Spelling {
  return workable(
    choose(allChoices, (list) => (random.next() < 0.3 ? list[0] : random.pick(list))),
    scenario,
  );
}

/** Adds what the nodes themselves need to understand each other. */
function workable(spelling: Spelling, { habits, bug }: Scenario): Spelling {
  const needsMatchIndex =
    bug === 'acks-whole-log' || habits.some((habit) => habitsWithMatchIndex.includes(habit));
  const needsType =
    spelling.zeros === 'one-struct' || ['keyed-by-type', 'http-path'].includes(spelling.envelope);
  return {
    ...spelling,
    ...(needsMatchIndex && { hasMatchIndex: true }),
    ...(spelling.typeNames === 'none' && (needsType ? { typeNames: 'reply' } : { preVoteMark: 'member' })),
  };
}

/** The spellings in the paper's form whose facts the given one also carries. */
export function baselinesOf(spelling: Spelling, scenario: Scenario): Spelling[] {
  // Without a type, only its members say what a message is, and only an ID says which kind of request a reply answers.
  const hasIds = spelling.pairing === 'id' || spelling.pairing === 'in-reply-to';
  if (spelling.typeNames === 'none' && (spelling.zeros === 'omitted' || !hasIds)) return [];
  // If entries are numbered from 0, a hint of 0 cannot be told from a field that was left unset.
  const firstIndex = spelling.hint === 'none' ? 1 : spelling.firstIndex;
  const sameFacts = { ...spelling, ...choose(forms), firstIndex };
  return [sameFacts, workable({ ...sameFacts, ...choose(additions) }, scenario)];
}

export function describeSpelling(spelling: Spelling): string {
  const differences = Object.entries(spelling).filter(
    ([name, value]) => paperSpelling[name as keyof Spelling] !== value,
  );
  return differences.map(([name, value]) => `${name}=${value}`).join(' ') || 'paper';
}
