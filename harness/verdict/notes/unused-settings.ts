// Lists the settings that an adapter was given and never read.

import type { ExcusedEvent } from '../../../checkers/excused-event.ts';
import type { RecordedFacts } from '../../facts/recorded-facts.ts';
import type { JudgedRun } from '../excuses/excuse.ts';
import { unreadSetting } from '../excuses/listed-excuses.ts';
import { excusedEvent } from '../judgement.ts';

type SettingFacts = Pick<RecordedFacts, 'unreadSettings'>;

/** `reads` are the names that the adapter has read. */
export function settingFacts(
  { namedSettings = [] }: { namedSettings?: readonly string[] },
  reads: readonly string[],
): SettingFacts {
  const unreadSettings = namedSettings.filter((name) => !reads.includes(name));
  return unreadSettings.length > 0 ? { unreadSettings } : {};
}

export function unusedSettings(run: SettingFacts & Pick<JudgedRun, 'isPartial'>): readonly ExcusedEvent[] {
  const { unreadSettings = [], isPartial } = run;
  if (isPartial) return [];
  return unreadSettings.flatMap((name) =>
    excusedEvent(settingSignature(name), `${settingSignature(name)} had no effect`, {
      ...unreadSetting,
      reason: 'it had no effect, because the adapter never read it',
    }),
  );
}

export function settingSignature(name: string): string {
  return `the setting '${name}'`;
}

/** Of several runs, one that reads a setting is enough. */
export function withoutReadSettings<Event extends ExcusedEvent>(
  events: readonly Event[],
  wasRead: (event: Event) => boolean,
): readonly Event[] {
  return events.filter((event) => event.excuse !== unreadSetting.id || !wasRead(event));
}
