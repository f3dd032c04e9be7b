// Draws a trend: a column for each version, with the verdicts of its runs and a line for each measure.

import { type Html, html } from '../../../reports/html/escape.ts';
import { conclusionLooks, icon } from '../../../reports/html/icons.ts';
import { paint } from '../../../reports/html/palette.ts';
import { fitting } from '../../../reports/html/pictures/fault-bands.ts';
import { forEachScreen, frame, pathData, picture, place } from '../../../reports/html/pictures/time-axis.ts';
import { medianOf } from '../../campaigns/scorecard/measured-values.ts';
import { type Measure, measures } from './measures.ts';
import type { TestedVersion, Trend } from './trend.ts';

const laneHeight = 64;
const iconSize = 18;
const characterWidth = 6.4;
const maxWidth = 120;
const minWidth = 34;
const phoneWidth = 430;
/** A phone has room for only this many of the latest versions. */
const versionsOnPhone = 12;

interface Columns {
  readonly width: number;
  readonly left: number;
  readonly right: number;
  readonly x: (version: number) => number;
}

export function trendPicture({ test, versions: all }: Trend): Html {
  return forEachScreen((isNarrow) => {
    const versions = isNarrow ? all.slice(-versionsOnPhone) : all;
    const [left, room] = isNarrow ? [12, phoneWidth] : [200, frame.right - 200];
    const step = Math.min(maxWidth, Math.max(minWidth, room / versions.length));
    const right = left + step * versions.length;
    const columns = { width: right + 16, left, right, x: (i: number) => place(left + step * (i + 0.5)) };
    const top = 44;
    const shown = measures.filter(({ of }) =>
      versions.some(({ runs }) => runs.some((run) => of(run) !== undefined)),
    );
    const bottom = top + shown.length * laneHeight;
    const content = html`${versions.map((version, i) => changeLine(version, columns.x(i), bottom))}
${versions.map((version, i) => verdictMark(version, columns.x(i)))}
${shown.map((measure, lane) => measureLane(measure, versions, columns, top + lane * laneHeight, isNarrow))}
${versionLabels(versions, columns, step, bottom + 16)}`;
    return picture(
      `Verdicts and measurements by version: ${test}`,
      columns.width,
      bottom + 24,
      content,
      isNarrow,
    );
  });
}

function changeLine({ changes }: TestedVersion, x: number, bottom: number): Html | undefined {
  const [change] = changes;
  return (
    change &&
    html`<path d="M${x} 26V${bottom}" stroke-width="1.5" stroke-dasharray="5 3" ${paint({ stroke: change.isBetter ? 'good' : 'bad' })}/>`
  );
}

/** An icon for the worst verdict among the version's runs. */
function verdictMark({ name, runs }: TestedVersion, x: number): Html {
  const worst = (['violation', 'unknown'] as const).find((each) =>
    runs.some(({ conclusion }) => conclusion === each),
  );
  const look = conclusionLooks[worst ?? 'valid'];
  return html`<g transform="translate(${x - iconSize / 2} 8)"><title>${name}: ${look.word}</title>${icon(look, iconSize)}</g>`;
}

/** A dot for each run, and a line through the medians. */
function measureLane(
  { title, of, text }: Measure,
  versions: readonly TestedVersion[],
  { left, right, x }: Columns,
  top: number,
  isNarrow: boolean,
): Html {
  const values = versions.map(({ runs }) => runs.flatMap((run) => of(run) ?? []));
  const max = Math.max(...values.flat());
  const [above, base] = [top + 20, top + laneHeight - 6];
  const y = (value: number): number => place(base - (value / (max || 1)) * (base - above));
  const line = values.flatMap((versionValues, i) =>
    versionValues.length === 0 ? [] : [`${x(i)} ${y(medianOf(versionValues))}`],
  );
  const label = isNarrow
    ? html`<text x="${left}" y="${top + 12}" ${paint({ fill: 'text' })}>${title}, up to ${text(max)}</text>`
    : html`<text x="${left - 12}" y="${above + 14}" text-anchor="end" ${paint({ fill: 'text' })}>${title}</text>
<text x="${left - 12}" y="${above + 30}" text-anchor="end" font-size="11" ${paint({ fill: 'muted' })}>up to ${text(max)}</text>`;
  return html`${label}
<path d="M${left} ${base}H${right}" fill="none" ${paint({ stroke: 'grid' })}/>
<path d="${pathData([`M${line.join('L')}`])}" fill="none" stroke-width="1.8" ${paint({ stroke: 'text' })}/>
${values.map((versionValues, i) => versionValues.map((value) => html`<circle cx="${x(i)}" cy="${y(value)}" r="3.5" fill-opacity="0.5" ${paint({ fill: 'ok' })}><title>${versions[i]?.name}: ${text(value)}</title></circle>`))}`;
}

/** Labels as many versions as fit, those with changes first. */
function versionLabels(versions: readonly TestedVersion[], { x }: Columns, step: number, y: number): Html {
  const room = Math.max(step, 64) / characterWidth;
  const named: number[] = [];
  const order = [...versions.keys()].sort(
    (a, b) => (versions[b]?.changes.length ?? 0) - (versions[a]?.changes.length ?? 0) || b - a,
  );
  for (const i of order) if (named.every((other) => Math.abs(other - i) * step >= 64)) named.push(i);
  return html`<g font-size="11" text-anchor="middle" ${paint({ fill: 'muted' })}>${named.map((i) => html`<text x="${x(i)}" y="${y}">${fitting(versions[i]?.name ?? '', Math.floor(room))}</text>`)}</g>`;
}
