// The words for excused events, which every report of a run, a campaign or a gate lists.

import { outageWords } from '../../../checkers/coverage/outages.ts';
import { type ExcusedEvent, mostTellingFirst, timesText } from '../../../checkers/excused-event.ts';
import { plural } from '../../../checkers/plural.ts';
import { levelOf } from '../../../harness/verdict/excuses/excuses.ts';
import { gapExcuses, staleTerm } from '../../../harness/verdict/excuses/listed-excuses.ts';
import { safeLine, shortened } from '../../text/safe-text.ts';

export interface ListedEvent extends ExcusedEvent {
  /** A run that has the event, relative to the directory of the campaign or gate. */
  readonly run?: string;
}

export const excusedTitle = 'Excused';

/** Such as `app exited with code 1: lost the database (3 times). Excused because it gave up during kill on db.` */
export function excusedLine(event: ExcusedEvent): string {
  const { sentence, reason } = event;
  // That sentence has its own count.
  const times = event.excuse === staleTerm.id ? '' : ` (${timesText(event)})`;
  return safeLine(
    `${shortened(sentence, 400).replace(/\.$/, '')}${times}. Excused because ${shortened(reason, 300)}.`,
  );
}

/** The events that say what a test has not shown. Reports list them as not checked, and not as excused. */
export function uncheckedEvents(events: readonly ListedEvent[]): readonly ListedEvent[] {
  return events.filter(({ excuse }) => gapExcuses.some(({ id }) => id === excuse));
}

/** Such as `Not checked: failover (no partition cut off the leader)`. */
export function uncheckedLine({ signature, reason }: ExcusedEvent): string {
  return safeLine(`Not checked: ${shortened(signature, 200)} (${shortened(reason, 300)})`);
}

/** A line for each event, for a format without sections. */
export function eventLines(events: readonly ListedEvent[]): readonly string[] {
  return [...listedEvents(events).map(excusedLine), ...uncheckedEvents(events).map(uncheckedLine)];
}

/** An outage during a fault, which almost every run has. */
export function isRoutine({ signature }: ExcusedEvent): boolean {
  return signature.startsWith(outageWords);
}

/** What the system did, the most telling first. Logged exceptions that were over by the last heal become one event, and only JSON results list them. */
export function listedEvents(all: readonly ListedEvent[]): readonly ListedEvent[] {
  const gaps = uncheckedEvents(all);
  const events = all.filter((event) => !gaps.includes(event));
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
    .filter((event) => levelOf(event) === 'warning')
    .map(excusedLine);
}

/** All that a terminal says about the other events. */
export function excusedCount(events: readonly ListedEvent[]): readonly string[] {
  const { length } = listedEvents(events).filter((event) => levelOf(event) === 'detail' && !isRoutine(event));
  return length === 0 ? [] : [`${excusedTitle}: ${plural(length, 'event')}, listed in the report.`];
}
