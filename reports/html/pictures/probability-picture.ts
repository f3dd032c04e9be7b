// Plots how often reruns fail against the time from which they had fresh randomness.

import { momentText } from '../../../checkers/time-text.ts';
import type { Reruns } from '../../../harness/run-directory/point-of-no-return.ts';
import { fittedRates, riseWindow } from '../../model/cause/point-of-no-return.ts';
import { type Html, html } from '../escape.ts';
import { legend } from '../legend.ts';
import { paint } from '../palette.ts';
import {
  drawing,
  forEachScreen,
  frame,
  narrowFrame,
  picture,
  place,
  type TimeAxis,
  timeAxis,
  timeGrid,
} from './time-axis.ts';
import { violationMarks } from './violation-marks.ts';

const [top, bottom] = [30, 130];
const label = 'Share of reruns that fail, by the time of their new seed';

/** On a wide screen, the time axis is aligned with the picture of the nodes. */
export function probabilityPicture(reruns: Reruns, whole: TimeAxis): Html {
  const window = riseWindow(reruns);
  const hasWindow = window !== undefined && window.from !== window.to;
  return html`${forEachScreen((isNarrow) =>
    isNarrow
      ? drawing(label, narrowFrame.width, bottom + 24, plot(reruns, whole, true))
      : picture(label, frame.width, bottom + 24, plot(reruns, whole, false)),
  )}
${legend([
  [dot(15, 8, 4), 'reruns from one time; larger dots have more'],
  [line('M1 8H29'), 'best non-decreasing fit'],
  ...(hasWindow
    ? [[band(8, 14, 1, 15), window.isSharp ? 'point of no return' : 'range of the rise'] as const]
    : []),
])}`;
}

function plot(reruns: Reruns, { to, waitFrom }: TimeAxis, isNarrow: boolean): Html {
  const { samples, provenMs } = reruns;
  const { width, left, right } = isNarrow ? narrowFrame : frame;
  const axis = timeAxis(0, to, { left, right, width, waitFrom });
  const x = (ms: number): number => place(axis.x(ms * 1e6));
  const y = (rate: number): number => place(bottom - 8 - rate * (bottom - top - 16));
  const window = riseWindow(reruns);
  const rates = fittedRates(samples);
  const points = [
    ...samples.map(({ atMs }, i) => `${x(atMs)} ${y(rates[i] ?? 0)}`),
    `${x(provenMs)} ${y(1)}`,
  ];
  return html`${timeGrid(axis, top, bottom)}
${[0, 0.5, 1].map((rate) => html`<path d="M${left} ${y(rate)}H${right}" fill="none" ${paint({ stroke: 'grid' })}/><text x="${left - 10}" y="${y(rate) + 4}" text-anchor="end" font-size="11" ${paint({ fill: 'muted' })}>${100 * rate}%</text>`)}
<text x="${isNarrow ? 0 : 8}" y="${isNarrow ? top - 4 : y(0.5) + 4}" font-size="12.5" font-weight="600" ${paint({ fill: 'text' })}>Reruns fail</text>
${window && window.from !== window.to ? band(x(window.from.atMs) - 3, place(x(window.toMs) - x(window.from.atMs) + 6), top, bottom) : undefined}
${line(`M${points.join('L')}`)}
${violationMarks([{ x: x(provenMs), sentence: `The run has failed by ${momentText(provenMs * 1e6)}` }], bottom)}
${samples.map(({ atMs, runs, failures }) => html`<g><title>New seed from ${momentText(atMs * 1e6)}: ${failures} of ${runs} fail</title>${dot(x(atMs), y(failures / runs), runs)}</g>`)}`;
}

function dot(x: number, y: number, runs: number): Html {
  return html`<circle cx="${x}" cy="${y}" r="${place(Math.min(7, 1 + 2 * Math.sqrt(runs)))}" ${paint({ fill: 'accent', stroke: 'surface' })}/>`;
}

function line(path: string): Html {
  return html`<path d="${path}" fill="none" stroke-width="2" ${paint({ stroke: 'accent' })}/>`;
}

function band(x: number, width: number, from: number, to: number): Html {
  return html`<rect x="${place(x)}" y="${from}" width="${width}" height="${to - from}" ${paint({ fill: 'yellowTint', stroke: 'yellow' })}/>`;
}
