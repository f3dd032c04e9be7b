// What a refused append says about the follower's log. A follower may refuse an append that it could have accepted, and may ask for
// entries that it has, so some refusals prove a loss only in a store that does not do that.

import { DefaultMap } from '../collections.ts';
import { type AppendReply, committedIndex, endOf, type Position } from '../events.ts';
import type { Knowledge } from '../rules/knowledge.ts';
import type { ReceivedEntries } from '../rules/received-entries.ts';
import { is, type MessageStep, type Step } from '../steps.ts';
import type { LogFloor } from './floors.ts';

/**
 * - `denial`: it refuses a promised entry, and says that it lacks it.
 * - `hint`: it refuses a later entry, and asks for a promised one.
 * - `ambiguous`: the same, with an index that some stores give whatever their log holds.
 * - `back-off`: the same, with an index that a follower reaches by going back a fixed distance.
 * - `exact`: it asks for the entry after its promised ones, which can only mean the end of its log.
 * - `harmless`: it asks for no promised entry.
 */
export type RefusalForm = 'denial' | 'hint' | 'ambiguous' | 'back-off' | 'exact' | 'harmless';

export interface Refusal {
  readonly form: RefusalForm;
  /** The first index at which it has no entry, if the refusal means that. */
  readonly missingIndex: number;
}

export class Refusals {
  readonly #knowledge: Knowledge;
  readonly #received: ReceivedEntries;
  /** By node: the highest index that it may have committed, and so compacted. */
  readonly #committed = new DefaultMap<string, number>(() => -Infinity);
  /** The same, for the moment at which each open request arrived. */
  readonly #committedBefore = new WeakMap<MessageStep, number>();

  constructor(knowledge: Knowledge, received: ReceivedEntries) {
    this.#knowledge = knowledge;
    this.#received = received;
  }

  learn(step: Step, maxCommitted: number, floor: LogFloor | undefined): void {
    const before = this.#committed.of(step.node);
    let index = -Infinity;
    if (is(step, 'receive', 'append', 'heartbeat', 'snapshot')) {
      const { message } = step;
      this.#committedBefore.set(step, before);
      const isRefused =
        message.type === 'append' &&
        message.prev !== undefined &&
        !this.#received.mayHave(step.node, message.prev);
      if (!isRefused)
        index = Math.min(committedIndex(message) ?? maxCommitted, endOf(message)?.index ?? Infinity);
    } else if (is(step, 'receive', 'append-reply')) index = maxCommitted;
    else if (is(step, 'receive', 'other'))
      index = Math.min(
        maxCommitted,
        step.message.mayHoldEntries ? Infinity : (floor?.entry.index ?? Infinity),
      );
    if (index > before) this.#committed.set(step.node, index);
  }

  /** Undefined if the refusal says nothing about the promised entries. */
  read({ node, message, answer }: MessageStep<AppendReply>, floor: LogFloor): Refusal | undefined {
    const { requests } = answer;
    const appends = requests.flatMap(({ message: request }) =>
      request.type === 'append' && request.term === message.term ? request : [],
    );
    const prevs = appends.flatMap(({ prev }) => (prev?.term ? prev : []));
    // Any request is refused for its term, with whatever hint. One without a position is not refused for the log.
    const hasOtherReason = requests.some(
      ({ message: { type, term } }) => type === 'snapshot' || type === 'other' || term !== message.term,
    );
    if (prevs.length === 0 || hasOtherReason) return undefined;

    const compacted = this.#committedBefore.get(requests[0] as MessageStep) ?? Infinity;
    const minPrev = Math.min(...prevs.map(({ index }) => index));
    const later = prevs.filter((prev) => !this.#knowledge.logs.contains(floor.entry, prev));
    const lastIndex = this.#lastIndexOf(message);
    const missingIndex = lastIndex === undefined ? message.missingIndex : lastIndex + 1;
    if (missingIndex === undefined || missingIndex <= this.#knowledge.dialect.emptyIndex) return undefined;
    if (missingIndex > floor.entry.index) {
      const isExact =
        missingIndex === floor.entry.index + 1 && compacted + 1 < missingIndex && missingIndex < minPrev;
      return { form: isExact ? 'exact' : 'harmless', missingIndex };
    }
    // A follower may not be able to look up an entry that it has compacted, or may ask for those after its snapshot.
    const beginsLog = appends.some(({ prev, entries }) => !prev?.term && entries.length > 0);
    const mayBeCompacted = (beginsLog ? 0 : minPrev) < compacted;
    if (missingIndex > minPrev || (mayBeCompacted && lastIndex === undefined)) return undefined;
    if (later.length === 0) return { form: 'denial', missingIndex };
    if (later.some((prev) => this.#mayConflict(node, prev, floor, message.term))) return undefined;
    if (lastIndex !== undefined) return { form: 'hint', missingIndex };
    if (later.some((prev) => isBackOff(prev.index, missingIndex))) return { form: 'back-off', missingIndex };
    return {
      form: this.#hasOtherMeaning(missingIndex, floor, compacted) ? 'ambiguous' : 'hint',
      missingIndex,
    };
  }

  #lastIndexOf({ lastIndex }: AppendReply): number | undefined {
    return (lastIndex ?? 0) > 0 || this.#knowledge.dialect.repliesWithLastIndex ? lastIndex : undefined;
  }

  /** Whether the node may have another entry at that index. It then asks for all of that entry's term. */
  #mayConflict(node: string, prev: Position, floor: LogFloor, term: number): boolean {
    if (prev.index <= floor.entry.index) return true;
    const { reigns } = this.#knowledge.reignsIn(floor.entry.term, term - 1);
    return reigns.some(
      (reign) =>
        reign.term !== prev.term && this.#received.mayHave(node, { index: prev.index, term: reign.term }),
    );
  }

  /** Stores also give their last index, the start of their last term, or the index after their commit index or their snapshot. */
  #hasOtherMeaning(index: number, { entry }: LogFloor, committed: number): boolean {
    const { logs, dialect } = this.#knowledge;
    const beginsTerm = index === 1 || logs.termAt(entry, index) !== logs.termAt(entry, index - 1);
    const followsCommit =
      index <= committed + 1 && (index >= committed || dialect.hasSnapshots || isRound(index - 1));
    return index === entry.index || beginsTerm || followsCommit;
  }
}

/** Whether a follower that goes back by a round number of entries, or by half, would ask for this index. */
function isBackOff(prevIndex: number, index: number): boolean {
  return [prevIndex, prevIndex + 1].some((from) => isRound(from - index) || index === Math.floor(from / 2));
}

/** Whether a programmer might have chosen it as a constant. */
function isRound(count: number): boolean {
  return count === 5 || count % 10 === 0 || (count >= 8 && Number.isInteger(Math.log2(count)));
}
