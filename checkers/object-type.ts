// Optional extras that the checker can use in addition to a model's steps. A model without a type is checked by the general
// search and gets generic explanations.

import type { ViolationShape } from './counterexample.ts';
import type { History } from './history/history.ts';
import type { Operation } from './history/operation.ts';
import type { Json } from './json.ts';
import type { Algorithm } from './linearizability/algorithm.ts';
import type { Explanation, ExplanationInput } from './linearizability/explain/explanation.ts';
import type { Partition } from './linearizability/partition.ts';
import type { Contradiction } from './linearizability/shrink/direct-contradiction.ts';
import type { Subhistory } from './linearizability/subhistory.ts';
import type { Done, Model } from './model.ts';

/** The kind of an object: a queue, a set, a lock. Each directory below `objects/` defines one. */
export interface ObjectType {
  /** The initial content, in the form that the built-in models accept. Absent: empty. */
  readonly initial?: Json | undefined;
  /**
   * Splits the history by key without creating an object for each operation; undefined if this history does not allow
   * it.
   */
  readonly partition?: <State>(history: History, model: Model<State>) => Partition<State> | undefined;
  /**
   * Fast algorithms, tried in this order before the general search. Each checks whether it applies to the operations.
   */
  readonly monitors?: readonly Algorithm[];
  /**
   * The same rows with fewer different states and calls, for the general search. They must have the same legal orders. `poll`
   * throws when the budget has run out.
   * @internal
   */
  readonly simplify?: (operations: readonly Operation[], poll: () => void) => Subhistory<unknown>;
  /**
   * Histories of registers, each of which is linearizable if these operations are. Their operations keep their IDs, and none is a
   * failed `cas`.
   * @internal
   */
  readonly projections?: (operations: readonly Operation[]) => readonly Subhistory<unknown>[];
  /** Explains a counterexample in terms of this object; undefined if it matches no known violation pattern. */
  readonly explain?: <State>(input: ExplanationInput<State>) => Explanation | undefined;
  /**
   * The kinds that `explain` can give to a violation that involves a read. Without it, every kind is possible.
   * @internal
   */
  readonly readShapes?: readonly ViolationShape[];
  /** Sets of operation ids. Removing any one of these sets keeps a linearizable history linearizable. */
  readonly removable?: (operations: readonly Operation[]) => ReadonlySet<number>[];
  /**
   * A few of the operations that prove without a search that `culprit`, their last completion, leaves no legal order.
   * @internal
   */
  readonly contradiction?: (known: readonly Operation[], culprit: Operation) => Contradiction | undefined;
  /**
   * Whether values wait in the object until a call takes them out.
   * @internal
   */
  readonly hasBacklog?: boolean;
  /** Whether the values in results are pairs of a version and a value. */
  readonly hasVersions?: boolean;
  /**
   * Creates a mutable object that applies a call like `step` and returns whether it was legal. Used to verify
   * long orders when `step` is slow for a large state. Set only by the built-in models.
   */
  readonly makeMutable?: () => (operation: Done) => boolean;
  /** Set only by the built-in models. */
  readonly source?: ModelSource;
}

/** How to recreate the model: in a worker thread, which cannot receive functions, or with another initial value. */
interface ModelSource {
  /** URL of the module that exports `make` under the name of the function. */
  readonly module: string;
  /** Throws if the model cannot start from the value. */
  readonly make: (initial?: Json) => Model<unknown>;
  /** Whether the command line accepts an unknown initial value for this model. */
  readonly canBeUnknown?: boolean;
}

/**
 * Attaches the type to the model. The type disappears from copies and once a member is replaced, because its
 * algorithms may be wrong for a changed model. Custom models set the member `type` directly.
 */
export function withType<State>(model: Model<State>, type: ObjectType): Model<State> {
  const members = Object.entries(model);
  const isUnchanged = (candidate: object): boolean =>
    members.every(([name, member]) => Reflect.get(candidate, name) === member);
  return Object.defineProperty(model, 'type', {
    get(this: object) {
      return isUnchanged(this) ? type : undefined;
    },
  });
}
