import type { Operation } from '../../history/operation.ts';
import { valueText } from '../../linearizability/explain/describe-operation.ts';
import {
  acted,
  type Explanation,
  type ExplanationInput,
  isBefore,
  isDone,
} from '../../linearizability/explain/explanation.ts';
import { operationRef } from '../../operation-reference.ts';
import { amountOf } from './amount.ts';

/** Explains a count that is impossible for any subset of the additions that were open at the time. */
export function explainCounter<State>(input: ExplanationInput<State>): Explanation | undefined {
  const { model, all, shrunk } = input;
  const { culprit } = shrunk;
  const answer = culprit.result?.value;
  const start: unknown = model.init();
  if (!isDone(culprit) || typeof answer !== 'number' || typeof start !== 'number') return undefined;
  const amount = ({ call }: Operation): number => amountOf(call) ?? 0;
  // The count before the culprit's own amount was added.
  const seen = answer - amount(culprit);
  const adds = all.filter(
    (one) => one.id !== culprit.id && one.result?.mismatch !== true && one.invokedAt < culprit.completedAt,
  );
  const sum = (some: readonly Operation[]): number => some.reduce((total, one) => total + amount(one), 0);
  const sure = start + sum(adds.filter((one) => isBefore(one, culprit)));
  const open = adds.filter((one) => !isBefore(one, culprit));
  const min = sure + sum(open.filter((one) => amount(one) < 0));
  const max = sure + sum(open.filter((one) => amount(one) > 0));
  if (seen >= min && seen <= max) return undefined;
  const possible = min === max ? valueText(min) : `between ${min} and ${max}`;
  const concurrent =
    min === max ? 'no other change was in progress' : `those in progress allow ${min} to ${max}`;
  return {
    shape: 'impossible-count',
    title: 'impossible count',
    happened: `${acted(culprit)}, though the count before was ${possible}`,
    because: [
      `the changes that completed before ${operationRef(culprit.id)} began give a count of ${sure}, and ${concurrent}`,
    ],
  };
}
