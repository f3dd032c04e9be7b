// Draws the number of distinct findings over the time of a campaign. A curve that still rises at the end calls for a longer one.

import { durationText } from '../../../../checkers/time-text.ts';
import { type Html, html } from '../../../../reports/html/escape.ts';
import { paint } from '../../../../reports/html/palette.ts';
import {
  forEachScreen,
  pathData,
  picture,
  place,
  ticks,
} from '../../../../reports/html/pictures/time-axis.ts';
import type { Campaign } from '../campaign.ts';
import { groupFindings } from '../finding-groups.ts';

const title = 'Distinct findings over time';
const [left, top, bottom] = [34, 12, 150];

/** Undefined without findings, or without their times. */
export function discoveryPicture({ findings, elapsedMs }: Campaign): Html | undefined {
  const found = groupFindings(findings)
    .map(([first]) => first)
    .flatMap(({ firstMs, signature }) => (firstMs === undefined ? [] : [{ firstMs, signature }]))
    .sort((a, b) => a.firstMs - b.firstMs);
  const last = found.at(-1);
  if (last === undefined) return undefined;
  const totalMs = Math.max(elapsedMs, last.firstMs, 1);
  const [unitMs, unit] =
    totalMs > 10_800_000 ? [3_600_000, 'h'] : totalMs > 180_000 ? [60_000, 'min'] : [1_000, 's'];
  const drawn = (isNarrow: boolean): Html => {
    const width = isNarrow ? 400 : 900;
    const right = width - 24;
    const x = (ms: number) => place(left + (ms / totalMs) * (right - left));
    const y = (count: number) => place(bottom - (count / found.length) * (bottom - top));
    const steps = found.map(({ firstMs }, i) => `H${x(firstMs)}V${y(i + 1)}`);
    const counts = ticks(0, found.length, 4).filter(Number.isInteger);
    const content = html`<g font-size="11" ${paint({ fill: 'muted' })}>
${counts.map((count) => html`<path d="M${left} ${y(count)}H${right}" ${paint({ stroke: 'grid' })}/><text x="${left - 8}" y="${y(count) + 4}" text-anchor="end">${count}</text>`)}
${ticks(0, totalMs / unitMs, isNarrow ? 4 : 8).map((time) => html`<text x="${x(time * unitMs)}" y="${bottom + 18}" text-anchor="middle">${Number(time.toPrecision(6))} ${unit}</text>`)}</g>
<path d="${pathData([`M${left} ${bottom}`, ...steps, `H${right}`])}" fill="none" stroke-width="2" ${paint({ stroke: 'text' })}/>
${found.map(({ firstMs, signature }, i) => html`<circle cx="${x(firstMs)}" cy="${y(i + 1)}" r="3.5" ${paint({ fill: 'bad' })}><title>${signature}</title></circle>`)}`;
    return picture(title, width, bottom + 26, content, isNarrow);
  };
  return html`${forEachScreen(drawn)}
<p class="quiet">Each dot is the first trial of a finding. The last appeared after ${durationText(last.firstMs * 1e6)} of ${durationText(totalMs * 1e6)}.</p>`;
}
