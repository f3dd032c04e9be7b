// Shrinks and explains violations: what happened, what was observed, and why no order is legal.

import { setImmediate } from 'node:timers/promises';
import { type Budget, withMoreTime } from '../../checker.ts';
import type { Counterexample, WrongAnswer } from '../../counterexample.ts';
import { modelGuard } from '../../custom-model/model-guard.ts';
import { countSharedFaults } from '../../faults/shared-faults.ts';
import type { History } from '../../history/history.ts';
import type { Operation } from '../../history/operation.ts';
import type { Json } from '../../json.ts';
import { lostDataShapes, staleDataShapes } from '../../known-violations.ts';
import type { Model } from '../../model.ts';
import { operationRef } from '../../operation-reference.ts';
import { plural } from '../../plural.ts';
import type { Verdict } from '../key-queue.ts';
import type { Refusal } from '../shrink/refuted-answer.ts';
import { Share } from '../shrink/share.ts';
import { type Shrunk, shrink } from '../shrink/shrink.ts';
import type { Subhistory } from '../subhistory.ts';
import { assumptionFor } from './assumptions.ts';
import { isDelete, isLostDelete, isLostPlainWrite } from './deleted-key.ts';
import { noun, observation, seconds } from './describe-operation.ts';
import { withEarliestFirst } from './earliest.ts';
import { explainMoves } from './explain-moves.ts';
import { acted, type Explanation, type ExplanationInput, spanOf } from './explanation.ts';
import { findLoss } from './find-loss.ts';
import { firstReadOfLoss } from './first-read.ts';
import { longestOrders } from './longest-orders.ts';
import { MAX_STALEST_READ_OPERATIONS, oldestRead, type StaleRead } from './oldest-read.ts';
import { withoutEcho } from './without-echo.ts';
import { firstAndLast, type Proof, wrongResults } from './wrong-results.ts';

const MAX_EXPLAINED_KEYS = 5;
/** The minimum time for explaining a violation, even if the budget has run out. */
const MIN_EXPLAIN_MS = 500;

/** Reads that are staler than this are reported first. */
const STALENESS_THRESHOLD_NS = 100e6;

/**
 * Explains the keys with the stalest reads, then those with the shortest histories, which are the easiest to understand.
 * The result is sorted by severity: lost writes, lost deletes, other wrong values, then stale reads. Stale reads that happened during the
 * same fault as the write they missed come first, followed by the stalest. That order decides the worst kind, whose earliest
 * violation then leads.
 */
export async function explainWorst<State>(
  history: History,
  verdicts: readonly Verdict<State>[],
  budget: Budget,
  assumptionModel: Model<State> | undefined,
): Promise<{ readonly counterexamples: Counterexample[]; readonly wrongAnswers: WrongAnswer[] }> {
  const firstByKey = new Map<Subhistory<State>, Shrunk>();
  const result: { readonly worst: Counterexample; readonly shown: Counterexample }[] = [];
  const limit = withMoreTime(MIN_EXPLAIN_MS, budget);
  const share = Share.after(workOf(verdicts), limit);
  const invalidKeys = verdicts
    .flatMap(({ subhistory, decision }) => {
      if (decision.validity !== 'invalid') return [];
      const { model, size } = subhistory;
      const isSearched = size <= MAX_STALEST_READ_OPERATIONS && limit.giveUp(0) === undefined;
      const staleReads = isSearched ? stalestReads(history, model, subhistory.operations()) : [];
      return [{ subhistory, decision, old: staleReads }];
    })
    .sort((a, b) => compareReads(a.old[0], b.old[0]) || a.subhistory.size - b.subhistory.size);
  for (const invalid of invalidKeys.slice(0, MAX_EXPLAINED_KEYS)) {
    const explained = modelGuard(invalid.subhistory.model, budget)(() => explainInvalidKey(invalid));
    if (explained === undefined) break;
    result.push(explained);
    if (share.isUsedUp) break;
    await setImmediate();
  }
  const ranked = result
    .sort((a, b) => compareViolations(history, a.worst, b.worst))
    .map(({ shown }) => shown);
  const proofs = wrongResults(invalidKeys, firstByKey, limit, share);
  return {
    counterexamples: withEarliestFirst(
      history,
      withPlainLossFirst(history, ranked, invalidKeys, limit, explainProof),
      proofs,
      explainProof,
    ),
    wrongAnswers: firstAndLast(proofs),
  };

  /** Undefined if time has run out, or if the key's violations may be recording artifacts. */
  function explainProof({ subhistory, shrunk }: Proof<State>): Counterexample | undefined {
    if (limit.giveUp(0) !== undefined) return undefined;
    const { key, model, size } = subhistory;
    const { culprit } = firstByKey.get(subhistory) ?? shrunk;
    return modelGuard(
      model,
      budget,
    )(() => {
      if (assumptionModel && assumptionFor(subhistory, assumptionModel, culprit, share)) return undefined;
      return explain({ history, model, key, all: subhistory.operations(), size, shrunk });
    });
  }

  function explainInvalidKey({
    subhistory,
    decision,
    old: staleReads,
  }: (typeof invalidKeys)[number]): (typeof result)[number] {
    const { key, model, size } = subhistory;
    const all = subhistory.operations();
    const first = shrink(subhistory, decision, share);
    firstByKey.set(subhistory, first);
    const explainKey = (shrunk: Shrunk): Counterexample =>
      explain({ history, model, key, all, size, shrunk });
    const loss =
      size <= MAX_STALEST_READ_OPERATIONS ? findLoss({ history, model, key, all }, limit) : undefined;
    const candidates = [...staleReads.map(({ shrunk }) => shrunk), first, ...(loss ? [loss] : [])].map(
      explainKey,
    );
    const worst = candidates.toSorted((a, b) => compareViolations(history, a, b))[0] as Counterexample;
    const earlier = worst.shape === 'lost-write' ? firstReadOfLoss(model, all, worst) : undefined;
    const others = [...(earlier === undefined ? [] : [explainKey(earlier)]), ...candidates];
    const shown = worst.shape === 'lost-write' ? firstLoss(history, worst, others) : worst;
    // A value that a failed call wrote needs no other origin.
    const validIf =
      assumptionModel === undefined || shown.shape === 'failed-took-effect'
        ? undefined
        : assumptionFor(subhistory, assumptionModel, first.culprit, share);
    const assumption = validIf !== undefined && { validIf };
    return { worst: { ...worst, ...assumption }, shown: { ...shown, ...assumption } };
  }
}

function workOf<State>(verdicts: readonly Verdict<State>[]): { operations: number; configurations: number } {
  return {
    operations: verdicts.reduce((sum, { subhistory }) => sum + subhistory.size, 0),
    configurations: verdicts.reduce((sum, { configurations }) => sum + configurations, 0),
  };
}

/** A lost delete suggests rarer causes than a lost write, so it leads only if no key has lost a plain write. */
function withPlainLossFirst<State>(
  history: History,
  ranked: readonly Counterexample[],
  invalidKeys: readonly { readonly subhistory: Subhistory<State> }[],
  budget: Budget,
  explainProof: (proof: Proof<State>) => Counterexample | undefined,
): readonly Counterexample[] {
  const [worst] = ranked;
  if (worst === undefined || !isLostDelete(worst)) return ranked;
  for (const { subhistory } of invalidKeys) {
    const { model, key, size } = subhistory;
    if (size > MAX_STALEST_READ_OPERATIONS || budget.giveUp(0) !== undefined) continue;
    const input = { history, model, key, all: subhistory.operations() };
    const shrunk = modelGuard(model, budget)(() => findLoss(input, budget, (write) => !isDelete(write)));
    const found = shrunk && explainProof({ subhistory, shrunk });
    if (found !== undefined && isLostPlainWrite(found))
      return [found, ...ranked.filter((other) => other.key !== key || !isLostDelete(other))];
  }
  return ranked;
}

/** A lost write is no worse for being read again later, so the read that first showed a loss is the culprit. */
function firstLoss(
  history: History,
  loss: Counterexample,
  others: readonly Counterexample[],
): Counterexample {
  const endOf = ({ culprit }: Counterexample): number => history.partner(culprit);
  return others
    .filter((other) => other.shape === loss.shape && isLostDelete(other) === isLostDelete(loss))
    .reduce((first, other) => (endOf(other) < endOf(first) ? other : first), loss);
}

/**
 * The stalest read during a fault, the stalest overall, and the stalest whose missed write was never observed, if they are
 * stale enough.
 */
function stalestReads<State>(
  history: History,
  model: Model<State>,
  operations: readonly Operation[],
): readonly StaleRead[] {
  const inFault = oldestRead(history, model, operations, { inFault: true });
  return [
    inFault,
    inFault?.faults === 0 ? undefined : oldestRead(history, model, operations),
    oldestRead(history, model, operations, { lost: true }),
  ].filter((read) => read !== undefined && read.age > STALENESS_THRESHOLD_NS) as StaleRead[];
}

function compareViolations(history: History, a: Counterexample, b: Counterexample): number {
  return (
    rank(a) - rank(b) ||
    Number(isLostDelete(a)) - Number(isLostDelete(b)) ||
    compareReads(stalenessOf(history, a), stalenessOf(history, b)) ||
    a.operations.length - b.operations.length
  );
}

type Staleness = Pick<StaleRead, 'age' | 'faults'>;

function compareReads(a: Staleness | undefined, b: Staleness | undefined): number {
  return (b?.faults ?? 0) - (a?.faults ?? 0) || (b?.age ?? 0) - (a?.age ?? 0);
}

/** Lost data ranks above wrong data, which ranks above stale data. Violations that may be recording artifacts come last. */
function rank({ shape, validIf }: Counterexample): number {
  if (validIf !== undefined) return 3;
  if (lostDataShapes.includes(shape)) return 0;
  return staleDataShapes.includes(shape) ? 2 : 1;
}

/** Undefined unless the violation is a read that missed one earlier operation. Short ages count as 0. */
function stalenessOf(history: History, { operations, culprit }: Counterexample): Staleness | undefined {
  const [newer, read, ...more] = operations;
  if (newer === undefined || read?.id !== culprit || more.length > 0) return undefined;
  const age = history.time(read.invokedAt) - history.time(Math.min(newer.completedAt, read.invokedAt));
  return { age: age > STALENESS_THRESHOLD_NS ? age : 0, faults: countSharedFaults(history, newer, read) };
}

/** `size`: the number of operations on the key. */
export function explain<State>(input: ExplanationInput<State> & { readonly size: number }): Counterexample {
  const { history, model, key, size, shrunk } = input;
  const { culprit, start, refusals } = shrunk;
  const operations = refusals === undefined ? shrunk.operations : [culprit];
  const orders =
    refusals === undefined
      ? longestOrders(model, operations, culprit, start, input.all)
      : reasonsOf(refusals).map((why) => ({
          order: [],
          remaining: [{ id: culprit.id, why }],
          remainingNotListed: 0,
        }));
  // Without a known reason, show only the culprit, since there may be a million operations.
  const plain = refusals?.length === 0 ? input : withoutRepeatedValues(input);
  const { type } = model;
  const explanation =
    (type?.explain === undefined ? explainMoves(plain) : type.explain(plain)) ?? explainNoOrder(plain);
  const { shape, title, happened, because, observed = [], context = [], failed, mayBeLost } = explanation;
  const keyClause = culprit.call.key === undefined ? '' : ` on key ${culprit.call.key}`;
  const shown = refusals === undefined ? plain.shrunk.operations : [plain.shrunk.culprit];
  return {
    ...(key === undefined ? {} : { key }),
    shape,
    sentence: `${title}${keyClause}: ${happened}`,
    title,
    happened,
    ...(mayBeLost === true && { mayBeLost }),
    observed: [...observed, ...shown.map((operation) => observation(history, operation))],
    because: [...forcedOrder(history, operations), ...because],
    operations,
    culprit: culprit.id,
    ...(explanation.lost && { lost: explanation.lost.id }),
    ...(failed && { failed: failed.id }),
    ...(refusals === undefined ? {} : { among: shrunk.operations.map(({ id }) => id) }),
    ...(context.length === 0 ? {} : { context: context.map(({ id }) => id) }),
    ...(start === 'any' ? {} : { initial: initialOf(model) }),
    longestOrder: orders[0]?.order ?? [],
    deadEnds: orders,
    operationsBefore: size,
    ...spanOf(history, failed === undefined ? operations : [failed, ...operations]),
  };
}

function withoutRepeatedValues<State>(input: ExplanationInput<State>): ExplanationInput<State> {
  if (input.model.mayRepeat !== undefined) return input;
  const { all, shrunk } = input;
  // Explanations compare operations by identity, so each has one copy.
  const plain = new Map(shrunk.operations.map((each) => [each.id, withoutEcho(input.model, each)]));
  const plainOf = (operation: Operation): Operation => plain.get(operation.id) ?? operation;
  const operations = shrunk.operations.map(plainOf);
  return {
    ...input,
    all: all.map(plainOf),
    shrunk: { ...shrunk, operations, culprit: plainOf(shrunk.culprit) },
  };
}

/** In registers the state is a value; other states are described as text. */
function initialOf<State>(model: Model<State>): { value?: Json } {
  const state = model.init();
  if (model.move === undefined || model.type?.explain !== undefined) return { value: model.describe(state) };
  return state === undefined ? {} : { value: state as Json };
}

const MAX_ORDER_CLAUSES = 12;

/** The general explanation, for violations without a known pattern. */
function explainNoOrder<State>(input: ExplanationInput<State>): Explanation {
  const { model, shrunk } = input;
  const { operations, culprit, refusals, start } = shrunk;
  if (refusals !== undefined) return explainRefusals(input, refusals);
  if (operations.length === 1) {
    const why =
      start === 'any' ? 'no state allows that' : `the initial state was ${model.describe(model.init())}`;
    return {
      shape: 'other',
      title: 'impossible result',
      happened: `${acted(culprit)}, but ${why}`,
      because: [`no other operation could have made the result of ${operationRef(culprit.id)} possible`],
    };
  }
  return {
    shape: 'other',
    title: 'no valid order',
    happened: `${acted(culprit)}, which fits no order of the other operations`,
    because: [
      'concurrent operations may take effect in any order, but no order explains all of their results',
    ],
  };
}

/** Shows only the wrong result, because the proof takes many operations. */
function explainRefusals<State>(
  { all, shrunk: { culprit } }: ExplanationInput<State>,
  refusals: readonly Refusal[],
): Explanation {
  const others = all.filter(({ invokedAt }) => invokedAt < culprit.completedAt).length - 1;
  // Time may have run out before the first wrong result was found.
  if (refusals.length === 0) {
    const known = plural(others + 1, 'operation');
    return {
      shape: 'other',
      title: 'no valid order',
      happened: `${acted(culprit)}, and no order explains the results of all ${known} up to that point`,
      because: [],
    };
  }
  return {
    shape: 'other',
    title: 'wrong in every order',
    happened: `${acted(culprit)}, but in each order of the other ${plural(others, 'operation')} ${reasonsOf(refusals).join(' or ')}`,
    because: refusals.map(
      ({ why, since }) =>
        `${refusals.length === 1 ? 'in each' : 'in some'} of these orders ${why}${since === undefined ? ', starting with the initial state' : `, for example after ${noun(since)}`}`,
    ),
  };
}

/** The reasons why the result is illegal in the orders of the other operations. */
function reasonsOf(refusals: readonly Refusal[]): readonly string[] {
  return refusals.length === 0
    ? ['the operations up to that point have no valid order']
    : refusals.map(({ why }) => why);
}

/**
 * One clause for each pair of operations of which one completed before the other began, without the pairs that follow
 * from others, up to a limit. `operations` are sorted by invocation.
 */
export function forcedOrder(history: History, operations: readonly Operation[]): string[] {
  const clauses: string[] = [];
  for (const a of operations) {
    const later = operations.filter((b) => a.completedAt < b.invokedAt);
    const firstEnd = later.reduce((end, b) => Math.min(end, b.completedAt), Infinity);
    for (const b of later) {
      if (b.invokedAt > firstEnd) break;
      if (clauses.length === MAX_ORDER_CLAUSES) return [...clauses, 'and so on'];
      clauses.push(
        `${noun(a)} comes before ${noun(b)}, because it had completed at ${seconds(history.time(a.completedAt))} ` +
          `and the other began at ${seconds(history.time(b.invokedAt))}`,
      );
    }
  }
  return clauses;
}
