// Message traffic between nodes: a heat map of the links, and a table of message types.

import { plural } from '../../../checkers/plural.ts';
import { pushTo } from '../../../checkers/push-to.ts';
import type { MessageCount } from '../../../harness/core/environment.ts';
import { countText, shortened } from '../../text/safe-text.ts';
import { type Html, html, prose, svgProse } from '../escape.ts';
import { paint } from '../palette.ts';
import { picture } from '../pictures/time-axis.ts';
import type { RunView } from '../run-view.ts';
import { numbers, table } from '../table.ts';

const cellSize = 26;
const margin = 74;

/** Undefined if no messages were counted. */
export function messages({ run }: RunView): Html | undefined {
  const counts = run.messageCounts ?? [];
  if (counts.length === 0) return undefined;
  const byType = grouped(counts, ({ type }) => type).map(
    (all) => [all[0]?.type ?? '', sumOf(all), sumOf(all, 'duringFaults')] as const,
  );
  return html`${matrix(counts)}
<p class="quiet">Rows are senders and columns are receivers; a stronger color means more messages. Client messages are omitted.</p>
${table(
  'Messages by type',
  ['Type', ...numbers('Messages', 'During network faults')],
  byType
    .toSorted(([, a], [, b]) => b - a)
    .map(([type, count, during]) => [
      prose(shortened(type || 'none', 60)),
      countText(count),
      countText(during),
    ]),
  { captioned: false },
)}`;
}

function matrix(counts: readonly MessageCount[]): Html {
  const names = [...new Set(counts.flatMap(({ from, to }) => [from, to]))].sort(compareNames);
  const links = grouped(counts, ({ from, to }) => `${from} ${to}`).map((all) => ({
    from: names.indexOf(all[0]?.from ?? ''),
    to: names.indexOf(all[0]?.to ?? ''),
    count: sumOf(all),
  }));
  const max = Math.max(...links.map(({ count }) => count));
  const size = margin + names.length * cellSize + 8;
  const middle = (at: number): number => margin + (at + 0.5) * cellSize;
  const label = (name: string): Html => svgProse(shortened(name, 9));
  return picture(
    `${plural(sumOf(counts), 'message')} between ${names.length} nodes and services`,
    Math.max(size, 300),
    size,
    html`<g font-size="11" text-anchor="end" ${paint({ fill: 'text' })}>${names.map((name, at) => html`<text x="${margin - 8}" y="${middle(at) + 4}">${label(name)}</text><text transform="translate(${middle(at) + 4} ${margin - 8}) rotate(90)">${label(name)}</text>`)}</g>
${links.map(({ from, to, count }) => html`<rect x="${margin + to * cellSize + 1}" y="${margin + from * cellSize + 1}" width="${cellSize - 2}" height="${cellSize - 2}" fill-opacity="${Math.max(0.08, Math.round((100 * count) / max) / 100)}" ${paint({ fill: 'accent' })}><title>${names[from] ?? ''} to ${names[to] ?? ''}: ${countText(count)}</title></rect>`)}`,
  );
}

function grouped(
  counts: readonly MessageCount[],
  keyOf: (count: MessageCount) => string,
): readonly (readonly MessageCount[])[] {
  const groups = new Map<string, MessageCount[]>();
  for (const count of counts) pushTo(groups, keyOf(count), count);
  return [...groups.values()];
}

/** n2 before n10. */
const compareNames = new Intl.Collator('en', { numeric: true }).compare;

function sumOf(counts: readonly MessageCount[], member: 'count' | 'duringFaults' = 'count'): number {
  return counts.reduce((sum, each) => sum + each[member], 0);
}
