// Short labels for the operations of the kv workload, whose arguments and results are objects: `put 49 → rev 21`.

import type { Call } from '../../checkers/history/operation.ts';
import type { Json } from '../../checkers/json.ts';
import type { Reply, WatchResponse } from '../../checkers/objects/kv/kv-calls.ts';
import { readableJson } from '../../checkers/readable-json.ts';

const functions = new Set(['get', 'put', 'create', 'update', 'delete', 'batch', 'list', 'watch', 'poll']);
const replyMembers = ['value', 'version', 'revision', 'deleted', 'entries', 'atomic', 'responses'];

/** Undefined unless the argument has a form that only kv operations have. */
export function kvArgumentText({ f, value }: Call): string | undefined {
  if (f === 'watch' && hasOnly(value, ['from', 'id', 'progress']))
    return value['from'] === undefined ? 'from now' : `from rev ${readableJson(value['from'])}`;
  if (f === 'update' && hasOnly(value, ['ifVersion', 'value']) && value['ifVersion'] !== undefined)
    return `${readableJson(value['value'] ?? null)} if version ${readableJson(value['ifVersion'])}`;
  return undefined;
}

/** Undefined unless the result has the form of a kv reply. */
export function kvReplyText(f: string, result: Json | undefined): string | undefined {
  if (!functions.has(f) || !hasOnly(result, replyMembers)) return undefined;
  const { value, version, revision, deleted, entries, responses } = result as Reply;
  if (Array.isArray(responses)) return responses.map(responseText).join(', ') || 'no events';
  if (version === undefined && revision === undefined) return undefined;
  return [
    f === 'get' && (value === undefined || value === null ? 'absent' : readableJson(value)),
    deleted === false && 'not found',
    Array.isArray(entries) && `${entries.length} ${entries.length === 1 ? 'key' : 'keys'}`,
    version !== undefined && `version ${readableJson(version)}`,
    revision !== undefined && `rev ${readableJson(revision)}`,
  ]
    .filter(Boolean)
    .join(', ');
}

function responseText(response: WatchResponse | null): string {
  const { events, ...others } = response ?? {};
  if (Array.isArray(events)) return `rev ${events.map((event) => event?.revision).join(' ')}`;
  return Object.entries(others)
    .map(([name, revision]) => `${name} ${readableJson(revision ?? null)}`)
    .join(' ');
}

function hasOnly(
  value: Json | undefined,
  names: readonly string[],
): value is { readonly [name: string]: Json } {
  if (typeof value !== 'object' || value === null || Array.isArray(value)) return false;
  return Object.keys(value).every((name) => names.includes(name));
}
