// Legends for the shapes and lines of the pictures.

import { type Html, html } from './escape.ts';
import { type Color, paint } from './palette.ts';
import { cross, type WrongBand, wrongBandLegend } from './pictures/violation-marks.ts';

/** `sample`: a shape of 30 by 16 pixels. */
export function legend(entries: readonly (readonly [sample: Html, text: string])[]): Html {
  return html`<ul class="legend">${entries.map(([sample, text]) => html`<li><svg viewBox="0 0 30 16" width="30" height="16" aria-hidden="true">${sample}</svg> ${text}</li>`)}</ul>`;
}

export function outcomeLegend(hasViolation: boolean, wrong?: WrongBand): Html {
  return legend([
    [html`<rect x="1" y="1" width="28" height="14" ${paint({ fill: 'okTint', stroke: 'ok' })}/>`, 'ok'],
    [
      html`<rect x="1" y="8" width="28" height="7" ${paint({ fill: 'failTint', stroke: 'fail' })}/>`,
      'failed: had no effect',
    ],
    [
      html`<path d="M1 1H23L29 8L23 15H1Z" stroke-dasharray="4 3" ${paint({ fill: 'infoTint', stroke: 'info' })}/>`,
      'unknown: may take effect at any later time',
    ],
    ...(hasViolation ? [[cross(20, 8), 'violation'] as const] : []),
    ...wrongBandLegend(wrong),
  ]);
}

export interface LineLook {
  readonly text: string;
  readonly stroke: Color;
  /** Lengths of dashes and gaps; `none` for a solid line. */
  readonly dash: string;
}

const seriesColors: readonly Color[] = ['ok', 'infoMark', 'good', 'pink', 'violet', 'teal', 'text', 'fail'];
const seriesDashes = ['none', '7 3', '2 3', '10 3 2 3', '4 4'];

/** The line for the i-th node or function. Colors and dash patterns repeat at different periods. */
export function seriesLook(i: number): Omit<LineLook, 'text'> {
  return {
    stroke: seriesColors[i % seriesColors.length] ?? 'text',
    dash: seriesDashes[i % seriesDashes.length] ?? 'none',
  };
}

export function lineLegend(lines: readonly LineLook[]): Html {
  return legend(
    lines.map(({ text, stroke, dash }) => [
      html`<path d="M1 8H29" stroke-width="2.5" fill="none" stroke-dasharray="${dash}" ${paint({ stroke })}/>`,
      text,
    ]),
  );
}
