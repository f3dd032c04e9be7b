// What the rules share: the logs, the leaders and the voters, as far as the steps up to now have shown them.

import { plural } from '../../plural.ts';
import { DefaultMap } from '../collections.ts';
import type { Dialect } from '../dialect/dialect.ts';
import { type Append, endOf, type Position, type RaftRecording } from '../events.ts';
import { LogTree } from '../log-tree.ts';
import { Majorities, type Mandate } from '../members/majorities.ts';
import { asEndlessChange, type RequestedChange } from '../members/requested-change.ts';
import { damageText, type PowerLoss, PowerLosses } from '../power-losses.ts';
import type { Breach, RaftRuleName } from '../rule-names.ts';
import { is, type MessageStep, type Step } from '../steps.ts';
import { UnreadMessages } from './unread-messages.ts';

/** What the run did to the nodes, as far as it changes what they owe. */
export interface Circumstances {
  /** By node, the time from which it may restart without its state. */
  readonly stateLostAt: ReadonlyMap<string, number>;
  readonly requestedChanges: readonly RequestedChange[];
  /** Infinity if the run had no faults. */
  readonly firstFaultAt: number;
  /** In order of time. */
  readonly commitSamples: readonly CommitSample[];
  /** In order of time. */
  readonly powerLosses?: readonly PowerLoss[];
  /** Some node has said that it is a learner. */
  readonly hasLearners?: boolean;
}

export const undisturbed: Circumstances = {
  stateLostAt: new Map(),
  requestedChanges: [],
  firstFaultAt: Infinity,
  commitSamples: [],
};

/** A node has said that it had committed this index. */
export interface CommitSample {
  readonly node: string;
  readonly time: number;
  readonly index: number;
}

/** One node's leadership in one term. */
export interface Reign extends Mandate {
  /** The step that sent its first append. */
  since: number | undefined;
  /** The leader sent nothing in this term up to that step, not even an unread message. */
  notBefore: number;
  /** The last entry that the leader is known to have. */
  last: Position | undefined;
}

export type Finding = Pick<
  Breach,
  'rule' | 'fact' | 'causes' | 'index' | 'fitsFewerMembers' | 'stated' | 'damage'
>;

/** Gets each step in order, after the knowledge has, and returns what it breaks. */
export interface Rule {
  check(step: Step): Finding | undefined;
}

export function finding(
  rule: RaftRuleName,
  fact: string,
  steps: readonly (number | undefined)[],
  index?: number,
): Finding {
  const causes = steps.filter((step): step is number => step !== undefined && step >= 0);
  return { rule, fact, causes, ...(index !== undefined && { index }) };
}

export class Knowledge {
  readonly dialect: Dialect;
  readonly source: RaftRecording['source'];
  readonly circumstances: Circumstances;
  readonly powerLosses: PowerLosses;
  readonly logs = new LogTree();
  readonly unread = new UnreadMessages();
  /** By term. A term has several only in a breach. */
  readonly reigns = new DefaultMap<number, Reign[]>(() => []);
  /** What was not checked, and why. */
  readonly doubts = new Map<string, string>();
  /** The same, for what the adapter could have made visible, and what turns off whole rules. */
  readonly wideDoubts = new Map<string, string>();
  /** By rule, the first case that is a breach unless the store has some habit, with what settles that. */
  readonly suspicions = new Map<RaftRuleName, string>();
  /** How many cases each rule has decided. */
  readonly cases = new Map<RaftRuleName, number>();
  /** The index up to which nodes may have had entries before any leader sent one. */
  initialIndex: number | undefined;
  /** A node has restarted without its state, after which the group as a whole guarantees nothing. */
  hasLostState = false;
  #maxIndex = -Infinity;
  readonly #majorities: Majorities;
  /** By node, the latest term in which it has received an append or a snapshot. */
  readonly #followedTerms = new Map<string, number>();
  readonly #startedAt = new Map<string, number>();

  constructor(dialect: Dialect, source: RaftRecording['source'], circumstances: Circumstances) {
    this.dialect = dialect;
    this.source = source;
    this.circumstances = circumstances;
    this.powerLosses = new PowerLosses(circumstances.powerLosses ?? [], source);
    const { requestedChanges } = circumstances;
    const hasTimes = source === 'network' || requestedChanges.length === 0;
    this.#majorities = new Majorities(
      dialect,
      hasTimes ? requestedChanges : [asEndlessChange(requestedChanges)],
      circumstances.hasLearners === true,
    );
  }

  count(rule: RaftRuleName): void {
    this.cases.set(rule, (this.cases.get(rule) ?? 0) + 1);
  }

  suspect(rule: RaftRuleName, sentence: string): void {
    if (!this.suspicions.has(rule)) this.suspicions.set(rule, sentence);
  }

  learn(step: Step): void {
    this.#majorities.learn(step);
    if (step.kind === 'start') {
      if (this.forgets(step)) {
        this.hasLostState = true;
        this.doubts.set(`what ${step.node} had stored`, 'a fault may have destroyed it');
      }
      this.#startedAt.set(step.node, step.number);
      this.powerLosses.learnStart(step);
      return;
    }
    const { kind, node, peer, message } = step;
    if (kind === 'receive' && (message.type === 'append' || message.type === 'snapshot'))
      this.#followedTerms.set(node, Math.max(message.term, this.#followedTerms.get(node) ?? 0));
    // Only an append shows who leads: a follower may send a snapshot or a heartbeat.
    if (message.type === 'append' && step.sentAs === undefined) this.#addAppend(step, message);
    if (is(step, 'send', 'append')) this.#showMembers(step);
    if (message.type === 'snapshot') {
      this.logs.add(message.last);
      this.#extend(this.reignOf(kind === 'send' ? node : peer, message.term), message.last);
    }
    this.unread.learn(step, this.#maxIndex);
  }

  #showMembers(step: MessageStep<Append>): void {
    const { term, commit = -Infinity } = step.message;
    const reign = this.reignOf(step.node, term);
    if (reign?.last !== undefined)
      this.#majorities.addAppend(reign, step, reign.last, this.entryOf(reign, commit));
  }

  #addAppend({ kind, node, peer, number }: MessageStep, message: Append): void {
    const { term, prev, entries } = message;
    const leader = kind === 'send' ? node : peer;
    const reign = this.reignOf(leader, term) ?? this.#beginReign(leader, term);
    // In files, a follower's lines may come before the leader's own.
    if (kind === 'send' && reign.since === undefined) this.#establish(reign, number);
    this.#extend(reign, endOf(message));
    // Some heartbeats have zeros in place of a position.
    if (prev === undefined || (prev.term === 0 && prev.index <= 0 && entries.length === 0)) return;
    this.initialIndex ??= prev.index;
    this.logs.add(prev);
    let before = prev.term;
    for (const [i, entry] of entries.entries()) {
      if (entry.term !== before) this.logs.add({ index: prev.index + 1 + i, term: entry.term }, before);
      before = entry.term;
    }
  }

  #extend(reign: Reign | undefined, end: Position | undefined): void {
    if (reign === undefined || end === undefined) return;
    this.#maxIndex = Math.max(this.#maxIndex, end.index);
    const { index = -Infinity, term = 0 } = reign.last ?? {};
    if (end.term > reign.term || (end.term > 0 && end.term < term)) return;
    // A leader's own entries come after all others, whatever its vote request said.
    const isFirstOwn = end.term === reign.term && term > 0 && term < reign.term;
    if (isFirstOwn || end.index > index || (end.index === index && term === 0)) reign.last = end;
  }

  #beginReign(leader: string, term: number): Reign {
    const reign = {
      leader,
      term,
      since: undefined,
      notBefore: -1,
      voters: [],
      minVotes: 1,
      quorum: 1,
      last: undefined,
    };
    this.reigns.of(term).push(reign);
    return reign;
  }

  #establish(reign: Reign, since: number): void {
    const { leader, term } = reign;
    reign.since = since;
    reign.notBefore = this.unread.enteredAfter(leader, term);
    this.#majorities.establish(reign);
    const last = this.dialect.isLastIndexComparable
      ? this.#majorities.candidacyOf(leader, term)?.last
      : undefined;
    // A store that numbers entries from 0 may give the length of the log.
    if (last !== undefined && this.dialect.emptyIndex === 0 && this.#isShown(last)) this.#extend(reign, last);
  }

  #isShown(entry: Position): boolean {
    return this.reigns.get(entry.term)?.some(({ last }) => last && this.logs.contains(last, entry)) === true;
  }

  /**
   * Counts a case in which the leader had so many nodes on its side, unless that is a majority only for some of its possible members.
   * `maxCount` includes the nodes whose replies were not read.
   */
  countMajority(rule: RaftRuleName, reign: Reign, nodeCount: number, maxCount = nodeCount): void {
    if (this.#majorities.isEnough(nodeCount, reign)) this.count(rule);
    else if (this.#majorities.doubtsOnlyUnreadEntries && !this.#majorities.isEnough(maxCount, reign))
      this.suspect(
        rule,
        `${reign.leader} had only ${plural(maxCount, 'node')} on its side in term ${reign.term}, which is correct only if an entry that was not read has changed the members; map the entries with \`raftMessage\`, or pass --allow ${rule} if the store changes its members`,
      );
    else this.doubts.set('the exact size of a majority', 'the members may have changed');
  }

  /** For an election that breaks no rule, and had at most so many votes. */
  doubtLearners(reign: Reign, votes: number): void {
    if (!this.#majorities.needsLearners(votes, reign)) return;
    const count = votes === 1 ? 'only its own vote' : `${votes} votes`;
    this.#suspectLearners('leader-without-majority', `${reign.leader} led term ${reign.term} with ${count}`);
  }

  /** For a decision by `count` nodes that is short of a majority. Returns the breach, unless learners or an unsent removal may explain it. */
  proveMinority(found: Finding, reign: Reign, count: number): Finding | undefined {
    const { rule, fact, index } = found;
    if (this.#majorities.isEnoughAmongLearners(count)) this.#suspectLearners(rule, fact);
    else if (index !== undefined && this.#mayHoldBackRemoval(reign, index, count))
      this.suspect(
        rule,
        `${fact}, and that is correct only if it had removed a voter with an entry that it never sent; test an odd number of fixed members, and pass --allow ${rule} where members change`,
      );
    else return found;
    return undefined;
  }

  /** A store without a sign of membership changes is in doubt only until its leader has nothing left to send. */
  #mayHoldBackRemoval(reign: Reign, index: number, copies: number): boolean {
    const mayHaveEntry =
      this.#majorities.hasMembership || this.dialect.backlogs.mayHideChange(reign.term, index);
    return mayHaveEntry && this.#majorities.isEnoughAfterRemoval(copies, reign);
  }

  #suspectLearners(rule: RaftRuleName, fact: string): void {
    this.suspect(
      rule,
      `${fact}, and that is correct only if the store asks learners for their votes; if it never does, add \`votersOnly: true\` to its vote requests in \`raftMessage\`, and otherwise pass --allow ${rule}`,
    );
  }

  /** Whether the leader may have committed this index with so few copies under a removal that no message shows. */
  mayHaveRemovedVoter(reign: Reign, index: number, copies: number): boolean {
    const { mentionsMembers, backlogs } = this.dialect;
    return (
      mentionsMembers &&
      backlogs.mayHideChange(reign.term, index) &&
      this.#majorities.isEnoughAfterRemoval(copies, reign)
    );
  }

  /** A thread of a deposed leader may go on sending in the old term, from a log and a commit index that its successor has changed. */
  mayBeDeposed({ leader, term }: Reign): boolean {
    return (this.#followedTerms.get(leader) ?? 0) > term;
  }

  reignOf(leader: string, term: number): Reign | undefined {
    return this.reigns.get(term)?.find((reign) => reign.leader === leader);
  }

  /** Whether the node may have led one of these terms by that step. */
  mayHaveLed(node: string, from: number, to: number, at: number): boolean {
    let term = from;
    while (this.reigns.has(term) && this.reignOf(node, term) === undefined) term++;
    return term <= to && at > this.unread.enteredAfter(node, term);
  }

  /** The reigns in these terms, and whether each of the terms is known to have had one. */
  reignsIn(from: number, to: number): { readonly reigns: readonly Reign[]; readonly isComplete: boolean } {
    // Terms may be far apart.
    const candidates =
      to - from < this.reigns.size
        ? Array.from({ length: to - from + 1 }, (_, i) => from + i)
        : [...this.reigns.keys()];
    const terms = candidates.filter((term) => from <= term && term <= to && this.reigns.has(term));
    return { reigns: terms.flatMap((term) => this.reigns.of(term)), isComplete: terms.length > to - from };
  }

  /** The entry at this index in the leader's log. Its term is 0 if that is not known. */
  entryOf(reign: Reign | undefined, index: number): Position {
    return { index, term: (reign?.last && this.logs.termAt(reign.last, index)) ?? 0 };
  }

  /** Whether the step restarts a node that may have lost its state. In files, the times of starts are not reliable. */
  forgets({ kind, node, time }: Step): boolean {
    if (kind !== 'start') return false;
    const lostAt = this.circumstances.stateLostAt.get(node);
    return lostAt !== undefined && (this.source === 'files' || lostAt <= time);
  }

  /** The number of the step that last started the node, if that came after `number`. */
  restartAfter(node: string, number: number): number | undefined {
    const startedAt = this.#startedAt.get(node);
    return startedAt !== undefined && startedAt > number ? startedAt : undefined;
  }

  /** The words between the node's step `number` and its current one, with what a power loss has dropped meanwhile. */
  describeSince(node: string, number: number): { readonly between: string } & Pick<Breach, 'damage'> {
    if (this.restartAfter(node, number) === undefined) return { between: 'and then' };
    const loss = this.powerLosses.findAfter(node, number);
    if (loss === undefined) return { between: 'restarted, and then' };
    return {
      between: 'lost power, restarted, and then',
      ...(loss.dropped !== undefined && { damage: damageText(loss.time, loss.dropped) }),
    };
  }
}
