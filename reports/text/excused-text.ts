// The excused events of a campaign or a gate, for the terminal.

import { plural } from '../../checkers/plural.ts';
import { excusedLine, excusedTitle, type ListedEvent } from '../model/excused-events.ts';
import { singleLine } from './safe-text.ts';
import { wrappedText } from './wrap-text.ts';

const maxShown = 10;

/** A paragraph that starts with an empty line, or nothing. */
export function excusedText(
  events: readonly ListedEvent[],
  directory: string,
  width: number,
): readonly string[] {
  if (events.length === 0) return [];
  const lines = events
    .slice(0, maxShown)
    .flatMap((event) => [
      wrappedText(`  ${excusedLine(event)}`, width),
      ...(event.run === undefined
        ? []
        : [`  Report: ${singleLine(`${directory}/${event.run}`)}/report.html`]),
    ]);
  const more = events.length - maxShown;
  return [
    '',
    `${excusedTitle}:`,
    ...lines,
    ...(more > 0 ? [`  ${plural(more, 'more event')} in the report.`] : []),
  ];
}
