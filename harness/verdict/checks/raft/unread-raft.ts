// Says why a store's Raft messages were not understood, and what its user can do about that.

import type { RaftFindings } from '../../../../checkers/raft/check-raft.ts';
import { mappingHint } from '../../../../checkers/raft/reading/mapping-hint.ts';
import { raftLogVariable } from '../../../facts/raft-roles.ts';
import type { Obstacle } from '../../../traffic/payload.ts';
import type { JudgedRun } from '../../record/judged-run.ts';

const writeThemDown = `have the nodes append their messages to the file in ${raftLogVariable}`;

/** Ends the text of a check that is unknown because messages were unreadable. A Maelstrom node has no adapter. */
export function withClientsOnlyAdvice(problem: string, { config }: JudgedRun['plan']): string {
  const change =
    config !== undefined && 'bin' in config
      ? 'remove --raft'
      : 'replace `raft: true` with `availableWithMajority: true` in the adapter';
  return `${problem}; or, with no change to the store, ${change} to check what clients see`;
}

export function noMessagesText(obstacle: Obstacle | undefined): string {
  const silence = `none was found in the traffic between the nodes; ${writeThemDown}`;
  return `no Raft message could be read: ${obstacle === undefined ? silence : obstacleText(obstacle)}`;
}

function obstacleText({ seen, remedy = writeThemDown }: Obstacle): string {
  return `the nodes sent ${seen}; ${remedy}`;
}

export function unreadKindsText(findings: RaftFindings, obstacle: Obstacle | undefined): string {
  const kinds = new Intl.ListFormat('en', { type: 'disjunction' }).format(
    findings.unreadKinds.map(({ kind }) => kind),
  );
  const problem = `no Raft ${kinds} was understood`;
  if (obstacle?.remedy !== undefined) return `${problem}: ${obstacleText(obstacle)}`;
  const { shapes } = mappingHint(findings.unreadExamples);
  if (shapes.length > 0)
    return `${problem}; map these with \`raftMessage\` in the adapter: ${shapes.join(', ')}`;
  if (obstacle !== undefined) return `${problem}: ${obstacleText(obstacle)}`;
  return `${problem}; check that raftMessage maps every kind of message, with its group if there are several, or have the nodes append them all to the file in ${raftLogVariable}`;
}

/** Why unread messages leave a doubt in a valid run. */
export function unreadMessagesText(findings: RaftFindings, obstacle: Obstacle | undefined): string {
  const clauses = ["they may be Raft's", obstacle && obstacleText(obstacle), mappingAdvice(findings)];
  return clauses.filter(Boolean).join('; ');
}

function mappingAdvice({ unreadExamples }: RaftFindings): string | undefined {
  return unreadExamples.length === 0 ? undefined : 'map them with `raftMessage` in the adapter';
}
