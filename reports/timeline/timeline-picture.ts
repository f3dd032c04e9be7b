// Draws operations over time: a row for each thread, key or node, with faults shaded through all rows. The report contains the
// first pictures, and the page's script draws all others.
// A few operations are drawn as bars. With many operations, each column of pixels shows the worst outcome in it, so that no
// failure is hidden.

import { plural } from '../../checkers/plural.ts';
import { momentText } from '../../checkers/time-text.ts';
import { type Html, html, svgProse } from '../html/escape.ts';
import { type Color, paint } from '../html/palette.ts';
import { faultBands, lanesHeight } from '../html/pictures/fault-bands.ts';
import { drawing, frame, pathData, place, timeGrid } from '../html/pictures/time-axis.ts';
import { deadlineMark, violationMarks, wrongBand } from '../html/pictures/violation-marks.ts';
import { keyText } from '../text/operation-text.ts';
import { withoutMiddle } from '../text/safe-text.ts';
import { markLanes, markLanesHeight } from './mark-lanes.ts';
import { operationLabel, operationSentence } from './operation-labels.ts';
import { type Operations, type OutcomeName, outcomes } from './operations.ts';
import { processName } from './process-names.ts';
import { maxRows, type Rows } from './rows.ts';
import { type TimelineScale, timelineScale, type Window } from './timeline-scale.ts';

export interface TimelineView extends Window {
  readonly rows: Rows;
  readonly firstRow?: number;
  /** Pixels. */
  readonly width?: number;
  /** Whether an operation matches the search. Others are faint, or omitted if there are many. */
  readonly matches?: (op: number) => boolean;
  readonly selected?: number;
  /** A part of the run to frame, which another picture shows enlarged. */
  readonly framed?: Window;
}

/** More operations than this are drawn as columns of pixels. */
const maxBars = 800;
const columnWidth = 2;
/** The width of a character in the label of a bar. */
const characterWidth = 6.1;
const titleCharacterWidth = 6.4;
/** Pixels above the fault lanes, for the marks of violations. */
const headerHeight = 18;

export function timelinePicture(operations: Operations, view: TimelineView): Html {
  const { rows, firstRow = 0, width = frame.width, framed } = view;
  const { spans, violations, deadline, wrong } = operations.data;
  const scale = timelineScale(operations, view, width);
  const count = Math.min(maxRows, rows.names.length - firstRow);
  const bands = spans
    .filter(({ from, to }) => to >= view.from && from <= view.to)
    .map((span) => ({ ...span, from: span.from * 1000, to: span.to * 1000 }));
  const nodeMarks = operations.data.marks.filter(({ from, to }) => to >= view.from && from <= view.to);
  const top = headerHeight + 4 + lanesHeight(bands) + markLanesHeight(nodeMarks);
  const defaultHeight = rows.lanes === 1 ? (count > 16 ? 19 : 25) : Math.min(72, 13 * rows.lanes);
  const rowHeight = framed === undefined ? defaultHeight : Math.max(5, Math.min(14, 160 / count));
  const bottom = top + count * rowHeight;
  const layout: Layout = { operations, view, scale, top, rowHeight, firstRow, count };
  const drawn = operations.between(view.from, view.to, (op) => {
    const row = (rows.row[op] as number) - firstRow;
    return row >= 0 && row < count;
  });
  const marks = violations.flatMap(({ operations: [culprit], sentence }) => {
    const at = culprit === undefined ? Number.NaN : (operations.end[culprit] as number);
    return at >= view.from && at <= view.to ? [{ x: scale.time(at), sentence }] : [];
  });
  const hasDeadline = deadline !== undefined && deadline.at >= view.from && deadline.at <= view.to;
  const content = html`${timeGrid(scale.axis, top, bottom, width)}
${faultBands(bands, { left: scale.left, right: scale.right, top: headerHeight, bottom, x: (nanos) => scale.time(nanos / 1000) })}
${markLanes(nodeMarks, scale, headerHeight + lanesHeight(bands))}
${rowTitles(layout, rows.kind === 'thread' ? processNames(layout, drawn) : rows.names.slice(firstRow, firstRow + count))}
${framed === undefined && drawn.length <= maxBars ? bars(layout, drawn) : columns(layout, drawn)}
${framed === undefined ? highlights(layout) : frameAround(layout, drawn, framed, bottom)}${wrongBand(wrong, scale.axis, bottom)}${violationMarks(marks, bottom)}${hasDeadline ? deadlineMark({ x: scale.time(deadline.at), sentence: deadline.sentence }, bottom) : undefined}`;
  const label = `Timeline of ${plural(drawn.length, 'operation')} in ${plural(count, 'row')}, ${momentText(view.from * 1000)} to ${momentText(view.to * 1000)}`;
  return drawing(label, width, Math.ceil(bottom) + 24, content);
}

interface Layout {
  readonly operations: Operations;
  readonly view: TimelineView;
  readonly scale: TimelineScale;
  readonly top: number;
  readonly rowHeight: number;
  readonly firstRow: number;
  readonly count: number;
}

function processNames(
  { operations, view, scale, firstRow, count }: Layout,
  drawn: readonly number[],
): string[] {
  const rows = Array.from({ length: count }, (): number[] => []);
  for (const op of drawn) rows[(view.rows.row[op] as number) - firstRow]?.push(op);
  return rows.map(
    (ops, i) =>
      processName(operations, ops, view.selected, titleRoom(scale)) ?? view.rows.names[firstRow + i] ?? '',
  );
}

/** In characters. */
function titleRoom({ left }: TimelineScale): number {
  return Math.floor((left - 10) / titleCharacterWidth);
}

function rowTitles({ scale, top, rowHeight }: Layout, names: readonly string[]): Html {
  const lines = names.map((_, i) => `M${scale.left} ${place(top + (i + 1) * rowHeight)}H${scale.right}`);
  const size = Math.min(11.5, rowHeight);
  return html`<path d="${pathData(lines)}" fill="none" ${paint({ stroke: 'grid' })}/>
<g text-anchor="end" font-size="${size}" ${paint({ fill: 'text' })}>${names.map((name, i) =>
    rowHeight < 9
      ? undefined
      : html`<text x="${scale.left - 8}" y="${place(top + (i + 0.5) * rowHeight + size / 3)}">${svgProse(withoutMiddle(name, titleRoom(scale)))}</text>`,
  )}</g>`;
}

interface Box {
  readonly x: number;
  readonly y: number;
  readonly width: number;
  readonly height: number;
}

function boxOf({ view: { rows }, scale, top, rowHeight, firstRow }: Layout, op: number): Box {
  const lane = (rowHeight - 4) / rows.lanes;
  const x = place(scale.begin(op));
  return {
    x,
    y: place(top + ((rows.row[op] as number) - firstRow) * rowHeight + 2 + (rows.lane[op] as number) * lane),
    width: place(Math.max(2, scale.end(op) - x)),
    height: place(lane - 1),
  };
}

const dashes: Readonly<Record<OutcomeName, string>> = { ok: '', fail: '', info: '4 3' };

/** Labels go inside the bars, or after them where there is room. */
function bars(layout: Layout, drawn: readonly number[]): Html[] {
  const { rows } = layout.view;
  const nextLeft = new Map<number, number>();
  const shown = [...drawn].reverse().map((op) => {
    const box = boxOf(layout, op);
    const lane = (rows.row[op] as number) * 256 + (rows.lane[op] as number);
    const room = (nextLeft.get(lane) ?? layout.scale.right) - box.x - box.width;
    nextLeft.set(lane, box.x);
    const key = rows.kind === 'key' ? undefined : layout.operations.key(op);
    const label = box.height < 11 ? '' : operationLabel(layout.operations, op, 16);
    const text = key === undefined || label === '' ? label : `${keyText(key, 12)}: ${label}`;
    const needed = text.length * characterWidth + 8;
    const x = needed <= box.width ? box.x + 5 : needed <= room ? box.x + box.width + 4 : undefined;
    return bar(layout, op, box, x === undefined ? undefined : { text, x });
  });
  return shown.reverse();
}

/** Each outcome has its own shape: ok is full and solid, failed is low, and unknown is dashed with an open end. */
function bar(
  { operations, view }: Layout,
  op: number,
  { x, y, width, height }: Box,
  label: { readonly text: string; readonly x: number } | undefined,
): Html {
  const outcome = operations.outcome(op);
  const low = outcome === 'fail' ? height / 2 : 0;
  const end = x + width;
  const neck = outcome === 'info' ? Math.max(x, end - 6) : end;
  const outline = `M${x} ${place(y + low)}H${place(neck)}L${place(end)} ${place(y + (height + low) / 2)}L${place(neck)} ${place(y + height)}H${x}Z`;
  const isFaint = view.matches?.(op) === false;
  return html`<g data-op="${op}"${isFaint ? html` opacity="0.2"` : undefined}><title>${operationSentence(operations, op)}</title><path d="${outline}" stroke-dasharray="${dashes[outcome]}" ${paint({ fill: `${outcome}Tint`, stroke: outcome })}/>${
    label === undefined || label.text === ''
      ? undefined
      : html`<text x="${place(label.x)}" y="${place(y + (outcome === 'fail' ? 8 : height / 2 + 3.5))}" font-family="ui-monospace, monospace" font-size="10" ${paint({ fill: 'text' })}>${svgProse(label.text)}</text>`
  }</g>`;
}

/** Frames around the selected operation and the operations of violations, so that they stay visible among many others. */
function highlights(layout: Layout): Html {
  const { operations, view, firstRow, count } = layout;
  const outline = (op: number, stroke: Color, padding: number): Html | undefined => {
    const row = (view.rows.row[op] as number) - firstRow;
    const isHidden =
      row < 0 || row >= count || operations.begin[op]! > view.to || operations.end[op]! < view.from;
    if (isHidden) return undefined;
    const { x, y, width, height } = boxOf(layout, op);
    return html`<rect x="${place(x - padding)}" y="${place(y - padding)}" width="${place(width + 2 * padding)}" height="${place(height + 2 * padding)}" rx="3" fill="none" stroke-width="2" pointer-events="none" ${paint({ stroke })}/>`;
  };
  const members = new Set(operations.data.violations.flatMap((found) => found.operations));
  return html`${[...members].map((op) => outline(op, 'bad', 1.5))}${view.selected === undefined ? undefined : outline(view.selected, 'accent', 4)}`;
}

/** The top and height of each outcome as shares of the row. Outcomes differ in height, so that color is not needed. */
const shapes: Readonly<Record<OutcomeName, readonly [top: number, height: number]>> = {
  ok: [0.25, 0.5],
  fail: [0.5, 0.5],
  info: [0, 1],
};
const columnColors: Readonly<Record<OutcomeName, Color>> = { ok: 'ok', fail: 'fail', info: 'infoMark' };

/** Draws the worst outcome in each column of each row. Equal neighbors are merged. */
function columns(layout: Layout, drawn: readonly number[]): Html {
  const { operations, view, scale, top, rowHeight, firstRow, count } = layout;
  const columnCount = Math.ceil((scale.right - scale.left) / columnWidth);
  const worst = new Uint8Array(columnCount * count);
  for (const op of drawn) {
    if (view.framed === undefined && view.matches?.(op) === false) continue;
    const row = ((view.rows.row[op] as number) - firstRow) * columnCount;
    const rank = (operations.columns.outcome[op] as number) + 1;
    const last = Math.min(columnCount - 1, Math.floor((scale.end(op) - scale.left) / columnWidth));
    for (let i = Math.floor((scale.begin(op) - scale.left) / columnWidth); i <= last; i++) {
      if ((worst[row + i] as number) < rank) worst[row + i] = rank;
    }
  }
  const commands: Record<OutcomeName, string[]> = { ok: [], fail: [], info: [] };
  for (let at = 0; at < worst.length;) {
    const row = Math.floor(at / columnCount);
    let next = at + 1;
    while (next < (row + 1) * columnCount && worst[next] === worst[at]) next++;
    const outcome = outcomes[(worst[at] as number) - 1];
    if (outcome !== undefined) {
      const [y, height] = shapes[outcome].map((share) => share * (rowHeight - 3)) as [number, number];
      const width = (next - at) * columnWidth;
      commands[outcome].push(
        `M${scale.left + (at - row * columnCount) * columnWidth} ${place(top + row * rowHeight + 1.5 + y)}h${width}v${place(height)}h${-width}z`,
      );
    }
    at = next;
  }
  return html`${outcomes.map((outcome) =>
    commands[outcome].length === 0
      ? undefined
      : html`<path d="${pathData(commands[outcome])}" ${paint({ fill: columnColors[outcome] })}/>`,
  )}`;
}

/** Frames the enlarged window, and marks search matches below the rows. */
function frameAround(
  { scale, top, view: { matches } }: Layout,
  drawn: readonly number[],
  { from, to }: Window,
  bottom: number,
): Html {
  const x = place(scale.time(from) - 2);
  const width = place(Math.max(6, scale.time(to) - scale.time(from) + 4));
  const found = new Set(matches && drawn.filter(matches).map((op) => Math.round(scale.begin(op))));
  const marks = [...found].map((at) => `M${at} ${place(bottom)}v6`);
  return html`<path class="matches s-accent" d="${pathData(marks)}" fill="none" stroke-width="2" stroke="#1f5fbf"/><rect class="frame s-text" x="${x}" y="${top - 1}" width="${width}" height="${place(bottom - top + 2)}" rx="3" fill="none" stroke-width="2" stroke="#161b26"/>`;
}
