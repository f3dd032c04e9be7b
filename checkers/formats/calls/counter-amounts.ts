import { invocationsWhere } from '../../history/operation-kinds.ts';
import { isInteger } from '../../objects/counter/amount.ts';
import type { CallReader } from './known-calls.ts';

const signs: Readonly<Record<string, number>> = { increment: 1, decrement: -1 };

/**
 * Converts an increment by 5 to an add of 5. Tables are left alone: the value in a row may also be the count
 * that the call returned, which the checkers reject.
 */
export const counterAmounts: CallReader = (loaded) => {
  const { history, format } = loaded;
  const amountAt = (index: number): number | undefined => {
    const value = history.value(index);
    const sign = signs[history.f(index)];
    return sign === undefined || !isInteger(value) ? undefined : sign * value;
  };
  const steps = invocationsWhere(
    history,
    ({ f, argument }) => Object.hasOwn(signs, f) && argument !== 'absent',
  );
  if (format === 'csv' || steps.every((index) => amountAt(index) === undefined)) return loaded;
  const changed = history.changed((op) => {
    const invocation = op.type === 'invoke' ? op.index : history.partner(op.index);
    const amount = amountAt(invocation);
    if (amount === undefined) return op;
    const repeats = op.value === history.value(invocation);
    return { ...op, f: 'add', ...(repeats ? { value: amount } : {}) };
  });
  return { ...loaded, history: changed };
};
