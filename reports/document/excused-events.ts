// The excused events of a gate or a campaign, as a section of its document.

import { outageWords } from '../../checkers/coverage/outages.ts';
import { plural } from '../../checkers/plural.ts';
import { excusedIntroduction } from '../html/excused-section.ts';
import {
  excusedLine,
  excusedTitle,
  fewEvents,
  type ListedEvent,
  listedEvents,
} from '../model/excused-events.ts';
import { type Blocks, type DocumentSection, inFiles, onPage, type Text } from './document.ts';

/** Outages during faults are what a correct system has, so they share one line. */
export function excusedEvents(events: readonly ListedEvent[]): DocumentSection {
  const outages = events.filter(({ signature }) => signature.startsWith(outageWords));
  const others = events.filter((event) => !outages.includes(event));
  const total = outages.reduce((sum, { count }) => sum + count, 0);
  const counted =
    total === 0 ? [] : [`${plural(total, 'outage')} during faults, which a correct system may have`];
  const itemOf = ({ run, ...event }: ListedEvent): Text => [
    excusedLine(event),
    ...(run ? [' See ', { run }] : []),
  ];
  const { shown, rest } = fewEvents(others);
  const blocks: Blocks = [
    others.length > 0 && { kind: 'paragraph', text: excusedIntroduction(others), isQuiet: true, ...onPage },
    { kind: 'list', rows: [...shown.map(itemOf), ...rest, ...counted], only: ['terminal'] },
    { kind: 'list', rows: [...listedEvents(others).map(itemOf), ...counted], ...inFiles },
  ];
  return { id: 'excused', title: excusedTitle, blocks };
}
