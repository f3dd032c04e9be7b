// Vertical lines through a chart: the time at which each violation became certain, and the recovery deadline.

import { type Html, html } from '../escape.ts';
import { paint } from '../palette.ts';
import { place } from './time-axis.ts';

export interface Mark {
  readonly x: number;
  readonly sentence: string;
}

/** The picture must reserve 18 pixels above its rows for the crosses. */
export function violationMarks(marks: readonly Mark[], bottom: number): Html {
  return html`${marks
    .slice(0, 20)
    .map(
      ({ x, sentence }) =>
        html`<g><title>${sentence.slice(0, 300)}</title><path d="M${place(x)} 17V${bottom}" stroke-width="1.5" fill="none" ${paint({ stroke: 'bad' })}/>${cross(place(x), 9)}</g>`,
    )}`;
}

/** The picture must reserve 18 pixels above its rows for the label. */
export function deadlineMark({ x, sentence }: Mark, bottom: number): Html {
  return html`<g data-deadline><title>${sentence}</title><path d="M${place(x)} 4V${bottom}" stroke-width="1.5" stroke-dasharray="5 3" fill="none" ${paint({ stroke: 'bad' })}/><text x="${place(x - 5)}" y="13" text-anchor="end" font-size="11" font-weight="600" ${paint({ fill: 'bad' })}>recovery deadline</text></g>`;
}

/** The symbol for the operation that has no position in any order. */
export function cross(x: number, y: number): Html {
  return html`<circle cx="${x}" cy="${y}" r="8" ${paint({ fill: 'bad' })}/><path d="M${x - 3} ${y - 3}l6 6m0 -6l-6 6" stroke-width="2" fill="none" ${paint({ stroke: 'surface' })}/>`;
}
