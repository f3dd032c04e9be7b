// Looks for a call with whose second execution an invalid key is linearizable.

import type { Budget, Validity } from '../../checker.ts';
import type { Counterexample } from '../../counterexample.ts';
import { ModelError } from '../../custom-model/model-error.ts';
import { modelGuard } from '../../custom-model/model-guard.ts';
import { maxOf, minOf } from '../../extremes.ts';
import type { Operation } from '../../history/operation.ts';
import type { Model } from '../../model.ts';
import { fromAnyState } from '../any-state.ts';
import { checkSubhistory } from '../check-subhistory.ts';
import { stateKeys } from '../shrink/direct-contradiction.ts';
import { between } from '../shrink/subhistories.ts';
import { type Subhistory, subhistoryOf } from '../subhistory.ts';
import { withRepeat } from './with-repeat.ts';

/** The limits count steps instead of time, so that a violation has the same signature on every machine. */
const maxCandidates = 64;
/** For all candidates together. Each one costs a pass over the key. */
const maxVisitedOperations = 100_000;
const maxConfigurations = 300_000;
const maxConfigurationsPerCandidate = 50_000;

type Violation = Pick<Counterexample, 'culprit' | 'operations' | 'initial'>;

/** `parts` are all subhistories of the violation's key. Undefined if there is no such call, or if a limit is reached first. */
export function findRepeat<State>(
  parts: readonly Subhistory<State>[],
  violation: Violation,
  budget: Budget,
): Operation | undefined {
  if (parts.reduce((sum, { size }) => sum + size, 0) > maxVisitedOperations) return undefined;
  const invalid = parts.find((part) => part.operations().some(({ id }) => id === violation.culprit));
  if (invalid === undefined) return undefined;
  let configurationsLeft = maxConfigurations;
  const validityOf = (subhistory: Subhistory<unknown>): Validity => {
    const configurations = Math.min(configurationsLeft, maxConfigurationsPerCandidate);
    if (configurations <= 0) return 'unknown';
    const checked = checkSubhistory(subhistory, { budget, configurations });
    configurationsLeft -= checked.configurations;
    return checked.decision.validity;
  };
  const projection = invalid.model.type
    ?.projections?.(invalid.operations())
    .find((each) => validityOf(each) === 'invalid');
  const explains = (candidate: Operation): boolean => {
    // The repeat of a call that failed may change a projection that the call is not in.
    if (projection !== undefined && candidate.result?.mismatch !== true) {
      const rest = withoutValueOf(projection, candidate);
      if (rest === projection || (rest !== undefined && validityOf(rest) === 'invalid')) return false;
    }
    const excerpt = (invalid.model.move === undefined ? proofWithRepeat : excerptAround)(
      invalid,
      violation,
      candidate,
    );
    if (excerpt !== undefined && validityOf(excerpt) === 'invalid') return false;
    return validityOf(withRepeat(invalid, candidate)) === 'valid';
  };
  const search = (): Operation | undefined => {
    const repeated = candidatesOf(invalid, violation).find(explains);
    return repeated && parts.every((part) => part === invalid || validityOf(part) === 'valid')
      ? repeated
      : undefined;
  };
  try {
    return modelGuard(invalid.model, budget)(search);
  } catch (error) {
    // A custom model may not expect an unknown outcome, and the violation stands without one.
    if (error instanceof ModelError) return undefined;
    throw error;
  }
}

/**
 * A register without the call and the reads of its value. It is linearizable if any repeat of the call makes the register so, and needs
 * no search if the values are unique. Undefined if another write depends on the call.
 */
function withoutValueOf(register: Subhistory<unknown>, { id }: Operation): Subhistory<unknown> | undefined {
  const { model } = register;
  const operations = register.operations();
  const own = operations.find((each) => each.id === id);
  if (own === undefined) return register;
  const value = stateKeys(model, own).leaves;
  if (value === undefined) return undefined;
  const readers = new Set(operations.filter((each) => stateKeys(model, each).needs === value));
  if (readers.values().some(({ call }) => !model.isObserver(call, undefined))) return undefined;
  return subhistoryOf(
    model,
    operations.filter((each) => each !== own && !readers.has(each)),
  );
}

/** A repeat that leaves the proof standing cannot help, and the proof has only a few operations. */
function proofWithRepeat<State>(
  { model }: Subhistory<State>,
  { operations }: Violation,
  candidate: Operation,
): Subhistory<unknown> | undefined {
  const anyState = fromAnyState(model);
  if (anyState === undefined) return undefined;
  const { result: _, ...open } = candidate;
  const inProof = operations.find(({ id }) => id === candidate.id);
  const added = inProof ?? { ...open, completedAt: Infinity };
  const all = [...new Set([...operations, added])].toSorted((a, b) => a.invokedAt - b.invokedAt);
  return withRepeat(subhistoryOf(anyState, all), added);
}

/** The part of a register's history from the repeat to the violation, from any state. It refutes most candidates cheaply. */
function excerptAround<State>(
  subhistory: Subhistory<State>,
  violation: Violation,
  candidate: Operation,
): Subhistory<unknown> | undefined {
  const { model } = subhistory;
  const start = minOf([candidate, ...violation.operations].map(({ invokedAt }) => invokedAt));
  const end = maxOf([candidate, ...violation.operations].map(({ completedAt }) => completedAt));
  // The repeat of a cas may have had no effect, so it says nothing about the unknown state.
  if (end === Infinity || model.move?.(candidate.call, undefined).needs !== undefined) return undefined;
  const operations = between(model, subhistory.operations(), start, end);
  const excerpt = withRepeat(subhistoryOf(model, operations), candidate);
  const anyState = fromAnyState(excerpt.model);
  return anyState && subhistoryOf(anyState, excerpt.operations());
}

/** The calls in the proof and those nearest to its end. The slowest come first, because a retry takes time. */
function candidatesOf<State>(subhistory: Subhistory<State>, violation: Violation): readonly Operation[] {
  const { model, size } = subhistory;
  const proof = new Set(violation.operations.map(({ id }) => id));
  const end = violation.operations.find(({ id }) => id === violation.culprit)?.completedAt ?? Infinity;
  const mayHelp = helpTest(model, violation);
  const lengthOf = ({ invokedAt, completedAt }: Operation): number => Math.min(completedAt, end) - invokedAt;
  const isOpen = ({ result }: Operation): number => Number(result === undefined);
  return subhistory
    .operations()
    .filter((each) => each.invokedAt < end && !model.isObserver(each.call, undefined) && mayHelp(each))
    .sort((a, b) => Number(proof.has(b.id)) - Number(proof.has(a.id)) || b.invokedAt - a.invokedAt)
    .slice(0, Math.min(maxCandidates, Math.floor(maxVisitedOperations / size)))
    .sort((a, b) => isOpen(b) - isOpen(a) || lengthOf(b) - lengthOf(a));
}

/** In a register, a repeat helps only if an operation of the proof needs its value. A failed `cas` accepts any other value. */
function helpTest<State>(
  model: Model<State>,
  { operations: proof, initial }: Violation,
): (call: Operation) => boolean {
  const moves = proof.map(({ call, result }) => model.move?.(call, result));
  if (moves.some((move) => move === undefined || move.forbids !== undefined)) return () => true;
  const needed = new Set(moves.flatMap((move) => (move?.needs ? model.key(move.needs.state) : [])));
  // A proof that holds from any state is beyond the help of an earlier call.
  const start = initial === undefined ? minOf(proof.map(({ invokedAt }) => invokedAt)) : 0;
  return ({ call, completedAt }) => {
    if (completedAt < start) return false;
    const leaves = model.move?.(call, undefined).leaves;
    return leaves !== undefined && needed.has(model.key(leaves.state));
  };
}
