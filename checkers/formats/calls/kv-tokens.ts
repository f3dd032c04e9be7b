// Recordings of key-value stores often have the version and the revision beside the value. This moves them into the result.

import type { Op } from '../../history/operation.ts';
import type { Json } from '../../json.ts';
import { replyOf } from '../../objects/kv/kv-calls.ts';
import { plainName } from '../table/table-columns.ts';
import type { CallReader } from './known-calls.ts';

const members: Readonly<Record<string, string>> = {
  version: 'version',
  etag: 'version',
  mod_revision: 'version',
  revision: 'revision',
};

export const kvTokens: CallReader = (loaded) => {
  if (loaded.history.opsWhere((op) => tokensOf(op).length > 0).length === 0) return loaded;
  const history = loaded.history.changed((op) => {
    const tokens = tokensOf(op);
    if (tokens.length === 0) return op;
    const reply = replyOf(op.f, op.value) as { readonly [name: string]: Json };
    return { ...op, value: { ...Object.fromEntries(tokens), ...reply } };
  });
  return {
    ...loaded,
    history,
    notes: [...loaded.notes, 'versions and revisions are read from separate fields'],
  };
};

function tokensOf({ type, f, ext = {} }: Op): (readonly [string, Json])[] {
  if (type !== 'ok') return [];
  return Object.entries(ext).flatMap(([field, token]) => {
    const name = plainName(field);
    if (token === null || !Object.hasOwn(members, name)) return [];
    // A revision next to a get's value may be the key's revision, which would not be a snapshot of the store.
    return f === 'get' && name === 'revision' ? [] : [[members[name] as string, token] as const];
  });
}
