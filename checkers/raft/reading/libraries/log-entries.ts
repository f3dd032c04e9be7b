// The entries of etcd/raft and hashicorp/raft, which both have a term, a type and data.

import { isJsonObject, type Json } from '../../../json.ts';
import { Members, normalizedName } from '../members.ts';

/** `configurationTypes` has the numbers and the normalized names of the types that change the members. */
export function libraryEntries(append: Members, configurationTypes: readonly (number | string)[]): Json {
  const entries = append.get('entries') ?? [];
  if (!Array.isArray(entries)) return entries;
  return (entries as readonly Json[]).map((entry) => {
    if (!isJsonObject(entry)) return entry;
    const members = new Members('').with(entry);
    const type = members.number('type') ?? normalizedName(members.firstScalar(['type']) ?? '');
    const data = members.get('data') ?? '';
    return {
      term: members.number('term'),
      type: configurationTypes.includes(type) ? 'configuration' : 'command',
      data,
      // Neither library encodes a command again, so its bytes identify it.
      hash: typeof data === 'string' ? data : undefined,
    };
  });
}
