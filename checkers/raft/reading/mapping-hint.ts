// Shows a user an unread message, and the beginning of a `raftMessage` that maps it.

import { isJsonObject, type Json, parseJson } from '../../json.ts';
import type { EssentialKind } from '../legibility.ts';
import { normalizedName, typeNames } from './members.ts';

interface Member {
  /** Such as `body.term`. */
  readonly path: string;
  readonly name: string;
  readonly value: Json | undefined;
}

const paperNames: Readonly<Record<EssentialKind, readonly string[]>> = {
  append: ['term', 'prevLogIndex', 'prevLogTerm', 'entries', 'leaderCommit'],
  'vote request': ['term', 'lastLogIndex', 'lastLogTerm'],
  vote: ['term', 'voteGranted'],
  acknowledgment: ['term', 'success'],
};

export interface MappingHint {
  readonly names: readonly string[];
  /** An ellipsis stands for each member that the user must fill in. */
  readonly code: string;
}

export function mappingHint(kind: EssentialKind, outline: string): MappingHint {
  const members = membersOf(parseJson(outline), '');
  const type = members.find(
    ({ name, value }) => typeNames.includes(name) && value && typeof value !== 'object',
  );
  const mapped = paperNames[kind].map((paperName) => {
    const own = members.find(({ name }) => name === normalizedName(paperName));
    return `${paperName}: ${own === undefined ? '…' : `m${own.path}`}`;
  });
  const condition = type === undefined ? '…' : `m${type.path} === ${JSON.stringify(type.value)}`;
  return {
    names: members.map(({ path }) => path.replace(/^\./, '')),
    code: `raftMessage(${type === undefined ? 'm, path' : 'm'}) { if (${condition}) return { ${mapped.join(', ')} }; }`,
  };
}

function membersOf(object: Json | undefined, outer: string): readonly Member[] {
  if (Array.isArray(object)) return membersOf((object as readonly Json[])[0], `${outer}[0]`);
  return Object.entries(isJsonObject(object) ? object : {}).flatMap(([name, value]) => {
    const path = outer + (/^[a-z_$][\w$]*$/i.test(name) ? `.${name}` : `["${name}"]`);
    const inner = membersOf(value, path);
    return inner.length > 0 ? inner : { path, name: normalizedName(name), value };
  });
}
