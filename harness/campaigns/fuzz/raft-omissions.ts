// The rules of Raft that no run has put to the test, and the situations that none has reached, for the list of what was not checked.

import type { Checklist } from '../../../checkers/checklist.ts';
import type { ExcusedEvent } from '../../../checkers/excused-event.ts';
import { raftRuleNames } from '../../../checkers/raft/rule-names.ts';
import { situationNames, situations } from '../../../checkers/raft/situations.ts';
import { idleRaftRules, unseenRaft } from '../../verdict/excuses/listed-excuses.ts';
import { noCaseText, rulesText } from '../../verdict/raft/judge-raft.ts';
import { raftCheck } from '../../verdict/signatures.ts';
import type { Omission } from '../runner/omission.ts';

/** `items` are those of all runs. None unless Raft's rules held in one. */
export function raftOmissions(items: Checklist): readonly Omission[] {
  const has = (kind: string, name: string): boolean =>
    items.some((item) => item.kind === kind && item.name === name && item.status === 'met');
  if (!has('check', raftCheck)) return [];
  const unreached = situationNames
    .filter((name) => !has('situation', name))
    .map(
      (name): Omission => ({
        level: 'detail',
        kind: 'other',
        name: `a run in which ${situations[name]}`,
        why: 'no Raft message showed it',
      }),
    );
  const idle = raftRuleNames.filter(
    (name) => !items.some((item) => item.kind === 'rule' && item.name === name),
  );
  // Runs that list no rule at all say nothing about single ones.
  if (idle.length === 0 || idle.length === raftRuleNames.length) return unreached;
  return [{ level: 'detail', kind: 'other', name: rulesText(idle), why: noCaseText }, ...unreached];
}

/** Drops what one run did not check, since another may have. `raftOmissions` lists the rules that were idle in all. */
export function withoutCheckedRules<Event extends ExcusedEvent>(
  events: readonly Event[],
  items: Checklist,
): readonly Event[] {
  const isChecked = items.some(({ kind }) => kind === 'rule');
  return events.filter(
    ({ excuse }) => excuse !== idleRaftRules.id && !(isChecked && excuse === unseenRaft.id),
  );
}
