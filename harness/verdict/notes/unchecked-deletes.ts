// Says so if a test should have checked deletes, but its run shows nothing about them.

import type { ExcusedEvent } from '../../../checkers/excused-event.ts';
import { countDeletes, type DeleteCounts } from '../../../checkers/objects/register/deleted-keys.ts';
import { plural } from '../../../checkers/plural.ts';
import { adds } from '../../facts/additions.ts';
import type { JudgedRun } from '../excuses/excuse.ts';
import { unreadDeletes } from '../excuses/listed-excuses.ts';
import { excusedEvent } from '../judgement.ts';

export function uncheckedDeletes({ plan, timeline, isPartial }: JudgedRun): readonly ExcusedEvent[] {
  if (!adds(plan, 'deletes') || isPartial) return [];
  const counts = countDeletes(timeline.history);
  return counts.read > 0 ? [] : unchecked(reasonOf(counts));
}

function unchecked(reason: string): readonly ExcusedEvent[] {
  return excusedEvent('deletes', 'deletes were not checked', { ...unreadDeletes, reason });
}

function reasonOf({ attempted, acknowledged }: DeleteCounts): string {
  if (attempted === 0) return 'the run had too few successful writes to get to one';
  if (acknowledged === 0)
    return `${plural(attempted, 'delete')} tried, and none acknowledged; check the adapter's \`delete\``;
  return 'no read of a deleted key succeeded';
}
