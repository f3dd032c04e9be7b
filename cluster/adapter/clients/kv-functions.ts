// Turns what the `kv` functions of an adapter return into the results that the kv checker reads.

import type { Call, Outcome } from '../../../checkers/history/operation.ts';
import type { Json } from '../../../checkers/json.ts';
import { conditionFailed } from '../../../checkers/objects/kv/kv-calls.ts';
import { refusesKvCall } from '../../../checkers/objects/kv/reading/read-reply.ts';
import { failedOutcome } from '../../built-in/client/exchange.ts';
import { ResultError, valueOf, valueOfReply } from './call-results.ts';

/** These calls change nothing. */
export const kvReads: readonly string[] = ['get', 'list', 'watch', 'poll'];

/** Members that are integers, which many clients return as strings. A `version` is left as it is: a string is opaque. */
const integers = new Set(['value', 'revision', 'started', 'progress', 'compacted']);

/** Throws ResultError for a result in an unknown form, and RefusedError for a write that was not acknowledged. */
export async function kvOutcome(call: Call, answer: unknown): Promise<Outcome> {
  const { f } = call;
  const { succeeded } = Object(answer) as { readonly succeeded?: unknown };
  if ((answer === false || succeeded === false) && (f === 'create' || f === 'update'))
    return failedOutcome(
      call,
      conditionFailed,
      f === 'create' ? 'the key exists' : 'the key is absent or has another version',
      true,
    );
  const value = kvReads.includes(f) ? readResult(f, answer) : await writeResult(f, answer);
  const why = refusesKvCall(call, value);
  if (why !== undefined) throw new ResultError(why);
  return { type: 'ok', ...(value !== undefined && { value }) };
}

function readResult(f: string, answer: unknown): Json | undefined {
  const isPlain = Array.isArray(answer) || Object.prototype.toString.call(answer) === '[object Object]';
  return isPlain ? normalized(answer) : valueOf(answer, f).value;
}

/** Client libraries return all kinds of things from a write. Only the members that the checker reads are kept. */
async function writeResult(f: string, answer: unknown): Promise<Json | undefined> {
  if (f === 'delete' && typeof answer === 'boolean') return { deleted: answer };
  await valueOfReply(answer, f);
  const reply = Object(answer) as Record<string, unknown>;
  const { deleted } = reply;
  const revision = reply['revision'] ?? reply['mod_revision'] ?? reply['modRevision'];
  // A revision is the better version, and the version of a delete would belong to a key that is gone.
  const etag = revision === undefined ? (reply['etag'] ?? reply['ETag']) : undefined;
  const version = f === 'delete' ? undefined : (reply['version'] ?? etag);
  const isEmpty = version === undefined && revision === undefined && deleted === undefined;
  if (isEmpty || f === 'compact') return undefined;
  // Some stores return the number of deleted keys.
  return normalized({ version, revision, deleted: deleted === undefined ? undefined : Number(deleted) > 0 });
}

function normalized(result: unknown): Json {
  const text = JSON.stringify(result, function (this: Record<string, unknown>, name, member: unknown) {
    const raw = this[name];
    if (raw === undefined || raw === null) return undefined;
    return typeof raw === 'bigint' || integers.has(name) ? valueOf(raw, name).value : member;
  });
  return JSON.parse(text) as Json;
}
