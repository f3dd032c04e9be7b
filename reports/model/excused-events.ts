// The words for excused events, which every report of a run, a campaign or a gate lists.

import { type ExcusedEvent, mostTellingFirst } from '../../checkers/excused-event.ts';
import { plural } from '../../checkers/plural.ts';
import { safeLine, shortened } from '../text/safe-text.ts';

export interface ListedEvent extends ExcusedEvent {
  /** A run that has the event, relative to the directory of the campaign or gate. */
  readonly run?: string;
}

export const excusedTitle = 'Excused';

/** Such as `app exited with code 1: lost the database (3 times). Excused because it gave up during kill on db.` */
export function excusedLine({ sentence, count, reason }: ExcusedEvent): string {
  const times = count === 1 ? 'once' : plural(count, 'time');
  return safeLine(
    `${shortened(sentence, 400).replace(/\.$/, '')} (${times}). Excused because ${shortened(reason, 300)}.`,
  );
}

/** The most telling first. Logged exceptions that were over by the last heal become one event, and only JSON results list them. */
export function listedEvents(events: readonly ListedEvent[]): readonly ListedEvent[] {
  const over = events.filter(({ exception }) => exception?.recurs === false);
  const counted = over.slice(0, 1).map(({ exception: _exception, ...first }) => ({
    ...first,
    sentence: `nodes logged ${plural(over.length, 'kind')} of exceptions that did not occur after the last heal`,
    count: over.reduce((sum, { count }) => sum + count, 0),
  }));
  return [...mostTellingFirst(events.filter((event) => !over.includes(event))), ...counted];
}

const maxShown = 5;

/** The events that a terminal shows, and a line that counts the others. */
export function fewEvents(events: readonly ListedEvent[]): {
  readonly shown: readonly ListedEvent[];
  readonly rest: readonly string[];
} {
  const listed = listedEvents(events);
  const more = listed.length - maxShown;
  return {
    shown: listed.slice(0, maxShown),
    rest: more > 0 ? [`${plural(more, 'more excused event')} in the report.`] : [],
  };
}
