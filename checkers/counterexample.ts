// The result of a failed check: the few operations that violate the property, with explanations.

import type { Operation } from './history/operation.ts';
import type { Json } from './json.ts';

/** The known kinds of register violations. `other` is any other violation, on any object. */
export type RegisterShape =
  | 'stale-read'
  | 'lost-write'
  | 'never-written'
  | 'failed-took-effect'
  | 'reads-backwards'
  | 'double-cas'
  | 'other';

/** The known kinds of violations for all object types. */
export type ViolationShape =
  | RegisterShape
  | 'failed-cas'
  | 'taken-twice'
  | 'out-of-order'
  | 'wrongly-empty'
  | 'lost-element'
  | 'resurrected-element'
  | 'reads-disagree'
  | 'impossible-count'
  | 'wrong-total'
  | 'two-holders'
  | 'released-by-another'
  | 'token-went-back'
  | 'stale-write'
  | 'lost-append'
  | 'appended-twice'
  | 'torn-read'
  /** The key's history is valid if one call took effect twice. */
  | 'applied-twice'
  /** For transactions. */
  | 'cycle';

/** A legal order of some of the operations after which none of the others can follow. */
export interface LongestOrder {
  /** The ids of the operations, in that order. */
  readonly order: readonly number[];
  /** The state after this order, in words; absent if it may be any state. */
  readonly stateBefore?: string;
  /** The operations that the order does not include: those with a known outcome first, each group by invocation. */
  readonly remaining: readonly Remaining[];
  /** The number of remaining operations that are not listed. */
  readonly remainingNotListed: number;
}

export type DeadEnd = LongestOrder;

export interface Remaining {
  readonly id: number;
  /** Why it cannot come next, or need not: a clause that fits after "because". */
  readonly why: string;
}

/** An alternative interpretation of a recording. */
export type Assumption =
  /**
   * The object (`register`, `set`) had this value before the history. `canBeUnknown`: its model can also start from an unknown
   * state.
   */
  | {
      readonly of: 'initial';
      readonly value: Json;
      readonly object: string;
      readonly canBeUnknown: boolean;
    }
  /** Reads that returned nothing have an unknown result. */
  | { readonly of: 'nil-reads' };

/** Why the result is a violation, if the reason is not that the operations have no order. */
export type ViolationEvidence = CycleEvidence | ElementsEvidence | StaleReadEvidence | RangeEvidence;

/**
 * Operations (transactions) that would each have to take effect before the next, and the last before the first. With a
 * `contradiction` they need not lead back.
 */
export interface CycleEvidence {
  readonly kind: 'cycle';
  /** The name of the anomaly in the literature, such as `G-single`. */
  readonly anomaly: string;
  readonly steps: readonly CycleStep[];
  /** Short names of the operations by id, which the clauses use, such as `T1`. */
  readonly names?: { readonly [id: number]: string };
  /** A clause that fits after "but": what makes the steps impossible if they do not form a cycle. */
  readonly contradiction?: string;
}

/** `from` comes before `to`; both are ids of operations of the counterexample. */
export interface CycleStep {
  readonly from: number;
  readonly to: number;
  /** Between transactions: the kind of dependency, as in Adya's thesis and in Elle. */
  readonly kind?: 'ww' | 'wr' | 'rw' | 'process' | 'realtime';
  /** The write that the dependency is about: by `from` in a `wr` edge, otherwise by `to`. */
  readonly write?: { readonly key: Json; readonly value: Json };
  /** A clause that fits after "because", such as "T2 read the value that T1 wrote to x". */
  readonly because: string;
}

/** Elements that a set, queue or list has lost, invented or repeated. */
export interface ElementsEvidence {
  readonly kind: 'elements';
  /** The first few faulty elements, worst first. */
  readonly elements: readonly ElementFault[];
  /** The total number, including those that are not listed. */
  readonly total: number;
  /** Whether the elements are descriptions, such as "the delete of a at revision 5", and not values. */
  readonly isDescribed?: boolean;
  readonly watch?: WatchEvidence;
}

/** The changes around the violation of a watch, as the store wrote them and as the watch delivered them. */
export interface WatchEvidence {
  readonly prefix: string;
  /** The start revision; absent if it is unknown. */
  readonly from?: string;
  /** The kind of violation, as `--allow` names it. */
  readonly problem:
    | 'unexpected'
    | 'unordered'
    | 'duplicated'
    | 'missed'
    | 'split'
    | 'early'
    | 'overtaken'
    | 'unseen';
  /** By revision. A wrong one was never delivered. */
  readonly written: readonly WatchRow[];
  /** In the order of arrival. */
  readonly delivered: readonly WatchRow[];
}

export interface WatchRow {
  /** As text, because it may have 64 bits. Absent if the write returned none. */
  readonly revision?: string;
  readonly type: 'put' | 'delete' | 'progress';
  readonly key?: string;
  readonly isWrong?: boolean;
}

export interface ElementFault {
  readonly element: Json;
  readonly fault: 'lost' | 'unexpected' | 'duplicated' | 'out-of-order';
  /** The ids of the operation that added it and of the first one whose result shows the fault; absent if there is none. */
  readonly addedBy?: number;
  readonly seenBy?: number;
}

/** A read that returned a value after a newer one had replaced it. */
export interface StaleReadEvidence {
  readonly kind: 'stale-read';
  /** The ids of the read, of the write of the value that it returned (absent for the initial value), and of the newer write. */
  readonly read: number;
  readonly written?: number;
  readonly newer: number;
  /** Nanoseconds between the completion of the newer write and the invocation of the read. */
  readonly staleFor: number;
}

/** A read that returned a number outside of what the other operations allow. */
export interface RangeEvidence {
  readonly kind: 'range';
  /** The id of the read. */
  readonly read: number;
  /** The value that the read returned, as text. */
  readonly found: string;
  /** The allowed range. An absent bound means no limit. */
  readonly least?: number;
  readonly most?: number;
}

/**
 * The operations that violate a property, in words and as data. Without `evidence`, the reason is that they have no legal
 * order, which `deadEnds` shows. With `evidence`, `longestOrder` and `deadEnds` are empty.
 */
export interface Counterexample {
  readonly evidence?: ViolationEvidence;
  readonly key?: string;
  readonly shape: ViolationShape;
  /** What happened: "stale read on key k3: n1 read 1 and missed the write of 2 that n2 had acknowledged 4 ms earlier". */
  readonly sentence: string;
  /** The sentence's two parts, if it has them: the name of the violation (`stale read`), and what follows the key. */
  readonly title?: string;
  readonly happened?: string;
  /** The history does not show whether the write that was missed is lost, or was only missed. */
  readonly mayBeLost?: boolean;
  /** The shape that it would have if the history showed the missed data still gone after another write. */
  readonly suspectedLoss?: ViolationShape;
  /** The id of a call with whose second execution the key's history is valid, if one was found. */
  readonly repeated?: number;
  /** For `applied-twice`: the shapes that it would have otherwise. A gate that accepts one of them accepts it too. */
  readonly symptoms?: readonly ViolationShape[];
  /** The observations in chronological order, one sentence each. */
  readonly observed: readonly string[];
  /** Why no order explains them, one clause each: the order that real time forces, and what contradicts it. */
  readonly because: readonly string[];
  /** Sorted by invocation. Minimal as far as is known: removing any one makes the rest linearizable. */
  readonly operations: readonly Operation[];
  /** The id of the operation whose completion made the violation certain. */
  readonly culprit: number;
  /**
   * Set if the operations are too many to read: their ids, increasing. `operations` then has only the culprit, and `because`
   * says what contradicts its result in every order of the others.
   */
  readonly among?: readonly number[];
  /**
   * The id of the failed operation that took effect, if it is not among `operations`.
   * @internal
   */
  readonly failed?: number;
  /** @internal The id of the write that is lost, where the shape and the operations do not tell. */
  readonly lost?: number;
  /** The ids of operations that are not shown, but distinguish a stale read from a lost write. */
  readonly context?: readonly number[];
  /** The value before these operations that the search assumed; absent if any value was allowed. */
  readonly initial?: { readonly value?: Json };
  /** The ids of the longest legal order: the first of {@link deadEnds}. */
  readonly longestOrder: readonly number[];
  /** A few of the longest legal orders, and why nothing can follow each. */
  readonly deadEnds: readonly LongestOrder[];
  /** The assumption under which all operations of this key have an order, if one was searched for and found. */
  readonly validIf?: Assumption;
  /** The number of operations of this key before shrinking. */
  readonly operationsBefore: number;
  /** The time span of the operations, in nanoseconds since the start of the run. */
  readonly from: number;
  readonly to: number;
}

/** An operation whose result is impossible, with the operations that prove it. */
export type WrongAnswer = Pick<Counterexample, 'culprit' | 'operations'>;
