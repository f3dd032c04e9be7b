// Marks on a chart: the period of wrong answers, the time at which each violation became certain, and the recovery deadline.

import { momentText } from '../../../checkers/time-text.ts';
import { type Html, html } from '../escape.ts';
import { paint } from '../palette.ts';
import { place, type TimeAxis } from './time-axis.ts';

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

/** From the first wrong answer to the last, in nanoseconds. */
export interface WrongBand {
  readonly from: number;
  readonly to: number;
}

/** It runs behind the crosses, with a line down from its start. */
export function wrongBand(band: WrongBand | undefined, axis: TimeAxis, bottom: number): Html | undefined {
  if (band === undefined || band.from === band.to || band.to < axis.from || band.from > axis.to)
    return undefined;
  const x = place(axis.x(band.from));
  const start =
    band.from < axis.from
      ? undefined
      : html`<path d="M${x} 3V${bottom}" stroke-width="1.5" fill="none" ${paint({ stroke: 'bad' })}/>`;
  return html`<g data-wrong-answers><title>Wrong answers from ${momentText(band.from)} to ${momentText(band.to)}</title><text x="${axis.left - 8}" y="13" text-anchor="end" font-size="10" ${paint({ fill: 'bad' })}>wrong answers</text>${bandBar(x, place(Math.max(2, axis.x(band.to) - x)))}${start}</g>`;
}

function bandBar(x: number, width: number): Html {
  return html`<rect x="${x}" y="3" width="${width}" height="12" fill-opacity="0.55" ${paint({ fill: 'bad' })}/>`;
}

export function wrongBandLegend(band: WrongBand | undefined): (readonly [sample: Html, text: string])[] {
  return band === undefined || band.from === band.to
    ? []
    : [[bandBar(1, 28), 'from the first wrong answer to the last']];
}

/** The picture must reserve 18 pixels above its rows for the label. */
export function deadlineMark({ x, sentence }: Mark, bottom: number): Html {
  return html`<g data-deadline><title>${sentence}</title><path d="M${place(x)} 4V${bottom}" stroke-width="1.5" fill="none" ${paint({ stroke: 'bad' })}/><text x="${place(x - 5)}" y="13" text-anchor="end" font-size="11" font-weight="600" ${paint({ fill: 'bad' })}>recovery deadline</text></g>`;
}

/** The symbol for the operation that has no position in any order. */
export function cross(x: number, y: number): Html {
  return html`<circle cx="${x}" cy="${y}" r="8" ${paint({ fill: 'bad' })}/><path d="M${x - 3} ${y - 3}l6 6m0 -6l-6 6" stroke-width="2" fill="none" ${paint({ stroke: 'surface' })}/>`;
}
