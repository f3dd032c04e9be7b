// An upper bound of each node's log: every entry that has ever reached it.

import { DefaultMap } from '../collections.ts';
import type { Append, Position } from '../events.ts';
import { is, type Step } from '../steps.ts';
import type { Knowledge } from './knowledge.ts';

interface Range {
  from: number;
  to: number;
}

interface Received {
  /** By term, in order and without overlaps. */
  readonly ranges: DefaultMap<number, Range[]>;
  /** Up to this index it has received a snapshot. */
  snapshotIndex: number;
  /** Up to this index it may have any committed entry, by means that were not seen. */
  unseenIndex: number;
}

export class ReceivedEntries {
  readonly #knowledge: Knowledge;
  readonly #byNode = new DefaultMap<string, Received>(() => ({
    ranges: new DefaultMap<number, Range[]>(() => []),
    snapshotIndex: -Infinity,
    unseenIndex: -Infinity,
  }));

  constructor(knowledge: Knowledge) {
    this.#knowledge = knowledge;
  }

  /** `maxCommitted` is the highest index that may be committed by now. */
  learn(step: Step, maxCommitted: number): void {
    const received = this.#byNode.of(step.node);
    if (this.#knowledge.forgets(step) || is(step, 'receive', 'other'))
      received.unseenIndex = Math.max(received.unseenIndex, maxCommitted);
    else if (is(step, 'receive', 'snapshot'))
      received.snapshotIndex = Math.max(received.snapshotIndex, step.message.last.index);
    else if (is(step, 'receive', 'append')) {
      const { snapshotIndex = -Infinity, mayHoldSnapshot } = step.message;
      received.snapshotIndex = Math.max(received.snapshotIndex, snapshotIndex);
      if (mayHoldSnapshot) received.unseenIndex = Math.max(received.unseenIndex, maxCommitted);
      addEntries(received, step.message);
    }
  }

  /** Whether the entry is known to have reached the node. */
  has(node: string, entry: Position): boolean {
    return this.#reach(node, entry) >= entry.index;
  }

  /** Whether it may have, also in an unread message from a leader up to `maxTerm`. */
  mayHave(node: string, entry: Position, maxTerm = Infinity): boolean {
    return (
      entry.term === 0 || this.has(node, entry) || this.#unreadReach(node, entry.term, maxTerm) >= entry.index
    );
  }

  /** How far the node may match the log that ends with `last`, if it matches up to `matched`. Unread messages count if `maxTerm` is given. */
  maxMatch(node: string, last: Position, matched: number, maxTerm: number | undefined): number {
    const segments = [];
    for (const segment of this.#knowledge.logs.segments(last)) {
      if (segment.to <= matched) break;
      segments.push(segment);
    }
    for (const { term, from, to } of segments.reverse()) {
      const unread = maxTerm === undefined ? -Infinity : this.#unreadReach(node, term, maxTerm);
      const reach = this.#reach(node, { index: Math.max(from - 1, matched, unread) + 1, term });
      if (reach < to) return reach;
    }
    return last.index;
  }

  /** The index before the first entry of this term, from `index` on, that has not reached the node. */
  #reach(node: string, { index, term }: Position): number {
    if (this.#knowledge.reignOf(node, term) !== undefined) return Infinity;
    const { ranges, snapshotIndex } = this.#byNode.of(node);
    let reach = Math.max(index - 1, snapshotIndex, this.#knowledge.initialIndex ?? 0);
    // An entry whose term was not read may have any.
    for (const each of [term, 0, term]) {
      const range = ranges.get(each)?.findLast(({ from }) => from <= reach + 1);
      reach = Math.max(reach, range?.to ?? -Infinity);
    }
    return reach;
  }

  #unreadReach(node: string, term: number, maxTerm: number): number {
    const { unread, reigns } = this.#knowledge;
    const [reign] = reigns.get(term) ?? [];
    // The node may have led that term itself.
    if (reign === undefined) return Infinity;
    let reach = this.#byNode.of(node).unseenIndex;
    for (const gap of unread.gapsTo(node))
      if (
        gap.maxIndex > reach &&
        gap.at > reign.notBefore &&
        this.#knowledge.mayHaveLed(gap.sender, term, maxTerm, gap.at)
      )
        reach = gap.maxIndex;
    return reach;
  }
}

function addEntries({ ranges }: Received, { prev, entries }: Append): void {
  if (prev === undefined) return;
  let from = prev.index + 1;
  for (const [i, { term }] of entries.entries()) {
    if (entries[i + 1]?.term === term) continue;
    const to = prev.index + 1 + i;
    addRange(ranges.of(term), { from, to });
    from = to + 1;
  }
}

function addRange(ranges: Range[], added: Range): void {
  const first = ranges.findLastIndex(({ to }) => to < added.from - 1) + 1;
  const last = ranges.findLastIndex(({ from }) => from <= added.to + 1);
  for (const { from, to } of ranges.splice(first, last - first + 1, added)) {
    added.from = Math.min(added.from, from);
    added.to = Math.max(added.to, to);
  }
}
