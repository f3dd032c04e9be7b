// A key-value store: conditional writes and deletes on a few keys at a time, with lists, watches and compactions where the store has them.

import type { WorkloadParts, WorkloadSize } from '../registry.ts';
import { finalKvCalls } from './final-calls.ts';
import { kvTraffic } from './traffic.ts';

/** Few, so that writes with an unknown outcome, which can explain many wrong results, do not pile up on a key. */
export const defaultKvOpsPerKey = 50;

const allCalls = ['get', 'put', 'create', 'update', 'delete', 'batch', 'list', 'watch', 'poll', 'compact'];

export function kvWorkload({ calls: served = allCalls, ...size }: WorkloadSize): WorkloadParts {
  // Nothing can be checked without a call that stores a value and one that reads it.
  const write = ['put', 'create'].find((f) => served.includes(f)) ?? 'put';
  const read = ['get', 'list', 'watch'].find((f) => served.includes(f)) ?? 'get';
  const calls = allCalls.filter((f) => served.includes(f) || f === write || f === read);
  const plan = { ...size, calls, write };
  return {
    calls,
    answers: calls,
    generator: kvTraffic(plan),
    finalGenerator: finalKvCalls(plan),
    finalSeesAll: true,
    checker: { checker: 'kv' },
    required: [write, read === 'watch' ? 'poll' : read],
    progressCalls: ['put', 'create', 'update', 'batch'],
  };
}
