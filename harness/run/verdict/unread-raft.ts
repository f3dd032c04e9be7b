// Says why a store's Raft messages gave no verdict, and what its user can do about that.

import type { UnreadKind } from '../../../checkers/raft/legibility.ts';
import { mappingHint } from '../../../checkers/raft/reading/mapping-hint.ts';
import { traitsOf } from '../../core/environment-traits.ts';
import { raftLogVariable } from '../raft/file-source.ts';

export function noMessagesText(environment: string): string {
  const remedy = traitsOf(environment).hasVirtualTime
    ? "give the adapter a raftMessage function that maps their JSON to the paper's names"
    : 'use --env sim, which reads JSON from the network';
  return `no Raft message could be read; ${remedy}, or have the nodes append them to the file in ${raftLogVariable}`;
}

export function unreadKindsText(unread: readonly UnreadKind[]): string {
  const kinds = new Intl.ListFormat('en', { type: 'disjunction' }).format(unread.map(({ kind }) => kind));
  const problem = `no Raft ${kinds} was understood`;
  for (const { kind, example } of unread) {
    if (example === undefined) continue;
    const { names, code } = mappingHint(kind, example);
    return `${problem}; one unread message has the members ${names.join(', ')}; map it to the paper's names in the adapter, beginning with \`${code}\``;
  }
  return `${problem}; check that raftMessage maps every kind of message, with its group if there are several, or have the nodes append them all to the file in ${raftLogVariable}`;
}
