// Draws faults in a picture over time: a lane at the top for each fault, with its name, and shading through everything below.

import { durationText } from '../../text/time-text.ts';
import { escaped, Html, html, svgProse } from '../escape.ts';
import { faultColor, paint } from '../palette.ts';
import { place } from './time-axis.ts';

const laneHeight = 18;

/** The period during which a fault was active, in nanoseconds. */
export interface Band {
  readonly name: string;
  readonly colour: string;
  readonly targets: readonly string[];
  readonly from: number;
  readonly to: number;
}

export interface BandPlacement {
  readonly left: number;
  readonly right: number;
  readonly top: number;
  readonly bottom: number;
  readonly x: (nanos: number) => number;
}

/** The height of the lanes, which the picture must reserve at the top. */
export function lanesHeight(spans: readonly Band[]): number {
  return laneNames(spans).length * laneHeight;
}

function laneNames(spans: readonly Band[]): string[] {
  return [...new Set(spans.map((span) => span.name))];
}

/** `isShaded`: whether the bands continue through the chart below the lanes. */
export function faultBands(spans: readonly Band[], at: BandPlacement, isShaded = true): Html {
  const names = laneNames(spans);
  // If one bar is too short for its name, all names are next to the lanes, for a consistent look.
  const beside = spans.some((span) => !laneLabel(span, at).startsWith(span.name));
  return html`${isShaded ? spans.map((span) => shade(span, at)) : undefined}${names.map((name, lane) => {
    const top = at.top + lane * laneHeight;
    const bars = spans.filter((span) => span.name === name);
    return html`${beside ? html`<text x="${at.left - 8}" y="${top + 13}" text-anchor="end" font-size="11" ${paint({ fill: 'muted' })}>${svgProse(fitting(name, 17))}</text>` : undefined}
${bars.map((span) => laneBar(span, top, at))}`;
  })}`;
}

function shade(span: Band, at: BandPlacement): Html {
  const x = place(at.x(span.from));
  const width = place(Math.max(1, at.x(span.to) - at.x(span.from)));
  const colour = faultColor(span.colour);
  return html`<rect x="${x}" y="${at.top}" width="${width}" height="${at.bottom - at.top}" fill="${colour}" fill-opacity="0.1"/><path d="M${x} ${at.top}V${at.bottom}M${place(x + width)} ${at.top}V${at.bottom}" stroke="${colour}" stroke-opacity="0.35" fill="none"/>`;
}

/** The longest label that fits: `kill n2 n5`, `n2 n5`, `n2,5`, `2 nodes` or `n2+1`. */
function laneLabel({ name, targets, from, to }: Band, at: BandPlacement): string {
  const room = (at.x(to) - at.x(from) - 4) / 6.2;
  const [first, ...others] = targets;
  const shorter =
    first === undefined
      ? []
      : [
          targets.join(' '),
          targets.join(',').replaceAll(/,n(?=\d)/g, ','),
          ...(others.length === 0 ? [] : [`${targets.length} nodes`, `${first}+${others.length}`]),
        ];
  return [[name, ...targets].join(' '), ...shorter].find((label) => label.length <= room) ?? '';
}

function laneBar(span: Band, top: number, at: BandPlacement): Html {
  const x = at.x(span.from);
  const width = Math.max(3, at.x(span.to) - x);
  const tip = `${[span.name, ...span.targets].join(' ')}, ${durationText(span.to - span.from)}`;
  return html`<g><title>${tip}</title><rect x="${place(x)}" y="${top + 2}" width="${place(width)}" height="${laneHeight - 4}" rx="3" fill="${faultColor(span.colour)}" fill-opacity="0.38" stroke="${faultColor(span.colour)}"/><text x="${place(x + 3)}" y="${top + 13}" font-size="11" ${paint({ fill: 'text' })}>${svgProse(laneLabel(span, at))}</text></g>`;
}

export function fitting(text: string, characters: number): string {
  return text.length <= characters ? text : `${text.slice(0, Math.max(1, characters - 1))}…`;
}

/** A small square with the fault's color, for tables and lists. */
export function swatch(colour: string): Html {
  return new Html(
    `<svg class="swatch" viewBox="0 0 12 12" width="12" height="12" aria-hidden="true"><rect x="0.5" y="0.5" width="11" height="11" rx="3" fill="${escaped(faultColor(colour))}" fill-opacity="0.45" stroke="${escaped(faultColor(colour))}"/></svg>`,
  );
}
