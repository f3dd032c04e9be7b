// A store that refuses all of an addition's calls would pass its checks by doing nothing, so only `--without` lets it.

import { type CountedItem, notShown } from '../../../checkers/checklist.ts';
import { countDeletes } from '../../../checkers/objects/register/deleted-keys.ts';
import { adds } from '../../facts/additions.ts';
import type { JudgedRun } from '../excuses/excuse.ts';
import { minRefusals, refusesAddedKeys } from '../notes/added-keys-advice.ts';

export function refusedAdditions(run: JudgedRun): readonly CountedItem[] {
  return run.isPartial ? [] : [...refusedKeys(run), ...refusedDeletes(run)];
}

function refusedKeys({ plan, timeline }: JudgedRun): readonly CountedItem[] {
  if (!adds(plan, 'write-once-keys') || !refusesAddedKeys(timeline.history)) return [];
  const detail =
    'the store accepted no write-once key after k0; if it limits its keys, use --without write-once-keys';
  return [notShown({ kind: 'check', name: 'write-once keys' }, detail, 'stall')];
}

function refusedDeletes({ plan, timeline }: JudgedRun): readonly CountedItem[] {
  if (!adds(plan, 'deletes')) return [];
  const { attempted, acknowledged } = countDeletes(timeline.history);
  if (attempted < minRefusals || acknowledged > 0) return [];
  const detail = `none of ${attempted} deletes was acknowledged; check the adapter's \`delete\`, or use --without deletes`;
  return [notShown({ kind: 'check', name: 'deletes' }, detail, 'stall')];
}
