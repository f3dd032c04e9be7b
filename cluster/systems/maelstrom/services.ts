// The Maelstrom services that nodes can call. Each exhibits every anomaly that its consistency model allows, so that a node
// that relies on more fails.

import { canonicalJson, type Json, sameValue } from '../../../checkers/json.ts';
import type { Random, Stream } from '../../../harness/core/random.ts';
import type { MessageBody } from '../../../harness/environments/messages/message-network.ts';
import { keyDoesNotExist, preconditionFailed } from './maelstrom-errors.ts';

/** Answers the request of a client with this name. */
export type Service = (client: string, request: MessageBody) => MessageBody;

export function services(stream: Stream): Readonly<Record<string, Service>> {
  return {
    'lin-kv': linearizableStore(),
    'seq-kv': sequentialStore(stream.fork('seq-kv').source()),
    'lww-kv': lastWriteWinsStore(stream.fork('lww-kv').source()),
    'lin-tso': timestamps(),
  };
}

type Found = { readonly value: Json } | undefined;

/** What a request does to a key with this value. `write` is absent if it changes nothing. */
interface Effect {
  readonly reply: MessageBody;
  readonly write?: Json;
}

function effectOf(request: MessageBody, found: Found): Effect {
  const { type, value = null, from = null, to = null } = request;
  if (type === 'write') return { reply: { type: 'write_ok' }, write: value };
  if (type !== 'read' && type !== 'cas')
    return refusal(10, `unsupported request type ${canonicalJson(type ?? null)}`);
  const isCreated = type === 'cas' && request['create_if_not_exists'] === true;
  if (found === undefined && !isCreated) return refusal(keyDoesNotExist, 'the key does not exist');
  if (type === 'read') return { reply: { type: 'read_ok', value: found?.value ?? null } };
  if (found !== undefined && !sameValue(found.value, from))
    return refusal(
      preconditionFailed,
      `the value is ${canonicalJson(found.value)}, not ${canonicalJson(from)}`,
    );
  return { reply: { type: 'cas_ok' }, write: to };
}

function refusal(code: number, text: string): Effect {
  return { reply: { type: 'error', code, text } };
}

const keyOf = ({ key = null }: MessageBody): string => canonicalJson(key);

function linearizableStore(): Service {
  const values = new Map<string, Json>();
  return (_client, request) => {
    const key = keyOf(request);
    const { reply, write } = effectOf(request, values.has(key) ? { value: values.get(key)! } : undefined);
    if (write !== undefined) values.set(key, write);
    return reply;
  };
}

/** How many earlier states a client can still meet. */
const keptStates = 32;

/**
 * All operations have one order, which respects each client's order. A client may see a past state, and never goes back. What
 * would change a past state happens to the latest one.
 */
function sequentialStore(random: Random): Service {
  interface Version {
    readonly state: number;
    readonly value: Json;
  }
  const versions = new Map<string, readonly Version[]>();
  const seen = new Map<string, number>();
  let latest = 0;
  return (client, request) => {
    const key = keyOf(request);
    const all = versions.get(key) ?? [];
    const oldest = Math.max(seen.get(client) ?? 0, latest - keptStates);
    const state = oldest + random.integer(latest - oldest + 1);
    const past = all.findLast((version) => version.state <= state);
    const stale = effectOf(request, past);
    if (stale.write === undefined || (past !== undefined && sameValue(past.value, stale.write))) {
      seen.set(client, state);
      return stale.reply;
    }
    const { reply, write } = effectOf(request, all.at(-1));
    if (write !== undefined) {
      latest++;
      const reachable = all.findLastIndex((version) => version.state <= latest - keptStates);
      versions.set(key, [...all.slice(Math.max(0, reachable)), { state: latest, value: write }]);
    }
    seen.set(client, latest);
    return reply;
  };
}

/** Each request meets one of these at random. */
const replicas = 2;

/** Replicas that answer on their own and exchange their values now and then; of two values, the one with the later time stays. */
function lastWriteWinsStore(random: Random): Service {
  interface Written {
    readonly time: number;
    readonly value: Json;
  }
  const all = Array.from({ length: replicas }, () => ({ clock: 0, values: new Map<string, Written>() }));
  return (_client, request) => {
    const [from, to] = [random.pick(all), random.pick(all)];
    for (const [key, written] of from.values) {
      if (written.time > (to.values.get(key)?.time ?? -1)) to.values.set(key, written);
    }
    to.clock = Math.max(to.clock, from.clock);
    const replica = random.pick(all);
    const key = keyOf(request);
    const { reply, write } = effectOf(request, replica.values.get(key));
    if (write !== undefined) replica.values.set(key, { time: replica.clock++, value: write });
    return reply;
  };
}

function timestamps(): Service {
  let next = 0;
  return (_client, { type }) =>
    type === 'ts'
      ? { type: 'ts_ok', ts: next++ }
      : refusal(10, `unsupported request type ${canonicalJson(type ?? null)}`).reply;
}
