// Draws the operations on one key as Porcupine does: events in order rather than to scale, so that every bar has room for its
// label, and a line through the linearization points.

import { plural } from '../../checkers/plural.ts';
import { momentText } from '../../checkers/time-text.ts';
import { type Html, html, svgProse } from '../html/escape.ts';
import { paint } from '../html/palette.ts';
import { faultBands, fitting, lanesHeight } from '../html/pictures/fault-bands.ts';
import {
  drawing,
  gridLines,
  pathData,
  place,
  rowNamesBackground,
  withRowNames,
} from '../html/pictures/time-axis.ts';
import { cross } from '../html/pictures/violation-marks.ts';
import type { KeyHistory } from './key-history.ts';
import { operationLabel, operationSentence } from './operation-labels.ts';
import type { Operations } from './operations.ts';
import { processName } from './process-names.ts';
import { maxLanes, maxRows, rowsBy } from './rows.ts';
import { threadsOf } from './threads.ts';

const rowHeight = 34;
const barHeight = 20;
const eventGap = 12;
const characterWidth = 6.7;
const maxNameLength = 28;
const nameCharacterWidth = 6;
const timeLabelGap = 160;

interface Bar {
  readonly op: number;
  readonly label: string;
  readonly row: number;
  from: number;
  to: number;
}

export function keyPicture(
  history: KeyHistory,
  selected: number | undefined,
  matches: (op: number) => boolean,
): Html {
  const { operations, shown } = history;
  const { spans } = operations.data;
  const threads = threadsOf(operations, maxRows);
  // The open call of a replaced client overlaps the later calls of its thread.
  const { lane } = rowsBy('thread', operations);
  const threadOf = (op: number): number => threads[op]! * maxLanes + lane[op]!;
  const rows = [...new Set(shown.map(threadOf))].sort((a, b) => a - b);
  const bars = shown.map(
    (op): Bar => ({
      op,
      label: operationLabel(operations, op, 24),
      row: rows.indexOf(threadOf(op)),
      from: 0,
      to: 0,
    }),
  );
  const titles = rows.map((thread) => {
    const own = shown.filter((op) => threadOf(op) === thread);
    return fitting(processName(operations, own, selected, maxNameLength) ?? '', maxNameLength);
  });
  const namesWidth = 14 + nameCharacterWidth * Math.max(10, ...titles.map(({ length }) => length));
  const events = placeEvents(bars, operations, namesWidth);
  const width = Math.ceil(Math.max(...bars.map(({ to }) => to))) + 40;
  const [first = 0, last = 0] = [events[0]?.nanos, events.at(-1)?.nanos];
  const bands = spans
    .map((span) => ({ ...span, from: span.from * 1000, to: span.to * 1000 }))
    .filter(({ from, to }) => to >= first && from <= last);
  const top = 8 + lanesHeight(bands);
  const bottom = top + rows.length * rowHeight;
  const y = (row: number): number => top + (row + 0.5) * rowHeight;
  const x = (nanos: number): number => events.find((event) => event.nanos >= nanos)?.x ?? width;
  let labeled = -Infinity;
  const marks = events.flatMap((event) => {
    if (event.x < Math.max(namesWidth + 30, labeled + timeLabelGap)) return [];
    labeled = event.x;
    return [{ x: event.x, text: momentText(event.nanos) }];
  });
  const content = html`${gridLines(marks, { top, bottom, width })}
${faultBands(bands, { left: namesWidth, right: width, top: 2, bottom, x })}
${linearizationLine(history, bars, y)}
${bars.map((bar) => barPicture(history, bar, y(bar.row), bar.op === selected, !matches(bar.op)))}`;
  const lanes = [...new Set(bands.map(({ name }) => name))];
  const name = (text: string, at: number): Html =>
    html`<text x="${namesWidth - 8}" y="${at}">${svgProse(text)}</text>`;
  const names = html`${rowNamesBackground(namesWidth, 0, bottom + 24)}<g text-anchor="end" font-size="11" ${paint({ fill: 'text' })}>${lanes.map((text, lane) => name(text, 15 + lane * 18))}${titles.map((title, row) => name(title, y(row) + 4))}</g>`;
  return withRowNames(
    drawing(`${plural(bars.length, 'operation')} in event order`, width, bottom + 24, content),
    drawing('Row names', namesWidth, bottom + 24, names),
  );
}

/** Sets the ends of the bars, and returns all events from left to right. */
function placeEvents(
  bars: readonly Bar[],
  operations: Operations,
  left: number,
): { nanos: number; x: number }[] {
  // Times can be equal, so events are ordered by their index in the history.
  const { step, span } = operations.columns;
  let index = 0;
  const indexes = Float64Array.from(step, (distance) => (index += distance));
  const events = bars
    .flatMap((bar) => {
      const at = indexes[bar.op]!;
      const invocation = { bar, at, isEnd: false };
      return operations.isCompleted(bar.op)
        ? [invocation, { bar, at: at + span[bar.op]!, isEnd: true }]
        : [invocation];
    })
    .sort((a, b) => a.at - b.at);
  let x = left;
  return events.map(({ bar, isEnd }) => {
    x += eventGap;
    if (isEnd) bar.to = x = Math.max(x, bar.to);
    else [bar.from, bar.to] = [x, Math.round(x + bar.label.length * characterWidth + 12)];
    return { x, nanos: (isEnd ? operations.end : operations.begin)[bar.op]! * 1000 };
  });
}

/** Each point is in the middle of the range that its bar and the order allow. */
function linearizationLine(history: KeyHistory, bars: readonly Bar[], y: (row: number) => number): Html {
  const barOf = new Map(bars.map((bar) => [bar.op, bar]));
  const ordered = (history.linearization?.operations ?? []).flatMap((op) =>
    history.isIllegal(op) ? [] : (barOf.get(op) ?? []),
  );
  let [min, max] = [-Infinity, Infinity];
  const earliest = ordered.map(({ from }) => (min = Math.max(min + 2, from + 2)));
  // An operation with an unknown outcome may take effect after its bar ends.
  const endOf = ({ op, to }: Bar): number => (history.operations.outcome(op) === 'info' ? Infinity : to);
  const latest = [...ordered]
    .reverse()
    .map((bar) => (max = Math.min(max - 2, endOf(bar) - 2)))
    .reverse();
  const points = ordered.map((bar, i) => ({
    bar,
    x: place(Number.isFinite(latest[i]) ? (earliest[i]! + latest[i]!) / 2 : earliest[i]!),
    y: y(bar.row) + barHeight / 2 + 1,
  }));
  const line = points.map((point, i) => `${i === 0 ? 'M' : 'L'}${point.x} ${point.y}`);
  const late = points
    .filter(({ bar, x }) => x > bar.to)
    .map((point) => `M${point.bar.to} ${point.y}H${point.x}`);
  return html`<path d="${pathData(late)}" fill="none" stroke-dasharray="4 3" ${paint({ stroke: 'info' })}/>
<g fill="none" stroke-linecap="round" ${paint({ stroke: 'text' })}><path d="${pathData(line)}" stroke-opacity="0.45"/><path data-points="${points.length}" d="${pathData(points.map((point) => `M${point.x} ${point.y + 2}h.1`))}" stroke-width="7"/></g>`;
}

function barPicture(
  history: KeyHistory,
  { op, label, from, to }: Bar,
  y: number,
  isSelected: boolean,
  isFaint: boolean,
): Html {
  const { operations } = history;
  const outcome = operations.outcome(op);
  const isIllegal = history.isIllegal(op);
  const color = isIllegal ? 'bad' : outcome;
  const isSuspect = history.suspects.has(op);
  const [top, bottom] = [y - barHeight / 2, y + barHeight / 2];
  const neck = outcome === 'info' ? to - 7 : to;
  return html`<g data-op="${op}"${isFaint ? html` opacity="0.25"` : undefined}><title>${operationSentence(operations, op)}. ${history.stateText(op)}</title><path d="M${from} ${top}H${neck}L${to} ${y}L${neck} ${bottom}H${from}Z" stroke-width="${isSuspect ? 2.5 : 1}" stroke-dasharray="${outcome === 'info' ? '4 3' : 'none'}" ${paint({ fill: `${color}Tint`, stroke: isSuspect ? 'bad' : color })}/><text x="${from + 5}" y="${y + 4}" font-family="ui-monospace, monospace" font-size="11" ${paint({ fill: 'text' })}>${svgProse(label)}</text>${
    isSelected
      ? html`<rect data-selected x="${from - 4}" y="${top - 4}" width="${to - from + 8}" height="${barHeight + 8}" rx="4" fill="none" stroke-width="2" ${paint({ stroke: 'accent' })}/>`
      : undefined
  }${isIllegal ? cross(to, top) : undefined}</g>`;
}
