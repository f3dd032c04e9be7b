// Violation patterns of registers, and of any object whose calls each need or leave one specific state.

import { maxOf } from '../../extremes.ts';
import type { Operation } from '../../history/operation.ts';
import type { Json } from '../../json.ts';
import { operationRef } from '../../operation-reference.ts';
import { isImpossible, sourcesOf, stateKeys } from '../shrink/direct-contradiction.ts';
import { cameBack, describeMissedDelete } from './deleted-key.ts';
import { did, noun, numbered, valueText } from './describe-operation.ts';
import {
  acted,
  actor,
  confirmed,
  type Explanation,
  type ExplanationInput,
  earlier,
  failedTookEffect,
  isBefore,
  isDone,
  neverPut,
  timeAt,
} from './explanation.ts';
import { fateOf, needsOf, possibleSources } from './write-fate.ts';

/** Undefined for a model without moves, and for violations that need more than two operations and match no pattern. */
export function explainMoves<State>(input: ExplanationInput<State>): Explanation | undefined {
  const { model, shrunk } = input;
  const { culprit, operations, shape } = shrunk;
  const other = operations.find(({ id }) => id !== culprit.id);
  if (model.move === undefined) return undefined;
  if (isImpossible(model, culprit)) return explainImpossible(culprit);
  if (shape === 'never-written') {
    const seen = needsOf(input, culprit);
    const isSource = (failed: Operation): boolean => stateKeys(model, failed).leaves === seen;
    return failedTookEffect(input, culprit, isSource) ?? explainNeverWritten(input);
  }
  if (other === undefined || shape === 'other')
    return explainFailedCas(input) ?? explainDisagreeingReads(input);
  return shape === 'double-cas' ? explainDoubleCas(input, other) : explainStaleValue(input, other);
}

/** The value that the culprit observed, as text. */
function seenText<State>(input: ExplanationInput<State>): string {
  return observedText(input, input.shrunk.culprit);
}

function observedText<State>({ model }: ExplanationInput<State>, { call, result }: Operation): string {
  const needs = model.move?.(call, result).needs;
  return needs === undefined ? 'it' : model.describe(needs.state);
}

function foundText(value: string): string {
  return value === 'absent' ? 'the key absent' : value;
}

function explainImpossible(culprit: Operation): Explanation {
  return {
    shape: 'other',
    title: 'impossible result',
    happened: `${acted(culprit)}, though that is the expected value`,
    because: [`a ${culprit.call.f} that finds the expected value must succeed (${operationRef(culprit.id)})`],
  };
}

function explainNeverWritten<State>(input: ExplanationInput<State>): Explanation {
  const { model, shrunk } = input;
  const { culprit } = shrunk;
  const value = model.move?.(culprit.call, culprit.result).needs?.state as Json | undefined;
  const start = model.describe(model.init());
  const initial =
    start === 'absent' ? 'the key was absent at the start' : `the value at the start was ${start}`;
  if (value !== undefined) {
    const explanation = neverPut(input, culprit, { value, verb: 'written', call: 'write' });
    return { ...explanation, because: [...explanation.because, initial] };
  }
  return {
    shape: 'never-written',
    title: 'value never written',
    happened: `${acted(culprit)}, but ${initial}`,
    because: ['no operation that could delete it had begun'],
  };
}

/** Explains a value that was observed although `newer` had replaced it, or had observed a newer one. */
function explainStaleValue<State>(input: ExplanationInput<State>, newer: Operation): Explanation {
  const { culprit, shape } = input.shrunk;
  const because = [whyOverwritten(input, newer)];
  const { isLost, foundBy, context = [], survivor } = fateOf(input, newer);
  const missedDelete = describeMissedDelete(input.history, newer, culprit);
  const change = missedDelete === undefined ? 'write' : 'delete';
  if (isLost === true) {
    return {
      shape: 'lost-write',
      title: `lost ${change}`,
      happened: missedDelete ?? `${acted(culprit)}, and ${confirmed(input, newer, culprit)} is gone`,
      because: [
        ...because,
        `${numbered(foundBy)} still found ${foundText(seenText(input))} after that ${change}`,
      ],
    };
  }
  const witness = findWitness(input, newer);
  if (witness !== undefined) {
    const saw = `${operationRef(witness.id)} found ${foundText(observedText(input, witness))}`;
    because.push(
      isBefore(culprit, witness)
        ? `the newer value was not lost: ${saw} later`
        : `the ${change} took effect: ${saw}`,
    );
  }
  if (survivor !== undefined)
    because.push(
      `the store had not gone back for good: a write to ${survivor.call.key} that followed the old value (${operationRef(survivor.id)}) was still there at the end`,
    );
  if (shape === 'reads-backwards') {
    const open = explainBothOrders(input, newer);
    if (open !== undefined) return open;
    const happened = `${acted(culprit)}, although${earlier(input.history, newer, culprit)} ${actor(newer)} had ${did(newer)}, which is newer`;
    const lead = observedText(input, newer) === 'absent' ? `${cameBack} when ` : '';
    return { shape, title: 'reads going backwards', happened: lead + happened, because };
  }
  const happened = `${acted(culprit)} and missed ${confirmed(input, newer, culprit)}`;
  const mayBeLost = isLost !== false;
  const isSeenMeanwhile = witness !== undefined && !isBefore(witness, culprit);
  const stored = stateKeys(input.model, newer).leaves;
  const isSeenLater = input.all.some((one) => isBefore(culprit, one) && needsOf(input, one) === stored);
  const caveat =
    mayBeLost && !isSeenMeanwhile && !isSeenLater ? ', which may be lost: no later read returned it' : '';
  return {
    shape,
    title: 'stale read',
    happened: missedDelete ?? `${happened}${caveat}`,
    because,
    context,
    mayBeLost,
  };
}

/** Explains two observations by both orders of the writes that they saw, if these overlapped; otherwise undefined. */
function explainBothOrders<State>(input: ExplanationInput<State>, first: Operation): Explanation | undefined {
  const { model, all, shrunk } = input;
  const { culprit } = shrunk;
  const seen = [first, culprit].map((reader) => {
    const needs = model.move?.(reader.call, reader.result).needs;
    const writers = sourcesOf(model, all, reader).filter(({ invokedAt }) => invokedAt < reader.completedAt);
    return { reader, value: needs === undefined ? 'it' : model.describe(needs.state), writers };
  });
  const [earlier, later] = seen as [(typeof seen)[number], (typeof seen)[number]];
  const isKnown = later.writers.every((old) => earlier.writers.every((one) => isBefore(old, one)));
  if (isKnown || stateKeys(model, first).leaves !== undefined) return undefined;
  const endOf = ({ writers }: (typeof seen)[number]): number =>
    maxOf(writers.map(({ completedAt }) => completedAt));
  // The write that ended first probably took effect first.
  const likely = endOf(earlier) <= endOf(later) ? [earlier, later] : [later, earlier];
  return {
    shape: 'reads-disagree',
    title: 'reads disagree',
    happened: `${acted(first)}, and then ${acted(culprit)}, but only one of the two values can have been written last`,
    because: likely.map(({ reader, value, writers }) => {
      const other = reader === first ? later : earlier;
      const shown = reader === first ? observedEarlierClause(input, first) : '';
      const change = value === 'absent' ? 'the key was deleted' : `${value} was written`;
      const next =
        other.value === 'absent'
          ? 'it had been deleted'
          : `${other.value} had ${value === 'absent' ? 'been written' : 'replaced it'}`;
      return `if ${change} first (by ${numbered(writers)}), ${next} before ${noun(reader)} began${shown}`;
    }),
  };
}

/** An operation that observed the value of the write `newer`: the first one after the culprit, or else the last one. */
function findWitness<State>(input: ExplanationInput<State>, newer: Operation): Operation | undefined {
  const { model, all, shrunk } = input;
  const { leaves } = stateKeys(model, newer);
  if (leaves === undefined) return undefined;
  const observers = all.filter((one) => needsOf(input, one) === leaves && !isBefore(one, newer));
  const witness = observers.find((one) => isBefore(shrunk.culprit, one)) ?? observers.at(-1);
  if (witness === undefined || model.key(model.init()) === leaves) return undefined;
  // If the value was written more than once, the witness may have seen another write.
  const isAmbiguous = sourcesOf(model, all, witness).some(
    ({ id, invokedAt }) => id !== newer.id && invokedAt < witness.completedAt,
  );
  return isAmbiguous ? undefined : witness;
}

/** Why the culprit's value could no longer be current once `newer` had taken effect. */
function whyOverwritten<State>(input: ExplanationInput<State>, newer: Operation): string {
  const sources = possibleSources(input);
  if (sources.length === 0) return describeInitialValue(seenText(input));
  if (sources.length === 1 && needsOf(input, newer) === needsOf(input, input.shrunk.culprit))
    return `${describeSources(input)}, and ${noun(newer)} replaced it`;
  return (
    `${describeSources(input)}, and ${sources.length === 1 ? 'it' : 'they'} took effect ` +
    `before ${noun(newer)} began at ${timeAt(input, newer.invokedAt)}${observedEarlierClause(input, newer)}`
  );
}

/** `only operation 7 wrote 3`, qualified if an outcome is unknown or the value is written again later. */
function describeSources<State>(input: ExplanationInput<State>): string {
  const { model, all, shrunk } = input;
  const sources = possibleSources(input);
  const value = seenText(input);
  const isCertain = sources.length === sourcesOf(model, all, shrunk.culprit).length && sources.every(isDone);
  const [past, participle] =
    value === 'absent' ? ['deleted the key', 'deleted the key'] : [`wrote ${value}`, `written ${value}`];
  return isCertain
    ? `only ${numbered(sources)} ${past}`
    : `only ${numbered(sources)} could have ${participle} by ${timeAt(input, shrunk.culprit.completedAt)}`;
}

/** Names the operation that had seen the culprit's value before `newer` began, if its write had not completed by then. */
function observedEarlierClause<State>(input: ExplanationInput<State>, newer: Operation): string {
  if (possibleSources(input).every((source) => isBefore(source, newer))) return '';
  const seen = needsOf(input, input.shrunk.culprit);
  const witness = input.all.find((one) => isBefore(one, newer) && needsOf(input, one) === seen);
  return witness === undefined ? '' : `, because ${noun(witness)} had seen it`;
}

function describeInitialValue(value: string): string {
  return value === 'absent'
    ? 'nothing had deleted the key'
    : `${value} was the initial value, and nothing had written it again`;
}

function explainDoubleCas<State>(input: ExplanationInput<State>, rival: Operation): Explanation {
  const value = seenText(input);
  const [source] = possibleSources(input);
  return {
    shape: 'double-cas',
    title: 'two successful cas from one value',
    happened: `${acted(rival)} and ${acted(input.shrunk.culprit)}, though the value became ${value} only once`,
    because: [
      source === undefined ? describeInitialValue(value) : describeSources(input),
      `the first of the two replaced ${value}, so the other cannot have found it`,
    ],
  };
}

/**
 * A cas that failed although the value was the expected one. The history only records that it failed, not the value
 * found.
 */
function explainFailedCas<State>({ shrunk }: ExplanationInput<State>): Explanation | undefined {
  const failed = shrunk.operations.filter(({ result }) => result?.untold === true);
  if (failed.length === 0) return undefined;
  const expected = [...new Set(failed.map(({ call }) => valueText((call.value as readonly Json[])[0])))];
  const expectedText = expected.join(' or ');
  return {
    shape: 'failed-cas',
    title: 'spurious cas failure',
    happened: `${failed.slice(0, 3).map(acted).join(' and ')}, though the value was ${expectedText}${failed.length === 1 ? ' throughout' : ' in every order'}`,
    because: [
      `a cas fails only if the value differs from the expected one (${expectedText}), and none of these operations could have changed it in time`,
    ],
  };
}

function explainDisagreeingReads<State>(input: ExplanationInput<State>): Explanation | undefined {
  const { operations } = input.shrunk;
  const [first, second, ...more] = operations;
  if (first === undefined || second === undefined || more.length > 0) return undefined;
  if (
    operations.some(
      (one) => needsOf(input, one) === undefined || stateKeys(input.model, one).leaves !== undefined,
    )
  )
    return undefined;
  return {
    shape: 'reads-disagree',
    title: 'reads disagree',
    happened: `${acted(first)} while ${acted(second)}, though no write was changing the value`,
    because: [
      'both values had been written before, so one of them had replaced the other, and the read of the older one is stale',
    ],
  };
}
