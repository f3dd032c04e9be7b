// Draws the rate by number of clients: a dot for each phase, and the fitted curve.

import { type Html, html } from '../../../reports/html/escape.ts';
import { paint } from '../../../reports/html/palette.ts';
import { forEachScreen, pathData, picture, place, ticks } from '../../../reports/html/pictures/time-axis.ts';
import { valueText } from './measured-values.ts';
import { lawText, rateBy } from './scalability-law.ts';
import type { Plot } from './scorecard.ts';

const title = 'Throughput by number of clients';
const [left, top, bottom] = [74, 10, 250];

export function growthPicture(growth: NonNullable<Plot['growth']>): Html {
  return html`<h3>${title}</h3>
${forEachScreen((isNarrow) => draw(growth, isNarrow))}
<p class="quiet">A dot is a phase, the line the fitted curve. ${lawText(growth.law)}.</p>`;
}

function draw({ points, law }: NonNullable<Plot['growth']>, isNarrow: boolean): Html {
  const width = isNarrow ? 440 : 640;
  const right = width - 22;
  const maxClients = Math.max(...points.map(({ clients }) => clients));
  const maxRate = Math.max(...points.map(({ perSecond }) => perSecond)) * 1.05;
  // The x axis is logarithmic.
  const x = (clients: number) => place(left + (Math.log2(clients) / Math.log2(maxClients)) * (right - left));
  const y = (rate: number) => place(bottom - (rate / maxRate) * (bottom - top));
  const counts = [...new Set(points.map(({ clients }) => clients))];
  const steps = Array.from({ length: 81 }, (_, i) => maxClients ** (i / 80));
  const curve = steps.map((clients, i) => `${i === 0 ? 'M' : 'L'}${x(clients)} ${y(rateBy(law, clients))}`);
  const content = html`<g font-size="11" ${paint({ fill: 'muted' })}>
${ticks(0, maxRate, 5).map((rate) => html`<path d="M${left} ${y(rate)}H${right}" ${paint({ stroke: 'grid' })}/><text x="${left - 8}" y="${y(rate) + 4}" text-anchor="end">${valueText(rate, 'per second')}</text>`)}
${counts.map((clients) => html`<text x="${x(clients)}" y="${bottom + 16}" text-anchor="middle">${clients}</text>`)}
<text x="${(left + right) / 2}" y="${bottom + 33}" text-anchor="middle">clients</text></g>
<path d="${pathData(curve)}" fill="none" stroke-width="2" ${paint({ stroke: 'text' })}/>
${points.map(({ clients, perSecond }) => html`<circle cx="${x(clients)}" cy="${y(perSecond)}" r="4.5" fill-opacity="0.45" ${paint({ fill: 'ok' })}/>`)}`;
  return picture(title, width, bottom + 38, content, isNarrow);
}
