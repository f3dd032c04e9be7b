// A set in one register, which holds it as a list: `add` appends.

import type { ObjectCalls } from './transact.ts';

export const setCalls: ObjectCalls = (register) => (call, signal) =>
  register.invoke(call.f === 'add' ? { ...call, f: 'append' } : call, signal);
