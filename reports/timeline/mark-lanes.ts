// Draws the adapter's marks above the timeline, in one lane per node.

import { durationText, momentText } from '../../checkers/time-text.ts';
import { type Html, html, svgProse } from '../html/escape.ts';
import { paint } from '../html/palette.ts';
import { fitting } from '../html/pictures/fault-bands.ts';
import { place } from '../html/pictures/time-axis.ts';
import type { PageData } from './operations.ts';
import type { TimelineScale } from './timeline-scale.ts';

type Marks = PageData['marks'];

const laneHeight = 18;
const characterWidth = 6.2;

/** The height of the lanes, which the picture must reserve. */
export function markLanesHeight(marks: Marks): number {
  return laneNodes(marks).length * laneHeight;
}

export function markLanes(marks: Marks, scale: TimelineScale, top: number): Html[] {
  return laneNodes(marks).map((node, lane) => {
    const y = top + lane * laneHeight;
    const own = marks.filter((mark) => mark.node === node);
    const drawn = own.map(({ text, from, to }, i) => {
      const x = place(scale.time(from));
      const width = place(Math.max(3, scale.time(to) - x));
      const next = own[i + 1];
      const room = Math.floor(((next ? scale.time(next.from) : scale.right) - x - 8) / characterWidth);
      const length = to > from ? `, for ${durationText((to - from) * 1000)}` : '';
      return html`<g data-mark><title>${node}: ${text}, at ${momentText(from * 1000)}${length}</title><rect x="${x}" y="${y + 2}" width="${width}" height="${laneHeight - 4}" rx="1.5" ${paint({ fill: 'violetTint', stroke: 'violet' })}/>${room < 4 ? undefined : html`<text x="${x + 6}" y="${y + 13}" ${paint({ fill: 'text' })}>${svgProse(fitting(text, room))}</text>`}</g>`;
    });
    return html`<g font-size="11"><text x="${scale.left - 8}" y="${y + 13}" text-anchor="end" ${paint({ fill: 'muted' })}>${svgProse(fitting(node, 11))}</text>${drawn}</g>`;
  });
}

function laneNodes(marks: Marks): string[] {
  return [...new Set(marks.map(({ node }) => node))].sort();
}
