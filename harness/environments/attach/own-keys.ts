// A client whose keys no other run has used, for a store that keeps the data of earlier runs.

import { randomInt } from 'node:crypto';
import type { Call, Outcome } from '../../../checkers/history/operation.ts';
import type { Json } from '../../../checkers/json.ts';
import type { Client } from '../../core/system.ts';

export interface OwnKeys {
  readonly prefix: string;
  /** For keys that are numbers. */
  readonly offset: number;
}

/** More than the keys of a run. */
const keysOfARun = 10_000;

export const ownKeysInWords = `fresh keys for each run, prefixed with faultline-; numeric keys in transactions are above ${keysOfARun}`;

export function ownKeys(): OwnKeys {
  const run = randomInt(1, 200_000);
  return { prefix: `faultline-${run.toString(36)}-`, offset: run * keysOfARun };
}

export function withOwnKeys(client: Client, keys: OwnKeys): Client {
  const { invokeDirectly } = client;
  return {
    invoke: renamingKeys((call, signal) => client.invoke(call, signal), keys),
    invokeDirectly: invokeDirectly && renamingKeys(invokeDirectly, keys),
    get isSpent() {
      return client.isSpent ?? false;
    },
    startupMs: client.startupMs,
    triedNodes: client.triedNodes,
    avoid: client.avoid,
    close: () => client.close(),
  };
}

function renamingKeys(invoke: Client['invoke'], keys: OwnKeys): Client['invoke'] {
  return async (call, signal) => {
    const operations = call.f === 'txn' && Array.isArray(call.value) ? (call.value as Operations) : undefined;
    if (operations === undefined) {
      const outcome = await invoke(withPrefix(call, keys), signal);
      const hasKeys = outcome.type === 'ok' && ['list', 'watch', 'poll'].includes(call.f);
      return hasKeys && outcome.value ? { ...outcome, value: withoutPrefix(outcome.value, keys) } : outcome;
    }
    const renamed = operations.map(([f, key, ...others]) => [f, keyOf(key, keys), ...others]);
    return withOldKeys(await invoke({ ...call, value: renamed }, signal), operations);
  };
}

/** The micro-operations of a transaction: function, key and value. */
type Operations = readonly (readonly [Json, Json, ...Json[]])[];

function withPrefix(call: Call, { prefix }: OwnKeys): Call {
  return call.key === undefined ? call : { ...call, key: prefix + call.key };
}

/** Restores the keys in the entries of a list and in the events of a watch. */
function withoutPrefix(result: Json, { prefix }: OwnKeys): Json {
  return JSON.parse(JSON.stringify(result), (name, member: unknown) =>
    name === 'key' && typeof member === 'string' && member.startsWith(prefix)
      ? member.slice(prefix.length)
      : member,
  ) as Json;
}

function keyOf(key: Json, { prefix, offset }: OwnKeys): Json {
  if (typeof key === 'number') return key + offset;
  return typeof key === 'string' ? prefix + key : key;
}

function withOldKeys(outcome: Outcome, asked: Operations): Outcome {
  if (outcome.type === 'fail' || !Array.isArray(outcome.value)) return outcome;
  const value = (outcome.value as Operations).map(([f, key, ...others], i) => [
    f,
    asked[i]?.[1] ?? key,
    ...others,
  ]);
  return { ...outcome, value };
}
