// The words for excused events, which every report of a run, a campaign or a gate lists.

import {
  type ExcusedEvent,
  faultOutage,
  mostTellingFirst,
  staleTerm,
  timesText,
} from '../../../checkers/excused-event.ts';
import type { SomeItemLists } from '../../../checkers/items.ts';
import { plural } from '../../../checkers/plural.ts';
import { safeLine, shortened } from '../../text/safe-text.ts';
import { omissionLines } from './unchecked-items.ts';

export interface ListedEvent extends ExcusedEvent {
  /** A run that has the event, relative to the directory of the campaign or gate. */
  readonly run?: string;
}

export const excusedTitle = 'Excused';

/** Such as `app exited with code 1: lost the database (3 times). Excused because it gave up after kill on db.` */
export function excusedLine(event: ExcusedEvent): string {
  const { sentence, reason } = event;
  const times = event.excuse === staleTerm ? '' : ` (${timesText(event)})`;
  return safeLine(
    `${shortened(sentence, 400).replace(/\.$/, '')}${times}. Excused because ${shortened(reason, 300)}.`,
  );
}

/** A line for each event and gap, for a format without sections. */
export function listedLines({ excused = [], omissions = [] }: SomeItemLists): readonly string[] {
  return [...listedEvents(excused).map(excusedLine), ...omissionLines(omissions)];
}

export function isRoutine({ excuse }: ExcusedEvent): boolean {
  return excuse === faultOutage;
}

/** What the system did, the most telling first. Logged exceptions that were over by the last heal become one event, and only JSON results list them. */
export function listedEvents(events: readonly ListedEvent[]): readonly ListedEvent[] {
  const over = events.filter(({ exception }) => exception?.recurs === false);
  const counted = over.slice(0, 1).map(({ exception: _exception, ...first }) => ({
    ...first,
    sentence: `nodes logged ${plural(over.length, 'kind')} of exceptions that did not occur after the last heal`,
    count: over.reduce((sum, { count }) => sum + count, 0),
  }));
  return [...mostTellingFirst(events.filter((event) => !over.includes(event))), ...counted];
}

export function excusedWarnings(events: readonly ListedEvent[]): readonly string[] {
  return listedEvents(events)
    .filter((event) => event.level === 'warning')
    .map(excusedLine);
}

/** All that a terminal says about the other events. */
export function excusedCount(events: readonly ListedEvent[]): readonly string[] {
  const { length } = listedEvents(events).filter((event) => event.level === 'detail' && !isRoutine(event));
  return length === 0 ? [] : [`${excusedTitle}: ${plural(length, 'event')}, listed in the report.`];
}
