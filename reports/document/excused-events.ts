// The excused events of a gate or a campaign, as a section of its document.

import { plural } from '../../checkers/plural.ts';
import { excusedIntroduction } from '../html/excused-section.ts';
import {
  excusedCount,
  excusedLine,
  excusedTitle,
  isRoutine,
  type ListedEvent,
  listedEvents,
} from '../model/verdict/excused-events.ts';
import { type Blocks, type DocumentSection, onPage, type Text } from './document.ts';

/** Outages during faults are what a correct system has, so they share one line. */
export function excusedEvents(events: readonly ListedEvent[]): DocumentSection {
  const outages = events.filter(isRoutine);
  const others = listedEvents(events).filter((event) => !isRoutine(event));
  const total = outages.reduce((sum, { count }) => sum + count, 0);
  const counted =
    total === 0 ? [] : [`${plural(total, 'outage')} during faults, which a correct system may have`];
  const itemOf = ({ run, ...event }: ListedEvent): Text => [
    excusedLine(event),
    ...(run ? [' See ', { run }] : []),
  ];
  const blocks: Blocks = [
    others.length > 0 && { kind: 'paragraph', text: excusedIntroduction(others), isQuiet: true, ...onPage },
    { kind: 'list', rows: [...others.map(itemOf), ...counted] },
  ];
  return { id: 'excused', title: excusedTitle, blocks, isFolded: true };
}

/** Their number, for the formats that lack the section. */
export function excusedLead(events: readonly ListedEvent[]): Blocks {
  return excusedCount(events).map((text) => ({ kind: 'paragraph', text, only: ['terminal', 'log', 'ci'] }));
}
