// Which nodes vote. Configuration entries are not decoded, and a list of members may include learners, so only elections show that.
//
// A change puts every voter in doubt. The doubt about a node ends when an election under the new configuration shows that it votes.
// After a change that the test requested, it is enough that the node was left alone, and that the leader still replicates to it.

import { isOlder, type Position } from '../events.ts';
import type { ChangeEnd } from './requested-change.ts';

/** By node, the first term for which it holds. */
type Since = Map<string, number>;

export class Voters {
  /** They have taken part in an election, and the test has not removed them since. */
  readonly #presumed: Since = new Map();
  /** They were only asked, or have only granted a vote. Undefined once there may be a single voter among learners. */
  #bystanders: Since | undefined = new Map();
  /** They are known to vote since the last change. */
  readonly #confirmed: Since = new Map();
  /** They were confirmed before a requested change. */
  readonly #undisturbed: Since = new Map();
  /** The nodes that the test has removed. Those that it has added again may be learners, and have the end of the log at that time. */
  readonly #removed = new Map<string, 'outside' | 'rejoined' | Position>();
  /** The nodes that the open request may remove. */
  #targets: readonly string[] | undefined;
  /** By term, its leader's last index when it knew every change to be committed. A node with a later entry of that term was told. */
  readonly #settledAt = new Map<number, number>();
  haveChanged = false;

  presumedIn(term: number): readonly string[] {
    const nodes = new Set([
      ...nodesIn(this.#presumed, term),
      ...nodesIn(this.#bystanders ?? new Map(), term),
    ]);
    return [...nodes].filter((node) => !this.#targets?.includes(node));
  }

  confirmedIn(term: number): readonly string[] {
    return nodesIn(this.#confirmed, term);
  }

  /** Whether it was known to vote, and only requests for other nodes have changed the members since. */
  hasStayed(node: string, term: number): boolean {
    const since = this.#undisturbed.get(node) ?? this.#confirmed.get(node) ?? Infinity;
    return since <= term && !this.#targets?.includes(node);
  }

  isOutside(node: string): boolean {
    return this.#removed.get(node) === 'outside' && !this.#targets?.includes(node);
  }

  /** Whether a node whose log ends with `last` has certainly applied every change. */
  isCurrent(last: Position | undefined): boolean {
    if (!this.haveChanged) return true;
    return last !== undefined && last.index > (this.#settledAt.get(last.term) ?? Infinity);
  }

  /** The node was asked for its vote, or has granted it, as a learner may too. */
  addBystander(node: string, term: number): void {
    if (this.#bystanders !== undefined) include(this.#bystanders, node, term);
  }

  /** The node votes in the configuration of a candidate whose log ends with `last`, if the message gives that. */
  addElector(node: string, term: number, last: Position | undefined): void {
    const removal = this.#removed.get(node);
    if (removal !== undefined && !isAfter(last, removal)) return;
    include(this.#presumed, node, term);
    if (this.isCurrent(last)) include(this.#confirmed, node, term);
  }

  /** The node has sent or was sent an append that ends with `end`. Returns whether that confirms it. */
  addReplica(node: string, end: Position | undefined): boolean {
    const since = this.#undisturbed.get(node);
    if (since === undefined || !this.isCurrent(end)) return false;
    this.#undisturbed.delete(node);
    include(this.#confirmed, node, since);
    return true;
  }

  beginOwnChange(): void {
    this.#undisturbed.clear();
    this.#beginChange();
  }

  beginRequestedChange(targets: readonly string[]): void {
    for (const [node, term] of this.#confirmed) include(this.#undisturbed, node, term);
    this.#beginChange();
    this.#targets = targets;
    if (targets.length > 0) this.#bystanders = undefined;
  }

  #beginChange(): void {
    this.haveChanged = true;
    this.#confirmed.clear();
    this.#settledAt.clear();
  }

  endRequestedChange({ members, rejoined }: ChangeEnd): void {
    const known = [...this.#presumed.keys(), ...(this.#targets ?? [])];
    const outside = known.filter((node) => members?.includes(node) === false);
    for (const node of [...outside, ...rejoined]) {
      this.#presumed.delete(node);
      this.#bystanders?.delete(node);
      this.#undisturbed.delete(node);
      this.#removed.set(node, outside.includes(node) ? 'outside' : 'rejoined');
    }
    this.#targets = undefined;
  }

  /** The leader of this term, whose log ends at this index, has committed every change that the store made by itself. */
  settle(last: Position): void {
    if (this.#settledAt.has(last.term)) return;
    for (const [node, removal] of this.#removed) if (removal === 'rejoined') this.#removed.set(node, last);
    if (this.#targets === undefined) this.#settledAt.set(last.term, last.index);
  }
}

function isAfter(last: Position | undefined, point: Position | string): boolean {
  return last !== undefined && typeof point !== 'string' && isOlder(point, last);
}

function include(nodes: Since, node: string, term: number): void {
  nodes.set(node, Math.min(term, nodes.get(node) ?? Infinity));
}

function nodesIn(nodes: Since, term: number): readonly string[] {
  return [...nodes].flatMap(([node, since]) => (since <= term ? node : []));
}
