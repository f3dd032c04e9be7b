// Draws faults in a picture over time: a lane at the top for each fault, with its name, and shading through everything below.

import { durationText } from '../../../checkers/time-text.ts';
import { escaped, Html, html, svgProse } from '../escape.ts';
import { faultColor, paint } from '../palette.ts';
import { place } from './time-axis.ts';

const laneHeight = 18;
const characterWidth = 6.2;

/** The period during which a fault was active, in nanoseconds. */
export interface Band {
  readonly name: string;
  readonly colour: string;
  readonly targets: readonly string[];
  readonly from: number;
  readonly to: number;
  /** It is drawn as an outline. */
  readonly hasNoEffect?: boolean;
  /** If the targets changed meanwhile, each stage gets its own bar. */
  readonly stages?: readonly Pick<Band, 'from' | 'to' | 'targets'>[];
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
export function faultBands(bands: readonly Band[], placement: BandPlacement, isShaded = true): Html {
  const spans = bands.flatMap((band) => {
    // A picture may show only a part of the time.
    const shown = band.stages?.filter(({ from, to }) => placement.x(to) > placement.x(from)) ?? [];
    return shown.length === 0 ? [band] : shown.map((stage) => ({ ...band, ...stage }));
  });
  const names = laneNames(spans);
  // If one bar is too short for its name, all names are next to the lanes, for a consistent look.
  const namesBeside = spans.some((span) => !laneLabel(span, placement).startsWith(span.name));
  return html`${isShaded ? spans.filter((span) => !span.hasNoEffect).map((span) => shade(span, placement)) : undefined}${names.map(
    (name, lane) => {
      const top = placement.top + lane * laneHeight;
      const bars = spans.filter((span) => span.name === name);
      return html`${namesBeside ? laneName(name, bars, top, placement) : undefined}
${bars.map((span) => laneBar(span, top, placement))}`;
    },
  )}`;
}

/** Left of the lane. In a picture without such a margin, it is in the first gap between the bars that is wide enough. */
function laneName(
  name: string,
  bars: readonly Band[],
  top: number,
  placement: BandPlacement,
): Html | undefined {
  const { left, right, x } = placement;
  const text = fitting(name, 17);
  const width = text.length * characterWidth + 8;
  const isFree = (end: number): boolean =>
    end - width >= 0 && end <= right && bars.every(({ from, to }) => x(from) >= end || x(to) <= end - width);
  const ends = [left, ...bars.flatMap(({ from, to }) => [x(from), x(to) + width + 4])];
  const end = ends.find(isFree);
  if (end === undefined) return undefined;
  return html`<text x="${place(end - 8)}" y="${top + 13}" text-anchor="end" font-size="11" ${paint({ fill: 'muted' })}>${svgProse(text)}</text>`;
}

function shade(span: Band, placement: BandPlacement): Html {
  const x = place(placement.x(span.from));
  const width = place(Math.max(1, placement.x(span.to) - placement.x(span.from)));
  const colour = faultColor(span.colour);
  return html`<rect x="${x}" y="${placement.top}" width="${width}" height="${placement.bottom - placement.top}" fill="${colour}" fill-opacity="0.1"/><path d="M${x} ${placement.top}V${placement.bottom}M${place(x + width)} ${placement.top}V${placement.bottom}" stroke="${colour}" stroke-opacity="0.35" fill="none"/>`;
}

/** The longest label that fits: `kill n2 n5`, `n2 n5`, `n2,5` or `2 nodes`. */
function laneLabel({ name, targets, from, to }: Band, placement: BandPlacement): string {
  const room = (placement.x(to) - placement.x(from) - 4) / characterWidth;
  const shorter = [
    targets.join(' '),
    targets.join(',').replaceAll(/,n(?=\d)/g, ','),
    ...(targets.length > 1 ? [`${targets.length} nodes`] : []),
  ];
  return [[name, ...targets].join(' '), ...shorter].find((label) => label.length <= room) ?? '';
}

function laneBar(span: Band, top: number, placement: BandPlacement): Html {
  const x = placement.x(span.from);
  const width = Math.max(3, placement.x(span.to) - x);
  const tip = `${[span.name, ...span.targets].join(' ')}, ${durationText(span.to - span.from)}${span.hasNoEffect ? ', no effect' : ''}`;
  const look = span.hasNoEffect ? html`fill-opacity="0" stroke-dasharray="2 2"` : html`fill-opacity="0.38"`;
  return html`<g><title>${tip}</title><rect x="${place(x)}" y="${top + 2}" width="${place(width)}" height="${laneHeight - 4}" rx="3" fill="${faultColor(span.colour)}" ${look} stroke="${faultColor(span.colour)}"/><text x="${place(x + 3)}" y="${top + 13}" font-size="11" ${paint({ fill: 'text' })}>${svgProse(laneLabel(span, placement))}</text></g>`;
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
