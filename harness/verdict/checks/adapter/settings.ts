// Lists the settings that an adapter was given and never read.

import { type Goal, met } from '../../../../checkers/checklist.ts';
import { oneRun } from '../../../../checkers/item-evidence.ts';
import { unchecked } from '../../../../checkers/unchecked-item.ts';
import type { RecordedFacts } from '../../../facts/recorded-facts.ts';
import type { Outcome } from '../../outcomes/outcome.ts';
import type { JudgedRun } from '../../record/judged-run.ts';

type SettingFacts = Pick<RecordedFacts, 'readSettings' | 'unreadSettings'>;

/** `reads` are the names that the adapter has read. */
export function settingFacts(
  { namedSettings = [] }: { namedSettings?: readonly string[] },
  reads: readonly string[],
): SettingFacts {
  const readSettings = namedSettings.filter((name) => reads.includes(name));
  const unreadSettings = namedSettings.filter((name) => !reads.includes(name));
  return {
    ...(readSettings.length > 0 && { readSettings }),
    ...(unreadSettings.length > 0 && { unreadSettings }),
  };
}

/** An adapter may need a setting only in other tests, so one run that reads it is enough. */
export function checkSettings(run: SettingFacts & Pick<JudgedRun, 'isPartial'>): Outcome {
  const { readSettings = [], unreadSettings = [], isPartial } = run;
  const goalOf = (name: string): Goal => ({ kind: 'setting', name });
  const read = readSettings.map((name) =>
    met(goalOf(name), `the adapter read the setting '${name}'`, oneRun),
  );
  const why = 'it had no effect, because the adapter never read it';
  const unread = (isPartial ? [] : unreadSettings).map((name) =>
    unchecked({ level: 'warning', name: `the setting '${name}'`, why, closedBy: goalOf(name) }),
  );
  return { items: [...read, ...unread] };
}
