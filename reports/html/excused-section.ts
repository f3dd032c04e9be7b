// The table of excused events on the page of a run.

import { excuses, exitExcuses } from '../../harness/verdict/details.ts';
import { excuseCells, excuseColumns } from '../model/verdict/excuse-texts.ts';
import { excusedTitle, type ListedEvent, listedEvents } from '../model/verdict/excused-events.ts';
import { asSentence, capitalized } from '../model/violation/describe-violation.ts';
import { countText, shortened } from '../text/safe-text.ts';
import { type Html, html, prose } from './escape.ts';
import { folded } from './folded.ts';
import type { Section } from './section.ts';
import { numbers, table } from './table.ts';

export function excusedSection(all: readonly ListedEvent[]): Section {
  const events = listedEvents(all);
  return {
    id: 'excused',
    title: excusedTitle,
    body: () => (events.length === 0 ? undefined : excusedTable(events)),
  };
}

export function excusedIntroduction(events: readonly ListedEvent[]): string {
  const hasExit = events.some(({ excuse }) => exitExcuses.some(({ id }) => id === excuse));
  return `A correct system may do this, so it is not a violation.${hasExit ? ' To count excused exits as crashes, pass --strict-exits.' : ''}`;
}

const withoutMarkdown = (text: string): string => text.replaceAll(/\[(.*?)\]\(.*?\)|`/g, '$1');

function excusedTable(events: readonly ListedEvent[]): Html {
  const rows = events.map(({ sentence, count, reason }) => [
    prose(shortened(sentence, 600)),
    countText(count),
    prose(asSentence(shortened(reason, 400))),
  ]);
  const limits = excuses
    .filter(({ id }) => events.some(({ excuse }) => excuse === id))
    .map((row) => [row.id, ...excuseCells(row).map(withoutMarkdown)]);
  const columns = ['What happened', ...numbers('Times'), 'Why it is excused'];
  return html`<p class="quiet">${excusedIntroduction(events)}</p>
${table('Excused events', columns, rows, { captioned: false, stacked: true, limit: 200 })}
${limits.length === 0 ? undefined : folded('The limits of these excuses', table('Excuses', ['Excuse', ...excuseColumns.map(capitalized)], limits, { captioned: false, stacked: true }))}`;
}
