// §5.3 and §5.4: what a leader may commit, and that its successors have it.

import { list } from '../../linearizability/explain/describe-operation.ts';
import { committedIndex, entryText, type Position } from '../events.ts';
import { is, type Step } from '../steps.ts';
import { type Finding, finding, type Knowledge, type Reign } from './knowledge.ts';
import type { Certainty, Replicas } from './replicas.ts';
import { settlingAppends } from './unread-messages.ts';

/** The last entry that a leader has called committed. */
export interface Commit {
  readonly entry: Position;
  readonly reign: Reign;
  readonly at: number;
}

export class Commits {
  readonly #byTerm = new Map<number, Commit>();
  /** The one with the highest index. */
  latest: Commit | undefined;

  add(commit: Commit): void {
    const { index } = commit.entry;
    if (index > (this.#byTerm.get(commit.reign.term)?.entry.index ?? -Infinity))
      this.#byTerm.set(commit.reign.term, commit);
    if (index > (this.latest?.entry.index ?? -Infinity)) this.latest = commit;
  }

  of(term: number): Commit | undefined {
    return this.#byTerm.get(term);
  }

  before(term: number): Commit | undefined {
    if (this.latest === undefined || this.latest.reign.term < term) return this.latest;
    let last: Commit | undefined;
    for (const commit of this.#byTerm.values())
      if (commit.reign.term < term && commit.entry.index > (last?.entry.index ?? -Infinity)) last = commit;
    return last;
  }
}

export class CommitRules {
  readonly #knowledge: Knowledge;
  readonly #replicas: Replicas;
  readonly #commits: Commits;
  /** By reign: the last entry that an earlier leader had committed, until this one is seen to have it or to lack it. */
  readonly #owed = new Map<Reign, Commit | undefined>();
  /** By node, the highest commit index that it was told. */
  readonly #heard = new Map<string, number>();
  /** By node, the highest term that it has led. */
  readonly #lastLed = new Map<string, number>();

  constructor(knowledge: Knowledge, replicas: Replicas, commits: Commits) {
    this.#knowledge = knowledge;
    this.#replicas = replicas;
    this.#commits = commits;
  }

  check(step: Step): Finding | undefined {
    if (is(step, 'receive', 'append', 'heartbeat', 'snapshot')) {
      const omitted = this.#knowledge.dialect.omitsZeros ? 0 : -Infinity;
      this.#heard.set(step.node, Math.max(this.#heardBy(step.node), committedIndex(step.message) ?? omitted));
    }
    if (!is(step, 'send', 'append', 'heartbeat', 'snapshot')) return undefined;
    const reign = this.#knowledge.reignOf(step.node, step.message.term);
    if (reign?.since === undefined) return undefined;
    if (reign.term > (this.#lastLed.get(reign.leader) ?? 0)) this.#lastLed.set(reign.leader, reign.term);
    const index = committedIndex(step.message) ?? -Infinity;
    if (index <= this.#replicas.announced(reign) || this.#isOfLaterReign(reign, index))
      return this.#lostCommit(reign);
    const entry = this.#knowledge.entryOf(reign, index);
    const found = this.#unjustifiedCommit(reign, entry) ?? this.#lostCommit(reign);
    this.#replicas.announce(reign, index);
    const isOwn = !this.#knowledge.mayBeDeposed(reign) || index > this.#heardBy(reign.leader);
    if (entry.term > 0 && isOwn) this.#commits.add({ entry, reign, at: step.number });
    return found;
  }

  /** A thread that is left from an old term sends the commit index that its node has reached as the leader of a later one. */
  #isOfLaterReign({ leader, term }: Reign, index: number): boolean {
    const { reigns } = this.#knowledge.reignsIn(term + 1, this.#lastLed.get(leader) ?? term);
    return reigns.some(
      (later) => later.leader === leader && index <= this.#replicas.committable(later, 'possible'),
    );
  }

  #heardBy(node: string): number {
    return this.#heard.get(node) ?? -Infinity;
  }

  #unjustifiedCommit(reign: Reign, entry: Position): Finding | undefined {
    const { leader, term, quorum } = reign;
    const { index } = entry;
    const { dialect, doubts, initialIndex = index } = this.#knowledge;
    // The cluster may have been created with entries, and a node is not to blame for a commit index that it was told.
    const isInitial = index <= initialIndex && entry.term !== term;
    if (isInitial || index <= Math.max(dialect.emptyIndex, this.#heardBy(leader))) return undefined;
    const isJustified = this.#isJustified(reign, entry, 'shown');
    if (!isJustified && (!dialect.showsAcknowledgments || this.#isJustified(reign, entry, 'possible'))) {
      doubts.set(
        'some commits',
        quorum === 1
          ? 'no election had shown which nodes vote'
          : 'an unread message may have been an acknowledgment',
      );
      return undefined;
    }
    const holders = this.#replicas.holders(reign, index, 'possible');
    const copies = holders.length + 1;
    if (!isJustified && copies < quorum && this.#knowledge.mayHaveRemovedVoter(reign, index, copies)) {
      this.#knowledge.countMajority('commit-without-majority', reign, copies);
      return undefined;
    }
    if (isJustified && this.#isOwn(reign, entry))
      this.#knowledge.countMajority('commit-without-majority', reign, copies);
    else this.#knowledge.count('commit-without-majority');
    const firstNew = this.#knowledge.entryOf(
      reign,
      Math.max(this.#replicas.announced(reign), this.#heardBy(leader)) + 1,
    );
    if ([firstNew, entry].some((each) => each.term > 0 && each.term < term))
      this.#knowledge.count('old-term-committed');
    if (isJustified) return undefined;

    const causes = this.#replicas.lastAcknowledgments(reign);
    const committed = `as the leader of term ${term}, ${leader} committed ${entryText(entry)}`;
    if (copies >= quorum) {
      const fact = `${committed} before a majority had acknowledged an entry of its own term to it`;
      return finding('old-term-committed', fact, [reign.since, ...causes], index);
    }
    const who = holders.length === 0 ? 'no other node' : `only ${list(holders)}`;
    const fact = `${committed}, which ${who} had received and acknowledged`;
    const found = finding('commit-without-majority', fact, causes, index);
    if (holders.length === 0) return found;
    return this.#knowledge.proveMinority({ ...found, fitsFewerMembers: true }, reign, copies);
  }

  /** Whether only this leader can have counted its copies. */
  #isOwn({ term }: Reign, entry: Position): boolean {
    if (entry.term > 0) return entry.term === term;
    const { reigns } = this.#knowledge.reignsIn(0, term - 1);
    return reigns.every(({ last }) => last === undefined || last.index < entry.index);
  }

  /** Whether this leader or an earlier one had the right to commit the entry. */
  #isJustified(reign: Reign, entry: Position, certainty: Certainty): boolean {
    const { index } = entry;
    if (index <= this.#replicas.committable(reign, certainty)) return true;
    const minTerm = reign.last !== undefined && index > reign.last.index ? reign.last.term : entry.term;
    if (minTerm === reign.term) return false;
    const { source, dialect } = this.#knowledge;
    const { reigns } = this.#knowledge.reignsIn(minTerm, reign.term - 1);
    const hasCommitted = (earlier: Reign, its: Certainty): boolean =>
      index <= Math.max(this.#replicas.announced(earlier), this.#replicas.committable(earlier, its));
    if (
      reigns.some((earlier) => hasCommitted(earlier, earlier.leader === reign.leader ? certainty : 'shown'))
    )
      return true;
    if (certainty === 'shown') return false;
    if (this.#mayHaveLedUnseen(reign.leader, minTerm, reign.term)) return true;
    const tellers = this.#unreadTellers(reign, minTerm);
    if (tellers.length === 0) return false;
    // In files, another leader's lines may be missing, or come later.
    if (source === 'files' || reigns.some((earlier) => hasCommitted(earlier, 'possible'))) return true;
    return [...dialect.voters.keys(), ...tellers].some((node) =>
      this.#mayHaveLedUnseen(node, minTerm, reign.term),
    );
  }

  /** Whether the node may have led a term from `minTerm` up to `endTerm` whose appends are all unread. */
  #mayHaveLedUnseen(node: string, minTerm: number, endTerm: number): boolean {
    const { reigns, unread } = this.#knowledge;
    let term = minTerm;
    while (reigns.has(term)) term++;
    return term < endTerm && unread.lastGapFrom(node) > unread.enteredAfter(node, term);
  }

  /** The nodes that may have told this leader a higher commit index in an unread message, while it followed them. */
  #unreadTellers({ leader }: Reign, minTerm: number): readonly string[] {
    const { unread } = this.#knowledge;
    const since = unread.enteredAfter(leader, minTerm);
    return [...unread.lastOf(leader)].flatMap(([peer, { receive, laterCommits }]) =>
      receive > since && laterCommits < settlingAppends ? peer : [],
    );
  }

  #lostCommit(reign: Reign): Finding | undefined {
    const { logs, hasLostState } = this.#knowledge;
    if (!this.#owed.has(reign)) this.#owed.set(reign, this.#commits.before(reign.term));
    const commit = this.#owed.get(reign);
    const { leader, term, last, since } = reign;
    if (commit === undefined || last === undefined || hasLostState) return undefined;
    // The logs of two leaders of one term cannot be told apart.
    if (this.#knowledge.reigns.of(term).length > 1) return undefined;
    const isLost = logs.conflict(last, commit.entry);
    if (!isLost && !logs.contains(last, commit.entry)) return undefined;
    this.#owed.set(reign, undefined);
    this.#knowledge.count('committed-entry-lost');
    if (!isLost) return undefined;
    const index = Math.min(last.index, commit.entry.index);
    const lost = entryText({ index, term: logs.termAt(commit.entry, index) ?? 0 });
    const fact = `${commit.reign.leader} committed ${lost}, and ${leader} led term ${term} with another entry in its place`;
    return finding('committed-entry-lost', fact, [commit.at, since], index);
  }
}
