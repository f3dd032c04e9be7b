// A read that violates read-after-write consistency.

import type { Json } from '../json.ts';

/** Operations are given by the index of their invocation. */
export type WrongRead = {
  readonly read: number;
  /** What the register held, or the element of the set. Undefined: the key was absent. */
  readonly value: Json | undefined;
  /** In a set: the number of its elements that are wrong in the same way. */
  readonly total?: number;
  /** If the initial value is unknown: the read that showed another one. */
  readonly firstRead?: number | undefined;
} & (
  | {
      /** `overwritten`: a register's value. `missed`: an added element. `removed`: an element that should be gone. */
      readonly kind: 'overwritten' | 'missed' | 'removed';
      /** The write that was acknowledged before the read began. */
      readonly newer: number;
      /** The write whose effect the read saw; undefined for the initial state. */
      readonly source?: number | undefined;
      /** A read that returned what this one missed, and did not end before this one began. */
      readonly witness?: number | undefined;
    }
  | { readonly kind: 'failed'; readonly failed: number }
  /** `initial`: an element that was there before the history is missing. */
  | { readonly kind: 'unwritten' | 'duplicated' | 'initial' }
);

/** A read that only a write with an unknown outcome explains, although a later write had been acknowledged. Both are invocations. */
export interface OvertakenRead {
  readonly read: number;
  readonly write: number;
}

export interface CheckedReads {
  /** The operations that may have taken effect, or that observed something. */
  readonly operations: number;
  /** One of each kind, so that accepting one kind of violation hides no other. */
  readonly wrong: readonly WrongRead[];
  /** Only for registers. */
  readonly overtaken?: readonly OvertakenRead[];
}

export function isLostElement(read: WrongRead): boolean {
  return read.kind === 'missed' && read.witness === undefined;
}
