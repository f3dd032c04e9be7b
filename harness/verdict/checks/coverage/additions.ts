// A store that refuses all of an addition's calls would pass its checks by doing nothing, so only `--without` lets it.

import { type CountedItem, notShown } from '../../../../checkers/checklist.ts';
import { countDeletes } from '../../../../checkers/objects/register/deleted-keys.ts';
import { type UncheckedItem, unchecked } from '../../../../checkers/unchecked-item.ts';
import { adds } from '../../../facts/additions.ts';
import type { Outcome } from '../../outcomes/outcome.ts';
import { minRefusals, refusesAddedKeys } from '../../record/added-keys-advice.ts';
import type { JudgedRun } from '../../record/judged-run.ts';
import { uncheckedDeletes } from './unchecked-deletes.ts';

export function checkAdditions(run: JudgedRun): Outcome {
  const refused = run.isPartial ? [] : [...refusedKeys(run), ...refusedDeletes(run)];
  return { items: [...refused, ...uncheckedDeletes(run), ...turnedOff(run)] };
}

function turnedOff({ plan }: JudgedRun): readonly UncheckedItem[] {
  // A run that does not stop early checks no less.
  const names = (plan.turnedOff ?? []).filter((name) => name !== 'raft-stop');
  return names.map((name) =>
    unchecked({ level: 'detail', name: `the addition ${name}`, why: '--without turns it off' }),
  );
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
