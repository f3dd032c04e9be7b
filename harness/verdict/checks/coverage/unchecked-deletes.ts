// Says so if a test should have checked deletes, but its run shows nothing about them.

import { countDeletes, type DeleteCounts } from '../../../../checkers/objects/register/deleted-keys.ts';
import { plural } from '../../../../checkers/plural.ts';
import { type UncheckedItem, unchecked } from '../../../../checkers/unchecked-item.ts';
import { adds } from '../../../facts/additions.ts';
import type { JudgedRun } from '../../record/judged-run.ts';

export function uncheckedDeletes({ plan, timeline, isPartial }: JudgedRun): readonly UncheckedItem[] {
  if (!adds(plan, 'deletes') || isPartial) return [];
  const counts = countDeletes(timeline.history);
  return counts.read > 0 ? [] : [unchecked({ level: 'warning', name: 'deletes', why: reasonOf(counts) })];
}

function reasonOf({ attempted, acknowledged }: DeleteCounts): string {
  if (attempted === 0) return 'the run had too few successful writes to get to one';
  if (acknowledged === 0)
    return `${plural(attempted, 'delete')} tried, and none acknowledged; check the adapter's \`delete\``;
  return 'no read of a deleted key succeeded';
}
