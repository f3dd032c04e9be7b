// Keys with versions. The register has no order over all keys that clients can see, so it supports neither lists nor watches.

import type { Call } from '../../../../checkers/history/operation.ts';
import { conditionFailed } from '../../../../checkers/objects/kv/kv-calls.ts';
import { expectedVersion, writtenValue } from '../../../../checkers/objects/kv/reading/read-request.ts';
import type { JsonObject } from '../../client/json-object.ts';
import { type ObjectCalls, refused, transact } from './transact.ts';

export const kvCalls: ObjectCalls = (register) => async (call, signal) => {
  const { f, key = '' } = call;
  const read = { op: 'read', key };
  const write = { op: 'write', key, value: writtenValue(call) ?? null };
  const then = f === 'get' ? [read] : f === 'delete' ? [read, { op: 'delete', key }] : [write, read];
  const done = await transact(register, { if: conditionsOf(call), then }, signal);
  if ('outcome' in done) return done.outcome;
  if (!done.held) return refused(conditionFailed, `the condition of the ${f} did not hold`);
  const { value, version = 0 } = done.results[then.indexOf(read)] ?? {};
  if (f === 'delete') return { type: 'ok', value: { deleted: value !== undefined } };
  if (f !== 'get') return { type: 'ok', value: { version } };
  return value === undefined ? { type: 'ok' } : { type: 'ok', value: { value, version } };
};

function conditionsOf(call: Call): readonly JsonObject[] {
  const { f, key = '' } = call;
  if (f === 'create') return [{ key, absent: true }];
  return f === 'update' ? [{ key, version: expectedVersion(call) }] : [];
}
