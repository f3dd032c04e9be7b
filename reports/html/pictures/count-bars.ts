// A bar for each of several counts. They are list items, so that they flow into as many columns as the screen has room for.

import { countText, shortened } from '../../text/safe-text.ts';
import { type Html, html, prose } from '../escape.ts';
import { paint } from '../palette.ts';

export interface CountBar {
  readonly name: string;
  readonly count: number;
}

/** The shortest bar stays visible. */
const minPercent = 2;

export const countBarsStyle = `.count-bars{margin:0 0 10px}
.count-bars ul{columns:380px;column-gap:40px;list-style:none;margin:8px 0 0;padding:0}
.count-bars li{display:grid;grid-template-columns:8em 1fr 5.5em;font-size:14px;gap:8px;align-items:center;margin:0;padding:2px 0;break-inside:avoid;overflow-wrap:anywhere}
.count-bars .track{height:12px;border-radius:3px;background:var(--sunken)}
.count-bars svg{display:block;width:100%;height:100%}
.count-bars li>:last-child{text-align:right;font-variant-numeric:tabular-nums}
`;

export function countBars(title: string, bars: readonly CountBar[]): Html {
  const maxCount = Math.max(...bars.map(({ count }) => count));
  const rows = bars.map(({ name, count }) => {
    const label = html`<span>${prose(shortened(name, 80))}</span>`;
    const percent = Math.max(minPercent, (100 * count) / maxCount).toFixed(1);
    const bar = html`<svg aria-hidden="true"><rect width="${percent}%" height="100%" rx="3" ${paint({ fill: 'ok' })}/></svg>`;
    return html`<li>${label} <span class="track">${bar}</span> <span>${countText(count)}</span></li>`;
  });
  return html`<figure class="count-bars"><figcaption class="quiet">${prose(title)}.</figcaption><ul>${rows}</ul></figure>`;
}
