// Says which violations would be gone if one call had taken effect twice, and names them so unless another name fits better.

import type { Budget } from '../../checker.ts';
import { hasLastingLoss } from '../../consistency/lasting-loss.ts';
import { asMissing } from '../../consistency/missing-data.ts';
import type { Counterexample, ViolationShape } from '../../counterexample.ts';
import type { History } from '../../history/history.ts';
import type { Operation } from '../../history/operation.ts';
import type { Model } from '../../model.ts';
import { callNoun, noun } from '../explain/describe-operation.ts';
import { acted, actor } from '../explain/explanation.ts';
import { withoutEcho } from '../explain/without-echo.ts';
import type { Subhistory } from '../subhistory.ts';
import { findRepeat } from './find-repeat.ts';

/** They say that a result is wrong, but not how. */
const vagueShapes: readonly ViolationShape[] = ['other', 'impossible-count'];
/** A register's old value has returned. */
const oldValueShapes: readonly ViolationShape[] = [
  'stale-read',
  'lost-write',
  'reads-backwards',
  'reads-disagree',
];

const title = 'call applied twice';

/** `subhistories` cover the whole history, with every result that the model checks. */
export function nameRepeats<State>(
  history: History,
  subhistories: readonly Subhistory<State>[],
  violations: readonly Counterexample[],
  budget: Budget,
): readonly Counterexample[] {
  const found = violations.map((violation) => {
    const parts = subhistories.filter(({ key }) => key === violation.key);
    // A recording that lacks its initial value needs no other cause.
    const repeated = violation.validIf?.of === 'initial' ? undefined : findRepeat(parts, violation, budget);
    return { violation, parts, repeated };
  });
  // Among the many violations of another bug, a repeat fits a few by chance.
  if (2 * found.filter(({ repeated }) => repeated !== undefined).length < found.length) return violations;
  return found.map(({ violation, parts, repeated }) => {
    if (repeated === undefined) return violation;
    const scope = parts.length === subhistories.length ? 'this history' : 'the history of this key';
    const { model } = parts[0] as Subhistory<State>;
    const isBestName =
      vagueShapes.includes(violation.shape) || (model.move !== undefined && isOvertaken(repeated, violation));
    const hinted = withHint(violation, repeated, scope, isBestName);
    return isBestName ? renamed(history, model, hinted, repeated, scope) : hinted;
  });
}

/**
 * Whether the call's value was seen and replaced before the call was acknowledged. Under faults, many writes time out or overlap
 * another one, and their values return through stale reads and lost writes. A `cas` that replaced it needs no earlier sighting.
 */
function isOvertaken(repeated: Operation, { shape, operations, culprit }: Counterexample): boolean {
  const others = operations.filter(({ id }) => id !== culprit && id !== repeated.id);
  const isInside = ({ invokedAt, completedAt }: Operation): boolean =>
    repeated.invokedAt < invokedAt && completedAt < repeated.completedAt;
  return (
    oldValueShapes.includes(shape) &&
    repeated.result !== undefined &&
    others.every((newer) => newer.call.f !== 'cas' && isInside(newer))
  );
}

function withHint(
  violation: Counterexample,
  repeated: Operation,
  scope: string,
  isBestName: boolean,
): Counterexample {
  const advice = isBestName ? '; look for a retry in the client or between the nodes' : '';
  const hint = `${scope} is valid if ${noun(repeated)} ${twice(repeated)}${advice}`;
  return { ...violation, repeated: repeated.id, because: [...violation.because, hint] };
}

function renamed<State>(
  history: History,
  model: Model<State>,
  violation: Counterexample,
  repeated: Operation,
  scope: string,
): Counterexample {
  const { mayBeLost: _, ...rest } = violation;
  const culprit = violation.operations.find(({ id }) => id === violation.culprit) as Operation;
  const call = `${callNoun({ call: repeated.call })} by ${actor(repeated)}`;
  const happened = `${acted(withoutEcho(model, culprit))}; ${scope} is valid if ${call} ${twice(repeated)}`;
  const keyClause = culprit.call.key === undefined ? '' : ` on key ${culprit.call.key}`;
  const shown = hasLastingLoss(history, [violation]) ? violation : asMissing(violation);
  return {
    ...rest,
    shape: 'applied-twice',
    symptoms: [...new Set([shown.shape, violation.shape])],
    sentence: `${title}${keyClause}: ${happened}`,
    title,
    happened,
  };
}

/** A `cas` that fails because of its own first attempt has only one effect. */
function twice({ result }: Operation): string {
  return result?.mismatch === true ? 'was executed twice' : 'took effect twice';
}
