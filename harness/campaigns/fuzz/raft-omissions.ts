// The situations of Raft that no run has reached, for the list of what was not checked.

import type { Checklist } from '../../../checkers/checklist.ts';
import { situationNames, situations } from '../../../checkers/raft/situations.ts';
import { type UncheckedItem, unchecked } from '../../../checkers/unchecked-item.ts';
import { raftCheck } from '../../verdict/names.ts';

/** `items` are those of all runs. None unless Raft's rules held in one. */
export function raftOmissions(items: Checklist): readonly UncheckedItem[] {
  const has = (kind: string, name: string): boolean =>
    items.some((item) => item.kind === kind && item.name === name && item.status === 'met');
  if (!has('check', raftCheck)) return [];
  return situationNames
    .filter((name) => !has('situation', name))
    .map((name) =>
      unchecked({
        level: 'detail',
        name: `a run in which ${situations[name]}`,
        why: 'no Raft message showed it',
      }),
    );
}
