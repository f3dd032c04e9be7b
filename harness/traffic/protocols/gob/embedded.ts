// Promotes the fields of embedded structs, as Go's JSON does. In gob, such a struct is just a field that is named after its type. Pure.

import { isJsonObject, type Json } from '../../../../checkers/json.ts';
import { readLabel } from '../../../../checkers/raft/reading/labels.ts';
import { normalizedName, opaqueNames } from '../../../../checkers/raft/reading/members.ts';
import type { WireType } from './wire-types.ts';

export type Member = readonly [name: string, value: Json, type: WireType];

/** Nothing is promoted if a struct is nil or two names clash, because the structs are then the alternatives of an envelope. */
export function withPromotedFields(members: readonly Member[]): Json | undefined {
  if (!members.some(looksEmbedded)) return undefined;
  const promoted = new Map<string, Json>();
  for (const member of members) {
    const [name, value] = member;
    const fields = looksEmbedded(member) ? value : { [name]: value };
    if (!isJsonObject(fields)) return undefined;
    for (const [innerName, innerValue] of Object.entries(fields)) {
      if (promoted.has(innerName)) return undefined;
      promoted.set(innerName, innerValue);
    }
  }
  return Object.fromEntries(promoted);
}

/** A name such as `Entry` or `PreVote` says what the struct is, so it has to stay. */
function looksEmbedded([name, , type]: Member): boolean {
  if (type.kind !== 'struct' || type.name !== name) return false;
  const normalized = normalizedName(name);
  return !opaqueNames.has(normalized) && readLabel(normalized).kind === undefined;
}
