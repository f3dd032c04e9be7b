// An append-only log in one register, which holds it as a list. Offsets are places in the list.

import type { Json } from '../../../../checkers/json.ts';
import { type ObjectCalls, transact } from './transact.ts';

/** The number of records that a poll returns. */
const pollSize = 100;

export const logCalls: ObjectCalls =
  (register) =>
  async ({ f, key = '', value }, signal) => {
    if (f === 'send') {
      const sent = await transact(register, { then: [{ op: 'append', key, value }] }, signal);
      if ('outcome' in sent) return sent.outcome;
      return { type: 'ok', value: Number(sent.results[0]?.['length']) - 1 };
    }
    const found = await register.invoke({ f: 'read', key }, signal);
    if (found.type !== 'ok') return found;
    const start = Number(value ?? 0);
    const records = ((found.value ?? []) as readonly Json[]).slice(start, start + pollSize);
    return { type: 'ok', value: records.map((record, i) => [start + i, record]) };
  };
