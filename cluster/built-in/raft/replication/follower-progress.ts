// The leader's view of one follower (§5.3): how far its log matches, and what to send next. It uses no clock. A message
// counts as lost once the follower answers a later one, such as the next heartbeat. Silence alone may just mean a slow
// link, where retransmissions would only queue up.

import { assert } from '../assert.ts';
import { appendLimits, type Limits } from '../limits.ts';
import type { Log } from '../log.ts';
import type { Index, Message, Snapshot, Term } from '../messages.ts';
import type { Rules } from '../rules.ts';
import { OutgoingSnapshot } from './outgoing-snapshot.ts';

type Sent = Extract<Message, { kind: 'append' | 'install' }>;
type Refused = Extract<Message, { kind: 'refused' }>;
type Installed = Extract<Message, { kind: 'installed' }>;
type ProgressRules = Pick<Rules, 'isNewRefusal' | 'matchAfterRefusal' | 'mustProbeAgain' | 'nextToTry'>;

/** The state from which messages to followers are made. */
export interface LeaderView {
  readonly log: Log;
  readonly snapshot: Snapshot | null;
  readonly term: Term;
  readonly commit: Index;
  readonly round: number;
  readonly limits: Limits;
}

/**
 * `probing`: the match point is unknown, so each append waits for the previous reply. `streaming`: appends are pipelined.
 * `installing`: the follower needs compacted entries, so it gets a snapshot in chunks, and appends serve only as
 * heartbeats.
 */
export type ProgressMode = 'probing' | 'streaming' | 'installing';

export class Progress {
  readonly #rules: ProgressRules;
  mode: ProgressMode = 'probing';
  /** The next index to send. Always greater than match. */
  next: Index;
  /** The logs are equal up to this index. */
  match: Index = 0;
  /** While probing: the round of the unanswered append. */
  #probedIn: number | undefined;
  /** Whether the follower has answered since the last heartbeat. */
  #hasAnswered = false;
  /** A silent follower is sent no entries until it answers. */
  #isSilent = false;
  /** While streaming: the last index of each unanswered append. */
  #inflight: Index[] = [];
  #outgoing: OutgoingSnapshot | undefined;

  constructor(next: Index, rules: ProgressRules) {
    this.#rules = rules;
    this.next = next;
  }

  /** The follower has answered a message of this round, so unanswered messages of earlier rounds are lost. */
  onAnswer(round: number): void {
    this.#hasAnswered = true;
    this.#isSilent = false;
    if (this.#probedIn !== undefined && this.#probedIn < round) this.#probedIn = undefined;
    this.#outgoing?.onAnswer(round);
  }

  /** A follower that has not answered since the last heartbeat only gets empty appends until it does. */
  onHeartbeat(): void {
    this.#isSilent = !this.#hasAnswered && this.next > this.match + 1;
    this.#hasAnswered = false;
  }

  /** Whether to send something to this follower now. */
  hasMessageToSend(view: LeaderView): boolean {
    if (this.#outgoing !== undefined) return !this.#outgoing.isAwaitingAck;
    return this.next <= view.log.lastIndex && this.#maySendEntries(view);
  }

  /** Returns the next message and records it as sent. The append is empty while no entries may be sent. */
  nextMessage(view: LeaderView): Sent {
    if (this.#outgoing === undefined && this.next <= view.log.base.index) this.#beginInstalling(view);
    if (this.#outgoing === undefined) return this.#nextAppend(view);
    return this.#outgoing.isAwaitingAck
      ? this.#heartbeatWhileInstalling(this.#outgoing, view)
      : this.#nextChunk(this.#outgoing, view);
  }

  /** Late and duplicate answers change nothing: match never decreases, and a probe waits for its own answer. */
  acceptMatch(match: Index, round: number): void {
    this.match = Math.max(this.match, match);
    this.next = Math.max(this.next, this.match + 1);
    while ((this.#inflight[0] ?? this.next) <= this.match) this.#inflight.shift();
    const isProbed = this.mode === 'probing' && (this.#probedIn ?? round) <= round;
    const isInstalled = this.#outgoing !== undefined && this.#outgoing.snapshot.index <= this.match;
    if (isProbed || isInstalled) {
      this.mode = 'streaming';
      this.#outgoing = undefined;
      this.next = this.match + 1;
    }
  }

  acceptInstalled({ index, offset, done, round }: Installed): void {
    if (done) this.acceptMatch(index, round);
    else if (this.#outgoing?.snapshot.index === index) this.#outgoing.continueFrom(offset);
  }

  acceptRefused(refused: Refused, log: Log): void {
    const [mode, match, next] = [this.mode, this.match, this.next];
    if (mode === 'installing' || (mode === 'streaming' && !this.#rules.mustProbeAgain())) return;
    const { prevIndex } = refused;
    if (!this.#rules.isNewRefusal({ prevIndex, mode, match, next })) return;
    this.#probeFrom(Math.max(match + 1, this.#rules.nextToTry(nextAfter(refused, log), prevIndex + 1)));
    this.match = this.#rules.matchAfterRefusal(match, this.next - 1);
  }

  #nextAppend(view: LeaderView): Sent {
    const { log, term, commit, round } = view;
    const prevIndex = this.next - 1;
    const prevTerm = log.termAt(prevIndex);
    assert(prevTerm !== undefined, 'a leader sends what it has', { prevIndex, lastIndex: log.lastIndex });
    const mayHaveEntries = this.next <= log.lastIndex && this.#maySendEntries(view);
    const entries = mayHaveEntries ? log.sliceWithin(this.next, appendLimits) : [];
    if (this.mode === 'probing') {
      this.#probedIn ??= round;
    } else if (entries.length > 0) {
      this.next += entries.length;
      this.#inflight.push(this.next - 1);
    }
    return { kind: 'append', term, prevIndex, prevTerm, entries, commit, round };
  }

  #beginInstalling({ snapshot, log }: LeaderView): void {
    assert(
      snapshot !== null && snapshot.index >= log.base.index,
      'what is gone from the log is in a snapshot',
      {
        base: log.base.index,
        snapshot: snapshot?.index,
      },
    );
    this.mode = 'installing';
    this.#outgoing = new OutgoingSnapshot(snapshot);
  }

  #nextChunk(outgoing: OutgoingSnapshot, { term, round, limits }: LeaderView): Sent {
    const { data: _, ...mark } = outgoing.snapshot;
    return { kind: 'install', term, round, mark, ...outgoing.next(limits.chunkLength, round) };
  }

  /** Refers to the snapshot's last entry, so that a follower that already has it accepts. */
  #heartbeatWhileInstalling({ snapshot }: OutgoingSnapshot, { term, commit, round }: LeaderView): Sent {
    const { index: prevIndex, term: prevTerm } = snapshot;
    return { kind: 'append', term, prevIndex, prevTerm, entries: [], commit, round };
  }

  #probeFrom(next: Index): void {
    this.mode = 'probing';
    this.next = next;
    this.#probedIn = undefined;
    this.#inflight = [];
  }

  #maySendEntries({ log, limits }: LeaderView): boolean {
    if (this.mode === 'probing') return this.#probedIn === undefined;
    if (this.#isSilent) return false;
    const sent = this.next - 1;
    return (
      this.#inflight.length < limits.appendsInFlight &&
      sent - this.match < limits.entriesInFlight &&
      log.lengthBetween(this.match, sent) < limits.lengthInFlight
    );
  }
}

// §5.3, last paragraphs: one refusal skips a whole term of the follower's or the leader's log. Terms never decrease along
// a log. So below the refused index nothing matches where the leader's term is later than the conflicting one, and
// nothing of the follower's conflicting term matches if the leader has no entry of it.
function nextAfter({ prevIndex, conflictTerm, firstIndex }: Refused, log: Log): Index {
  if (conflictTerm === undefined) return Math.min(prevIndex, firstIndex);
  let index = prevIndex - 1;
  while ((log.termAt(index) ?? 0) > conflictTerm) index -= 1;
  return log.termAt(index) === conflictTerm ? index + 1 : Math.min(index + 1, firstIndex);
}
