// Which kind of round comes next: most likely the one that has least often followed the last. Many bugs need two or three rare things in
// a row, such as a snapshot while a node is away, and then its return. Pure.

import type { Random } from '../../core/random.ts';
import { pickWeighted } from '../../generator/parallel.ts';

/** By kind of round, how often it comes while all nodes are present, and while damage is in force. */
const weights = {
  deposal: [3, 1],
  chase: [1.5, 0.5],
  lag: [3, 0],
  writes: [0, 2.5],
  restart: [1.5, 1],
  transfer: [5, 1.5],
  snapshot: [1, 2],
  membership: [4, 2.5],
  return: [0, 7],
} as const;

export type RoundKind = keyof typeof weights;

export const roundKinds = Object.keys(weights) as readonly RoundKind[];

export class RoundOrder {
  last: RoundKind | undefined;
  readonly #counts = new Map<RoundKind, number>();
  /** By the kind before it, the damage and its own kind, how often a round has come. */
  readonly #successions = new Map<string, number>();

  countOf(kind: RoundKind): number {
    return this.#counts.get(kind) ?? 0;
  }

  /** `owed` kinds come first, once there has been a round. */
  next(
    possible: readonly RoundKind[],
    owed: readonly RoundKind[],
    isDamaged: boolean,
    random: Random,
  ): RoundKind {
    const weightOf = (kind: RoundKind): number => weights[kind][isDamaged ? 1 : 0];
    const nameOf = (kind: RoundKind): string => `${this.last} ${isDamaged} ${kind}`;
    const timesOf = (kind: RoundKind): number => this.#successions.get(nameOf(kind)) ?? 0;
    const isOwedNow = owed.length > 0 && this.last !== undefined && !isDamaged;
    const kinds = isOwedNow
      ? owed
      : possible.filter((kind) => kind !== this.last || !isDamaged || kind === 'return');
    const needs = kinds.map((kind) => weightOf(kind) / (1 + timesOf(kind) / weightOf(kind)) ** 2 || 0);
    const kind = kinds[pickWeighted(needs, random.next())] ?? 'deposal';
    this.#successions.set(nameOf(kind), timesOf(kind) + 1);
    this.#counts.set(kind, this.countOf(kind) + 1);
    return (this.last = kind);
  }
}
