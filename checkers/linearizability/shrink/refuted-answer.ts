// Finds the reasons that refute one answer in every order of the other operations. A counterexample of hundreds of
// operations is unreadable, but a reason such as "the lock was held in every possible order" is clear.

import type { Call, Operation } from '../../history/operation.ts';
import type { Model } from '../../model.ts';
import { subhistoryOf } from '../subhistory.ts';
import type { Share } from './share.ts';

export interface Refusal {
  /** Why the answer is illegal at that point, as a clause that fits after "because". */
  readonly why: string;
  /** In one order with this reason, the operation after which it applies. Absent: it applies from the start. */
  readonly since?: Operation;
}

/** The maximum number of reasons that still makes a useful explanation. */
const MAX_REASONS = 4;
/** Limits each search. A model that needs more has too many states for a few reasons to cover them. */
const MIN_CONFIGURATIONS = 20_000;
const CONFIGURATIONS_PER_OPERATION = 50;

/** Replaces the culprit's call and accepts any answer. */
const wildcardCall: Call = { f: 'any answer' };

/**
 * The reasons that refute the culprit's answer in all orders of `operations` that would be legal with another answer.
 * `operations` are sorted by invocation and include the culprit. Undefined if there are too many reasons, if a search
 * gave up, or if the answer is not what makes the history invalid.
 */
export function refusalsOf<State>(
  model: Model<State>,
  operations: readonly Operation[],
  culprit: Operation,
  share: Share,
): Refusal[] | undefined {
  const found = new Map<string, Refusal>();
  const relaxed = operations.map((one) => (one.id === culprit.id ? { ...one, call: wildcardCall } : one));
  const configurations = MIN_CONFIGURATIONS + CONFIGURATIONS_PER_OPERATION * operations.length;
  while (found.size <= MAX_REASONS) {
    const decision = share.decide(subhistoryOf(withWildcard(model, culprit, found), relaxed), configurations);
    if (decision === undefined || decision.validity === 'unknown') return undefined;
    if (decision.validity === 'invalid') return found.size === 0 ? undefined : [...found.values()];
    const order = Array.from(decision.order, (row) => operations[row] as Operation);
    const refusal = refusalIn(model, order, culprit);
    if (refusal === undefined) return undefined;
    found.set(refusal.why, refusal);
  }
  return undefined;
}

/**
 * The model with one change: the call {@link wildcardCall} is accepted with any answer, unless the culprit's answer is refuted
 * for a known reason.
 */
function withWildcard<State>(
  model: Model<State>,
  { call, result }: Operation,
  known: ReadonlyMap<string, Refusal>,
): Model<State> {
  return {
    name: `${model.name} with any answer`,
    keyed: model.keyed,
    readsFields: model.readsFields === true,
    init: () => model.init(),
    step(state, one, outcome) {
      if (one.f !== wildcardCall.f) return model.step(state, one, outcome);
      const step = model.step(state, call, result);
      return step.ok || known.has(step.why()) ? step : model.step(state, call, undefined);
    },
    key: (state) => model.key(state),
    describe: (state) => model.describe(state),
    isObserver: (one, outcome) => one.f !== wildcardCall.f && model.isObserver(one, outcome),
  };
}

/** Why the culprit's answer is illegal in this order, which is legal up to the culprit, and since which operation. */
function refusalIn<State>(
  model: Model<State>,
  order: readonly Operation[],
  culprit: Operation,
): Refusal | undefined {
  let state = model.init();
  let refusal: Refusal | undefined;
  let last: Operation | undefined;
  for (const operation of order) {
    const refused = model.step(state, culprit.call, culprit.result);
    const why = refused.ok ? undefined : refused.why();
    if (why !== refusal?.why) refusal = why === undefined ? undefined : { why, ...(last && { since: last }) };
    if (operation.id === culprit.id) break;
    const step = model.step(state, operation.call, operation.result);
    if (!step.ok) throw new Error(`an order was accepted as legal in which ${step.why()}`);
    state = step.state;
    last = operation;
  }
  return refusal;
}
