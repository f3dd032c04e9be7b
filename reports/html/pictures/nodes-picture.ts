// Draws the state of each node over time, with lanes for its process, leadership, network and clock.

import { momentText } from '../../../checkers/time-text.ts';
import { type Html, html, svgProse } from '../escape.ts';
import { legend } from '../legend.ts';
import { type Color, paint } from '../palette.ts';
import { fitting, lanesHeight } from './fault-bands.ts';
import { picture, place, type TimeAxis, timeGrid } from './time-axis.ts';
import { bandsInView, deadlineInView, isInView, type TimeView } from './time-view.ts';
import { type Mark, violationMarks, type WrongBand, wrongBand, wrongBandLegend } from './violation-marks.ts';

const laneHeight = 16;
const barHeight = 13;
const gap = 10;
const headingHeight = 18;
/** The room for the names of the lanes, and the width of a character in a node's name. */
const laneNamesWidth = 56;
const nameCharacterWidth = 7.5;
const lanes = ['process', 'version', 'leader', 'network', 'clock', 'other'] as const;

type StateKind = 'leader' | 'dead' | 'paused' | 'cut-off' | 'links' | 'clock' | 'version' | 'other';
type EventKind = 'crash' | 'removed' | 'added' | 'unconfirmed';

interface BarLook {
  readonly lane: (typeof lanes)[number];
  readonly fill: Color;
  readonly stroke: Color;
  readonly meaning: string;
}

/** No two states share a color. */
export const stateLooks: Readonly<Record<StateKind, BarLook>> = {
  leader: { lane: 'leader', fill: 'goodTint', stroke: 'good', meaning: 'leader' },
  dead: { lane: 'process', fill: 'badTint', stroke: 'bad', meaning: 'down' },
  paused: { lane: 'process', fill: 'okTint', stroke: 'ok', meaning: 'paused' },
  'cut-off': { lane: 'network', fill: 'orangeTint', stroke: 'info', meaning: 'cut off from the majority' },
  links: {
    lane: 'network',
    fill: 'yellowTint',
    stroke: 'yellow',
    meaning: 'some links cut or slow',
  },
  clock: { lane: 'clock', fill: 'tealTint', stroke: 'teal', meaning: 'clock skewed' },
  version: { lane: 'version', fill: 'violetTint', stroke: 'violet', meaning: 'software version' },
  other: { lane: 'other', fill: 'pinkTint', stroke: 'pink', meaning: 'other fault' },
};

/** `outline` is a path that starts at the mark's center. */
const eventLooks: Readonly<Record<EventKind, { outline: string; fill: Color; meaning: string }>> = {
  crash: {
    outline: 'm0 -3l4 -4l3 3l-4 4l4 4l-3 3l-4 -4l-4 4l-3 -3l4 -4l-4 -4l3 -3z',
    fill: 'bad',
    meaning: 'crash',
  },
  removed: { outline: 'm-6 -6h12l-6 12z', fill: 'violet', meaning: 'removed from the cluster' },
  added: { outline: 'm-6 6h12l-6 -12z', fill: 'violet', meaning: 'added to the cluster' },
  unconfirmed: { outline: 'm0 -6l6 6l-6 6l-6 -6z', fill: 'muted', meaning: 'unconfirmed membership change' },
};

export interface Bar {
  readonly kind: keyof typeof stateLooks;
  readonly text: string;
  /** Shown if the text does not fit. */
  readonly short?: string | undefined;
  readonly from: number;
  readonly to: number;
}

interface NodeRow {
  readonly node: string;
  readonly heading?: string | undefined;
  readonly bars: readonly Bar[];
  readonly events: readonly { readonly kind: EventKind; readonly time: number; readonly text: string }[];
}

export interface NodesPicture {
  readonly kind: 'nodes';
  readonly rows: readonly NodeRow[];
  /** When each violation became certain, in nanoseconds. */
  readonly marks: readonly Mark[];
  readonly wrong: WrongBand | undefined;
}

function kindsIn(rows: readonly NodeRow[]): ReadonlySet<Bar['kind']> {
  return new Set(rows.flatMap(({ bars }) => bars.map(({ kind }) => kind)));
}

export function nodesLegend({ rows, wrong }: NodesPicture): Html {
  const kinds = kindsIn(rows);
  const used = Object.entries(stateLooks).flatMap(([kind, look]) =>
    kinds.has(kind as Bar['kind']) ? look : [],
  );
  const marked = [...new Set(rows.flatMap(({ events }) => events.map(({ kind }) => kind)))];
  return legend([
    ...used.map((look) => [box(look, 1, 3, 28), look.meaning] as const),
    ...marked.map((kind) => [eventMark(kind, 15, 9), eventLooks[kind].meaning] as const),
    ...wrongBandLegend(wrong),
  ]);
}

export function nodesPicture({ rows: all, marks, wrong }: NodesPicture, view: TimeView): Html {
  const { axis } = view;
  const kinds = [...kindsIn(all)];
  const drawn = lanes.filter(
    (lane) => lane === 'process' || kinds.some((kind) => stateLooks[kind].lane === lane),
  );
  const rows = all.map((row) => ({
    ...row,
    bars: row.bars.filter(({ from, to }) => isInView(view, from, to)),
    events: row.events.filter(({ time }) => isInView(view, time)),
  }));
  const top = 28 + lanesHeight(view.bands);
  // A name that does not fit beside the lanes gets a line of its own.
  const nameHeight = rows.some(({ node }) => node.length * nameCharacterWidth > axis.left - laneNamesWidth)
    ? laneHeight
    : 0;
  const stride = nameHeight + drawn.length * laneHeight + gap;
  const endOf = (count: number) =>
    top +
    count * stride +
    rows.slice(0, count).filter(({ heading }) => heading !== undefined).length * headingHeight;
  const bottom = endOf(rows.length);
  const content = html`${timeGrid(axis, top, bottom)}
${bandsInView(view, 18, bottom, false)}
${rows.map(({ node, heading, bars, events }, row) => {
  const y = endOf(row + 1) - stride + nameHeight + gap / 2;
  return html`${heading && html`<text x="0" y="${endOf(row) + 15}" font-size="11" ${paint({ fill: 'muted' })}>${svgProse(heading)}</text>`}<path d="M0 ${endOf(row + 1)}H${axis.right}" fill="none" ${paint({ stroke: 'grid' })}/><text x="8" y="${y - nameHeight + 10}" font-size="12.5" font-weight="600" ${paint({ fill: 'text' })}>${svgProse(fitting(node, 64))}</text>
${drawn.map((lane, i) => html`<text x="${axis.left - 8}" y="${y + i * laneHeight + 10}" text-anchor="end" font-size="10" ${paint({ fill: 'muted' })}>${lane}</text>`)}
<path d="M${axis.left} ${y + barHeight / 2}H${axis.right}" fill="none" stroke-width="2" ${paint({ stroke: 'edge' })}/>
${bars.map((bar) => barPicture(bar, axis, y + drawn.indexOf(stateLooks[bar.kind].lane) * laneHeight))}${events.map(({ kind, time, text }) => html`<g><title>${text}, at about ${momentText(time, 2)}</title>${eventMark(kind, place(axis.x(time)), y + barHeight / 2)}</g>`)}`;
})}
${wrongBand(wrong, axis, bottom)}${violationMarks(
  marks.filter(({ x }) => isInView(view, x)).map((mark) => ({ ...mark, x: axis.x(mark.x) })),
  bottom,
)}${deadlineInView(view, bottom)}`;
  return picture(`${rows.length} nodes over the run: ${drawn.join(', ')}`, axis.width, bottom + 24, content);
}

function barPicture({ kind, text, short = text, from, to }: Bar, axis: TimeAxis, y: number): Html {
  const x = place(axis.x(from));
  const width = place(Math.max(2, axis.x(to) - x));
  const shown = [text, short].find((each) => each.length * 5.8 + 6 <= width);
  return html`<g><title>${text}, ${momentText(from, 2)} to ${momentText(to, 2)}</title>${box(stateLooks[kind], x, y, width)}${shown && html`<text x="${x + 4}" y="${y + 10}" font-size="10" ${paint({ fill: 'text' })}>${svgProse(shown)}</text>`}</g>`;
}

function box({ fill, stroke }: BarLook, x: number, y: number, width: number): Html {
  return html`<rect x="${x}" y="${y}" width="${width}" height="${barHeight}" rx="2" ${paint({ fill, stroke })}/>`;
}

function eventMark(kind: EventKind, x: number, y: number): Html {
  const { outline, fill } = eventLooks[kind];
  return html`<path d="M${x} ${y}${outline}" ${paint({ fill })}/>`;
}
