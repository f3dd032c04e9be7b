// A queue in one register, which holds it as a list. A dequeue reads the list, and writes it back without the first element if it
// has not changed in between.

import type { Json } from '../../../../checkers/json.ts';
import { type ObjectCalls, refused, transact } from './transact.ts';

export const queueCalls: ObjectCalls = (register) => async (call, signal) => {
  const { f, key = '' } = call;
  if (f === 'enqueue') return register.invoke({ ...call, f: 'append' }, signal);
  const found = await transact(register, { then: [{ op: 'read', key }] }, signal);
  if ('outcome' in found) return { type: 'fail', error: found.outcome.error ?? { code: 'not-read' } };
  const [{ value, version = 0 } = {}] = found.results;
  const [first, ...others] = Array.isArray(value) ? (value as readonly Json[]) : [];
  if (first === undefined) return { type: 'ok' };
  const taken = await transact(
    register,
    { if: [{ key, version }], then: [{ op: 'write', key, value: others }] },
    signal,
  );
  if ('outcome' in taken) return taken.outcome;
  return taken.held ? { type: 'ok', value: first } : refused('conflict', 'another client changed the queue');
};
