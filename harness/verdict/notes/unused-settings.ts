// Lists the settings that an adapter read without declaring them, or was given and never read.

import type { ExcusedEvent } from '../../../checkers/excused-event.ts';
import { didYouMean } from '../../core/nearest-word.ts';
import type { RecordedFacts } from '../../facts/recorded-facts.ts';
import type { JudgedRun } from '../excuses/excuse.ts';
import { misspelledField, unreadSetting } from '../excuses/listed-excuses.ts';
import { excusedEvent } from '../judgement.ts';

type SettingFacts = Pick<RecordedFacts, 'undeclaredSettings' | 'unreadSettings'>;

/** `reads` are the names that the adapter has read. */
export function settingFacts(
  { settings = {}, namedSettings = [] }: { settings?: object; namedSettings?: readonly string[] },
  reads: readonly string[],
): SettingFacts {
  const undeclaredSettings = [...new Set(reads)].filter((name) => !Object.hasOwn(settings, name));
  const unreadSettings = namedSettings.filter((name) => !reads.includes(name));
  return {
    ...(undeclaredSettings.length > 0 && { undeclaredSettings }),
    ...(unreadSettings.length > 0 && { unreadSettings }),
  };
}

export function unusedSettings(run: SettingFacts & Pick<JudgedRun, 'isPartial'>): readonly ExcusedEvent[] {
  const { undeclaredSettings = [], unreadSettings = [], isPartial } = run;
  return [
    ...(isPartial ? [] : unreadSettings).flatMap((name) =>
      excusedEvent(settingSignature(name), `${settingSignature(name)} had no effect`, {
        ...unreadSetting,
        reason: 'it had no effect, because the adapter never read it',
      }),
    ),
    ...undeclaredSettings.flatMap((name) =>
      excusedEvent(settingSignature(name), `${settingSignature(name)} was undefined`, {
        ...misspelledField,
        reason: `the adapter reads it without declaring it, so it was undefined${didYouMean(name, unreadSettings)}`,
      }),
    ),
  ];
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
