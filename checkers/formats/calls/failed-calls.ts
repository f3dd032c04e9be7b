import type { History } from '../../history/history.ts';

/** A copy of the history in which these completions are definite failures. */
export function withFailedCalls(history: History, completions: readonly number[]): History {
  const failed = new Set(completions);
  return history.changed((op) => {
    if (!failed.has(op.index)) return op;
    const { value: _, ...rest } = op;
    const value = history.value(history.partner(op.index));
    const error = { code: ['cas', 'create', 'update'].includes(op.f) ? 'cas-mismatch' : 'refused' };
    return { ...rest, type: 'fail', error, ...(value !== undefined && { value }) };
  });
}
