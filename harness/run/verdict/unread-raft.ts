// Says why a store's Raft messages gave no verdict, and what its user can do about that.

import type { UnreadKind } from '../../../checkers/raft/legibility.ts';
import { mappingHint } from '../../../checkers/raft/reading/mapping-hint.ts';
import { raftLogVariable } from '../raft/file-source.ts';
import type { Obstacle } from '../traffic/payload.ts';

const writeThemDown = `have the nodes append their messages to the file in ${raftLogVariable}`;

export function noMessagesText(obstacle: Obstacle | undefined): string {
  const silence = `none was found in the traffic between the nodes; ${writeThemDown}`;
  return `no Raft message could be read: ${obstacle === undefined ? silence : obstacleText(obstacle)}`;
}

function obstacleText({ seen, remedy = writeThemDown }: Obstacle): string {
  return `the nodes sent ${seen}; ${remedy}`;
}

export function unreadKindsText(unread: readonly UnreadKind[], obstacle: Obstacle | undefined): string {
  const kinds = new Intl.ListFormat('en', { type: 'disjunction' }).format(unread.map(({ kind }) => kind));
  const problem = `no Raft ${kinds} was understood`;
  if (obstacle?.remedy !== undefined) return `${problem}: ${obstacleText(obstacle)}`;
  for (const { kind, example } of unread) {
    if (example === undefined) continue;
    const { names, code } = mappingHint(kind, example);
    return `${problem}; one unread message has the members ${names.join(', ')}; map it to the paper's names in the adapter, beginning with \`${code}\``;
  }
  if (obstacle !== undefined) return `${problem}: ${obstacleText(obstacle)}`;
  return `${problem}; check that raftMessage maps every kind of message, with its group if there are several, or have the nodes append them all to the file in ${raftLogVariable}`;
}
