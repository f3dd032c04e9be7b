// The excused events of a gate or a campaign, as a section of its document.

import { plural } from '../../checkers/plural.ts';
import { excusedIntroduction } from '../html/excused-section.ts';
import {
  excusedLine,
  excusedTitle,
  fewEvents,
  isRoutine,
  type ListedEvent,
  listedEvents,
} from '../model/excused-events.ts';
import { type Blocks, type DocumentSection, inFiles, onPage, type Text } from './document.ts';

/** Outages during faults are what a correct system has, so they share one line, which the terminal leaves out. */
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
  const { shown, rest } = fewEvents(events);
  const blocks: Blocks = [
    others.length > 0 && { kind: 'paragraph', text: excusedIntroduction(others), isQuiet: true, ...onPage },
    { kind: 'list', rows: [...shown.map(itemOf), ...rest], only: ['terminal'] },
    { kind: 'list', rows: [...others.map(itemOf), ...counted], ...inFiles },
  ];
  return { id: 'excused', title: excusedTitle, blocks, isFolded: others.length === 0 };
}
