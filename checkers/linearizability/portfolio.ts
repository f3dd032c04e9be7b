// The algorithms that check a subhistory, the cheapest first. `check` selects one and verifies its order.

import type { Model } from '../model.ts';
import type { Algorithm, Decision, KeyDecision, Limits, Undecided } from './algorithm.ts';
import { guidedSearch } from './guided/guided-search.ts';
import { generalSearch } from './search/general-search.ts';
import { type Subhistory, subhistoryOf } from './subhistory.ts';
import { uniqueWrites } from './unique-writes.ts';
import { findOrderError } from './verify.ts';

/** Checks a model's alternative models instead of the model itself; see `Model.instead`. */
const alternatives: Algorithm = {
  name: 'each-start',
  applies: ({ model }) => model.instead !== undefined,
  decide(subhistory, limits) {
    const operations = subhistory.operations();
    let configurations = 0;
    let undecided: Undecided | undefined;
    for (const model of subhistory.model.instead?.(operations) ?? []) {
      const { decision, ...checked } = decideKey(subhistoryOf(model, operations), limits);
      configurations += checked.configurations;
      if (decision.validity === 'valid') return { ...decision, configurations };
      if (decision.validity === 'unknown' && (undecided?.cause ?? 'limit') === 'limit') undecided = decision;
    }
    // The position of the violation stays unknown, because a shorter history may have other alternatives.
    return { ...(undecided ?? { validity: 'invalid' }), configurations };
  },
};

/** Refutes a history by one of its projections; see `ObjectType.projections`. */
const eachProjection: Algorithm = {
  name: 'each-key',
  applies: () => true,
  decide(subhistory, limits) {
    let configurations = 0;
    for (const projection of subhistory.model.type?.projections?.(subhistory.operations()) ?? []) {
      const { decision, ...checked } = decideKey(projection, limits);
      configurations += checked.configurations;
      // Another projection may have an earlier violation.
      if (decision.validity === 'invalid')
        return { validity: 'invalid', near: decision.near ?? decision.reached ?? 0, configurations };
      if (decision.validity === 'unknown' && decision.cause !== 'limit')
        return { ...decision, reached: undefined, configurations };
    }
    return { validity: 'unknown', cause: 'limit', bytes: 0, configurations };
  },
};

export function algorithmsFor({ type }: Pick<Model<unknown>, 'type'>): readonly Algorithm[] {
  const ofType = [...(type?.monitors ?? []), ...(type?.projections === undefined ? [] : [eachProjection])];
  return [alternatives, uniqueWrites, ...ofType, guidedSearch, generalSearch];
}

/**
 * The decision of the first algorithm that applies and does not reach its configuration limit. The order behind a
 * valid decision is verified; an illegal order is a bug in the algorithm and throws.
 */
export function decideKey<State>(
  subhistory: Subhistory<State>,
  limits: Limits,
  algorithms: readonly Algorithm[] = algorithmsFor(subhistory.model),
): KeyDecision {
  let keyResult: KeyDecision | undefined;
  for (const algorithm of algorithms) {
    if (!algorithm.applies(subhistory)) continue;
    const stuckAt = keyResult?.decision.validity === 'unknown' ? keyResult.decision.reached : undefined;
    const decision = withReached(
      algorithm.decide(subhistory, stuckAt === undefined ? limits : { ...limits, stuckAt }),
      stuckAt,
    );
    const configurations = (keyResult?.configurations ?? 0) + decision.configurations;
    keyResult = { decision, algorithm: algorithm.name, configurations };
    if (decision.validity === 'unknown' && decision.cause === 'limit') continue;
    break;
  }
  if (keyResult === undefined) throw new Error('no algorithm applies');
  if (keyResult.decision.validity === 'valid') {
    const { order } = keyResult.decision;
    const orderError = findOrderError(subhistory, order);
    if (orderError !== undefined)
      throw new Error(`${keyResult.algorithm} produced an invalid order: ${orderError}`);
  }
  return keyResult;
}

/** An attempt that gives up may have got less far than an earlier one. */
export function withReached(decision: Decision, earlier: number | undefined): Decision {
  if (decision.validity !== 'unknown' || earlier === undefined) return decision;
  return { ...decision, reached: Math.max(earlier, decision.reached ?? 0) };
}
