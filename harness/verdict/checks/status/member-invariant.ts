// The invariant that nodes agree on the members, from the comparisons that the membership fault has recorded in a history.

import { type Evidence } from '../../../../checkers/faults/fault-record.ts';
import { faultCalls } from '../../../../checkers/faults/fault-spans.ts';
import type { History } from '../../../../checkers/history/history.ts';
import { list } from '../../../../checkers/linearizability/explain/describe-operation.ts';
import type { BrokenInvariant } from './invariants.ts';

export interface MemberComparisons {
  readonly count: number;
  readonly broken: readonly BrokenInvariant[];
}

export function memberComparisons(history: History): MemberComparisons {
  const compared = faultCalls(history).filter(
    ({ outcome: { evidence } }) => 'membersAgree' in evidence || 'disagreement' in evidence,
  );
  return {
    count: compared.length,
    broken: compared.flatMap(({ outcome, completion }) =>
      disagreementIn(outcome.evidence.disagreement, history.time(completion)),
    ),
  };
}

function disagreementIn(recorded: Evidence['disagreement'], time: number): readonly BrokenInvariant[] {
  if (recorded?.members === undefined) return [];
  const { members, ms } = recorded;
  const textOf = (node: string): string => `[${members[node]?.join(', ')}]`;
  const camps = [...Map.groupBy(Object.keys(members), textOf)].sort(([, a], [, b]) => a.length - b.length);
  const views = camps.map(
    ([text, nodes]) => `${list(nodes)} ${nodes.length === 1 ? 'lists' : 'list'} ${text}`,
  );
  const problem = camps.length > 1 ? 'disagreed on the members' : 'lacked a member that was not removed';
  const sentence = `nodes still ${problem} after ${Math.round(Number(ms) / 1_000)} s without a fault: ${views.join('; ')}`;
  return [{ invariant: 'members-diverged', sentence, node: camps[0]?.[1][0] ?? '', time }];
}
