// Each node's floor: the term and the log that it has promised to keep. A vote, an acknowledgment and an append promise something.
// A node may send any other message before it has stored what that says.

import { DefaultMap } from '../collections.ts';
import { type Append, type AppendReply, endOf, hasEntries, type Position } from '../events.ts';
import type { Commits } from '../rules/commits.ts';
import type { Knowledge, Reign } from '../rules/knowledge.ts';
import type { Replicas } from '../rules/replicas.ts';
import { grantedTerm } from '../rules/votes.ts';
import { is, type MessageStep, type Step } from '../steps.ts';

export interface TermFloor {
  readonly term: number;
  /** The message that promised it. */
  readonly step: MessageStep;
}

export interface LogFloor {
  readonly entry: Position;
  /** Only the leader of a later term may overwrite it. */
  readonly term: number;
  /** The step that promised it, and the one after which the node made that promise. */
  readonly at: number;
  readonly madeAfter: number;
}

/** After more leaders than this, a node is held only to its committed entries. */
const maxComparedLogs = 16;

export class Floors {
  readonly #knowledge: Knowledge;
  readonly #replicas: Replicas;
  readonly #commits: Commits;
  readonly #storedTerms = new Map<string, TermFloor>();
  /** The highest term that each node has acted in since its start, whether or not it has stored it. */
  readonly #heldTerms = new Map<string, TermFloor>();
  readonly #termsAtStart = new Map<string, TermFloor | undefined>();
  readonly #logs = new Map<string, LogFloor>();
  /** By node, the terms in which it was sent a part of a log. */
  readonly #heard = new DefaultMap<string, Set<number>>(() => new Set());

  constructor(knowledge: Knowledge, replicas: Replicas, commits: Commits) {
    this.#knowledge = knowledge;
    this.#replicas = replicas;
    this.#commits = commits;
  }

  /** The highest term that the node had reached by that step. After a restart, only a stored one counts. */
  termOf(node: string, madeAfter: number): TermFloor | undefined {
    let floor = this.#termsAtStart.get(node);
    for (const later of [this.#storedTerms.get(node), this.#heldTerms.get(node)])
      if (later !== undefined && later.step.number < madeAfter && later.term >= (floor?.term ?? 0))
        floor = later;
    return floor;
  }

  /** The part of its promised log that no leader up to this term may have overwritten. */
  logOf(node: string, term: number): LogFloor | undefined {
    const floor = this.#logs.get(node);
    if (floor === undefined || term <= floor.term) return floor;
    const { logs } = this.#knowledge;
    const committed = this.#commits.before(floor.term + 1)?.entry;
    let { entry } = floor;
    for (const last of this.#laterLogs(node, floor, term)) {
      // Every later leader has the committed entries, even if its messages do not show them.
      const isSafe =
        committed !== undefined && !this.#knowledge.hasLostState && !(last && logs.conflict(last, committed));
      const common =
        (last && logs.lastCommonEntry(entry, last)) ??
        (isSafe ? logs.lastCommonEntry(entry, committed) : undefined);
      if (common === undefined) return undefined;
      entry = common;
    }
    return { ...floor, entry };
  }

  /** The ends of the logs that the node may have been given since. Undefined stands for one that is not known. */
  *#laterLogs(node: string, floor: LogFloor, term: number): Generator<Position | undefined> {
    const { reigns, isComplete } = this.#knowledge.reignsIn(floor.term + 1, term);
    const unread = this.#knowledge.unread.lastOf(node);
    const heard = this.#heard.of(node);
    const mayHaveReached = ({ leader, term: its, notBefore }: Reign): boolean =>
      heard.has(its) || unread.of(leader).receive > Math.min(notBefore, floor.madeAfter);
    if (reigns.length > maxComparedLogs) return yield undefined;
    for (const reign of reigns) if (mayHaveReached(reign)) yield reign.last;
    if (isComplete) return;
    const hasUnknownLeader = (its: number): boolean =>
      floor.term < its && its <= term && !this.#knowledge.reigns.has(its);
    if (
      [...heard].some(hasUnknownLeader) ||
      [...unread.values()].some(({ withEntries }) => withEntries > floor.madeAfter)
    )
      yield undefined;
  }

  learn(step: Step): void {
    if (step.kind === 'start') {
      this.#restart(step.node, this.#knowledge.forgets(step));
    } else if (is(step, 'receive', 'append', 'snapshot')) {
      const { message } = step;
      if (hasEntries(message) || endOf(message)?.term) this.#heard.of(step.node).add(message.term);
    } else if (is(step, 'send', 'vote-reply')) {
      raiseTerm(this.#storedTerms, step, grantedTerm(step, this.#knowledge.dialect) ?? 0);
    } else if (is(step, 'send', 'append-reply')) {
      if (hasConsultedLog(step.message) && this.#knowledge.dialect.acknowledgesWithTerm)
        raiseTerm(this.#heldTerms, step, step.message.term);
      this.#addAcknowledgment(step);
    } else if (is(step, 'send', 'append')) {
      raiseTerm(this.#storedTerms, step, step.message.term);
      this.#addCommit(step);
    }
  }

  #restart(node: string, forgets: boolean): void {
    if (forgets) {
      this.#storedTerms.delete(node);
      this.#logs.delete(node);
    }
    this.#heldTerms.delete(node);
    this.#termsAtStart.set(node, this.#storedTerms.get(node));
  }

  #addAcknowledgment(step: MessageStep<AppendReply>): void {
    const {
      peer,
      message: { term },
      answer: { acknowledged, requests },
    } = step;
    if (acknowledged === undefined) return;
    const entry =
      acknowledged.term > 0
        ? acknowledged
        : this.#knowledge.entryOf(this.#knowledge.reignOf(peer, term), acknowledged.index);
    // A node may answer a heartbeat before it has stored the term.
    if (entry.term === term || (requests.length > 0 && requests.every(({ message }) => hasEntries(message))))
      raiseTerm(this.#storedTerms, step, term);
    const promised = entry.term > 0 ? entry : entryBeforeUnread(requests, term);
    if (promised !== undefined && promised.index <= entry.index) this.#raiseLog(step, promised, term);
  }

  /** A leader may send entries before it has synced them, but vouches for those that needed its own copy for their majority. */
  #addCommit(step: MessageStep<Append>): void {
    const commit = this.#commits.of(step.message.term);
    if (commit?.at !== step.number || !this.#knowledge.dialect.showsAcknowledgments) return;
    const { reign, entry } = commit;
    const isNeeded = this.#replicas.holders(reign, entry.index, 'possible').length < reign.quorum;
    if (entry.term === reign.term && isNeeded) this.#raiseLog(step, entry, reign.term);
  }

  #raiseLog({ node, number, answer }: MessageStep, entry: Position, term: number): void {
    if (term < (this.#logs.get(node)?.term ?? 0)) return;
    const before = this.logOf(node, term);
    if (before !== undefined && before.entry.index >= entry.index) {
      if (term > before.term) this.#logs.set(node, { ...before, term });
      return;
    }
    const madeAfter = Math.max(answer.madeAfter, this.#knowledge.unread.stillIn(node, term));
    this.#logs.set(node, { entry, term, at: number, madeAfter });
  }
}

/** A follower that accepts unread entries, in any one of these requests, has at least the entry before them. */
function entryBeforeUnread(requests: readonly MessageStep[], term: number): Position | undefined {
  let least: Position | undefined;
  for (const { message } of requests) {
    const prev =
      message.type === 'append' && message.hasUnreadEntries && message.term === term
        ? message.prev
        : undefined;
    if (!prev?.term) return undefined;
    if (prev.index < (least?.index ?? Infinity)) least = prev;
  }
  return least;
}

function raiseTerm(terms: Map<string, TermFloor>, step: MessageStep, term: number): void {
  if (term > (terms.get(step.node)?.term ?? 0)) terms.set(step.node, { term, step });
}

/** A node enters a leader's term before it compares their logs. Any other reply may only repeat the term of its request. */
function hasConsultedLog({ matchIndex = 0, missingIndex = 0, lastIndex = 0 }: AppendReply): boolean {
  return Math.max(matchIndex, missingIndex, lastIndex) > 0;
}
