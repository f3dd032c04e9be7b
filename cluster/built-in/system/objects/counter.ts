// A counter in one register; `add` answers the sum. Ids are the sums of one counter.

import type { ObjectCalls } from './transact.ts';

export const counterCalls: ObjectCalls = (register) => async (call, signal) => {
  const outcome = await register.invoke(call, signal);
  return outcome.type === 'ok' ? { type: 'ok', value: outcome.value ?? 0 } : outcome;
};

export const idCalls: ObjectCalls = (register) => (_, signal) =>
  register.invoke({ f: 'add', key: 'ids', value: 1 }, signal);
