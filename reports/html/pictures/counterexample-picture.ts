// Draws the operations of a counterexample: a row for each process, and a bar for each operation from invocation to completion.
// Only the overlap of bars matters, so events are drawn in order at similar distances, with their times below.

import type { Counterexample } from '../../../checkers/counterexample.ts';
import type { Operation } from '../../../checkers/history/operation.ts';
import { momentText, sequenceLabels } from '../../../checkers/time-text.ts';
import { operationNumber } from '../../model/operations/operation-numbers.ts';
import { laidOut, nodesOfProcess } from '../../model/violation/text-diagram.ts';
import { keyText, operationText, outcomeOf } from '../../text/operation-text.ts';
import type { PictureInput } from '../../violations/violation-kinds.ts';
import { type Html, html, svgProse } from '../escape.ts';
import { operationAddress } from '../operation-links.ts';
import { type Color, paint } from '../palette.ts';
import { faultBands, fitting, lanesHeight } from './fault-bands.ts';
import { forEachScreen, linkedPicture, place, rowNamesBackground } from './time-axis.ts';
import { cross } from './violation-marks.ts';

interface Layout {
  /**
   * The width of the left column, which holds the process and node names unless they are above their rows.
   */
  readonly gutter: number;
  readonly rowHeight: number;
}

const defaultLayout: Layout = { gutter: 92, rowHeight: 58 };
const narrow: Layout = { gutter: 14, rowHeight: 66 };
const narrowNamesWidth = 300;
const barHeight = 32;
const characterWidth = 7.6;
/** The width of a character in the name of a process. */
const boldWidth = 7.2;

interface Bar {
  readonly operation: Operation;
  readonly number: number;
  readonly label: string;
  readonly address: string;
  readonly from: number;
  readonly to: number;
  /** The middle of its row. */
  readonly y: number;
}

interface Event {
  readonly x: number;
  readonly y: number;
  readonly time: number;
}

/** The arrow to the culprit starts at `arrowFrom`, by default at the last operation that had completed before. */
export function counterexamplePicture(
  counterexample: Counterexample,
  input: PictureInput,
  arrowFrom?: number,
): Html {
  return forEachScreen((isNarrow) => diagram(counterexample, input, isNarrow, arrowFrom));
}

function diagram(
  counterexample: Counterexample,
  { operations, history, bands }: PictureInput,
  isNarrow: boolean,
  arrowFrom: number | undefined,
): Html {
  const { rowHeight } = isNarrow ? narrow : defaultLayout;
  const processes = [...new Set(operations.map(({ process }) => process))];
  const longestName = Math.max(...processes.map((process) => nameOf(process).length));
  const gutter = isNarrow ? narrow.gutter : Math.max(defaultLayout.gutter, 14 + longestName * boldWidth);
  const times = operations.flatMap(({ invokedAt, completedAt }) =>
    [invokedAt, completedAt].filter(Number.isFinite).map((at) => history.time(at)),
  );
  const labels = labelsOf(operations, isNarrow);
  // A bar has room for its badge and its label, and events are far enough apart for their times.
  const hasBadge = (id: number): boolean =>
    id === counterexample.culprit || rankOf(id, counterexample) !== -1;
  const widths = new Map(
    [...labels].map(([id, label]) => [id, Math.max(11, label.length + (hasBadge(id) ? 5 : 1))]),
  );
  const gap = Math.max(8, momentText(Math.max(...times)).length) * 0.85 + 1.8;
  const { begin, end, right } = laidOut(operations, widths, gap);
  const x = (column: number): number => place(gutter + 14 + column * characterWidth);
  const active = bands.filter((span) => span.from <= Math.max(...times) && span.to >= Math.min(...times));
  const top = 10 + lanesHeight(active);
  const bottom = top + processes.length * rowHeight + 8;
  const width = Math.ceil(Math.max(x(right) + 24, gutter + 300));
  const middleOf = (process: number): number => top + (processes.indexOf(process) + 0.5) * rowHeight;
  const bars = operations.map((operation): Bar => {
    const { id, process } = operation;
    return {
      operation,
      number: operationNumber(history, id),
      label: labels.get(id) ?? '',
      address: operationAddress(history, id),
      from: x(begin.get(id) ?? 0),
      to: x(end.get(id) ?? right),
      y: middleOf(process),
    };
  });
  const events = bars
    .flatMap(({ operation: { invokedAt, completedAt }, from, to, y }): Event[] => [
      { x: from, y, time: history.time(invokedAt) },
      ...(Number.isFinite(completedAt) ? [{ x: to, y, time: history.time(completedAt) }] : []),
    ])
    .sort((a, b) => a.x - b.x);
  const spans = active.flatMap((band) => [band, ...(band.stages ?? [])]);
  const faultTimes = [...new Set(spans.flatMap(({ from, to }) => [from, to]))];
  /** Spaces the faults between two events evenly, so that a short one stays visible. Times outside all events are at the edge. */
  const xOfTime = (nanos: number): number => {
    const next = events.findIndex(({ time }) => time >= nanos);
    const [before, after] = [events[next - 1], events[next]];
    if (after === undefined) return width;
    if (before === undefined) return gutter;
    const between = faultTimes.filter((time) => before.time < time && time < after.time);
    const fraction = (between.filter((time) => time < nanos).length + 1) / (between.length + 1);
    return before.x + fraction * (after.x - before.x);
  };
  const timeLabels = sequenceLabels(events.map(({ time }) => time));
  const content = html`${faultBands(active, { left: gutter, right: width, top: 6, bottom, x: xOfTime })}
${processes.map((process) => html`<path d="M${gutter} ${middleOf(process)}H${width}" stroke-dasharray="1 5" fill="none" ${paint({ stroke: 'muted' })}/>`)}
<g font-size="11" text-anchor="middle" ${paint({ fill: 'muted' })}>${events.map((event, i) => html`<path d="M${event.x} ${event.y}V${bottom + 4}" stroke-opacity="0.45" stroke-dasharray="2 3" ${paint({ stroke: 'muted' })}/><text x="${event.x}" y="${bottom + 18}">${timeLabels[i]}</text>`)}</g>
${bars.map((bar) => barPicture(bar, counterexample))}
${arrow(bars, counterexample, arrowFrom)}`;
  const label = `${operations.length} operations of ${processes.length} processes in order of time: ${bars
    .map((bar) => `process ${bar.operation.process}: ${bar.label}`)
    .join('; ')}`;
  const names = processes.map((process) =>
    (isNarrow ? nameAbove : nameBeside)(process, bars, middleOf(process), gutter),
  );
  return linkedPicture(label, width, bottom + 30, content, isNarrow, {
    width: isNarrow ? narrowNamesWidth : gutter,
    content: html`${isNarrow ? undefined : rowNamesBackground(gutter, top, bottom)}<g stroke-width="4" stroke-linejoin="round" paint-order="stroke" ${paint({ stroke: 'surface' })}>${names}</g>`,
  });
}

/** A few operations have room for longer values. Keys are shown if they differ. */
function labelsOf(operations: readonly Operation[], isNarrow: boolean): Map<number, string> {
  const limit = operations.length <= 2 && !isNarrow ? 60 : 24;
  const hasSeveralKeys = new Set(operations.map(({ call }) => call.key)).size > 1;
  return new Map(
    operations.map((each) => {
      const key = hasSeveralKeys && each.call.key !== undefined ? `${keyText(each.call.key, 20)}: ` : '';
      return [each.id, `${key}${operationText(each, limit)}`];
    }),
  );
}

function nameOf(process: number): string {
  return `process ${process}`;
}

function nameBeside(process: number, bars: readonly Bar[], middle: number, gutter: number): Html {
  const nodes = nodesOf(process, bars);
  const x = place(gutter - 10);
  return html`<text x="${x}" y="${nodes === undefined ? middle + 4 : middle - 2}" text-anchor="end" font-weight="600" ${paint({ fill: 'text' })}>${nameOf(process)}</text>
${nodes === undefined ? undefined : html`<text x="${x}" y="${middle + 13}" text-anchor="end" font-size="11" ${paint({ fill: 'muted' })}>${svgProse(fitting(`on ${nodes}`, 13))}</text>`}`;
}

function nameAbove(process: number, bars: readonly Bar[], middle: number): Html {
  const nodes = nodesOf(process, bars);
  return html`<text x="${narrow.gutter}" y="${middle - barHeight / 2 - 5}" ${paint({ fill: 'text' })}><tspan font-weight="600">${nameOf(process)}</tspan>${nodes === undefined ? undefined : svgProse(fitting(` on ${nodes}`, 30))}</text>`;
}

function nodesOf(process: number, bars: readonly Bar[]): string | undefined {
  return nodesOfProcess(
    process,
    bars.map(({ operation }) => operation),
  );
}

/** An arrow to the culprit from an operation that had completed before it started. */
function arrow(
  bars: readonly Bar[],
  { culprit, operations }: Counterexample,
  from: number | undefined,
): Html | undefined {
  const later = bars.find(({ operation }) => operation.id === culprit);
  const isCandidate = (id: number): boolean =>
    from === undefined ? operations.length === 1 || operations.some((each) => each.id === id) : id === from;
  const earlier = bars
    .filter(
      ({ operation: { id, completedAt } }) =>
        completedAt < (later?.operation.invokedAt ?? 0) && isCandidate(id),
    )
    .sort((a, b) => b.to - a.to)[0];
  if (later === undefined || earlier === undefined) return undefined;
  const [x0, x1] = [place(earlier.to + 3), place(later.from - 4)];
  const bend = place((x0 + x1) / 2);
  // If other bars begin in between, the arrow runs along the gap above the culprit's row.
  const gapY = later.y - barHeight / 2 - 8;
  const route = bars.some(({ from: x }) => x > x0 && x < x1)
    ? `H${x0 + 12}V${gapY}H${x1 - 16}V${later.y}H${x1}`
    : `C${bend} ${earlier.y} ${bend} ${later.y} ${x1} ${later.y}`;
  return html`<g><title>operation ${earlier.number} had completed before operation ${later.number} started</title><path d="M${x0} ${earlier.y}${route}m-7 -4.5l7 4.5l-7 4.5" stroke-width="1.8" stroke-linecap="round" stroke-linejoin="round" fill="none" ${paint({ stroke: 'text' })}/></g>`;
}

function barPicture(
  { operation, number, label, address, from, to, y }: Bar,
  counterexample: Counterexample,
): Html {
  const isCulprit = operation.id === counterexample.culprit;
  const outcome = outcomeOf(operation);
  const color: Color = isCulprit ? 'bad' : outcome;
  const [top, bottom] = [y - barHeight / 2, y + barHeight / 2];
  const outline = Number.isFinite(operation.completedAt)
    ? `M${from} ${top}H${to}V${bottom}H${from}Z`
    : `M${to - 14} ${top}H${from}V${bottom}H${to - 14}L${to} ${y}Z`;
  const mark = badge(from + 18, y, rankOf(operation.id, counterexample), isCulprit);
  const dash = { ok: 'none', fail: '2 3', info: '6 4' }[outcome];
  return html`<g${isCulprit ? html` data-culprit` : undefined}><title>operation ${number}, process ${operation.process}: ${operationText(operation, 300)}</title>
<path d="${outline}" stroke-linejoin="round" stroke-width="${isCulprit ? 2.5 : 1.5}" stroke-dasharray="${dash}" ${paint({ fill: `${color}Tint`, stroke: color })}/>
${mark}
<text x="${from + (mark === undefined ? 8 : 34)}" y="${y + 4.5}" font-family="ui-monospace, monospace" font-size="12.5" ${paint({ fill: 'text' })}>${svgProse(label)}</text>
<a href="${address}"><text x="${from + 1}" y="${bottom + 12}" font-size="11" text-decoration="underline" ${paint({ fill: 'accent' })}>operation ${number}</text></a></g>`;
}

/** -1 if the operation is not in the longest valid order, or if that order is too short to need numbers. */
function rankOf(id: number, { longestOrder }: Counterexample): number {
  return longestOrder.length > 1 ? longestOrder.indexOf(id) : -1;
}

/** The operation's position in the longest valid order. The culprit has a cross if it has no position. */
function badge(x: number, y: number, rank: number, isCulprit: boolean): Html | undefined {
  if (rank === -1 && !isCulprit) return undefined;
  if (rank === -1) return cross(x, y);
  return html`<circle cx="${x}" cy="${y}" r="9" ${paint({ fill: 'surface', stroke: isCulprit ? 'bad' : 'muted' })}/><text x="${x}" y="${y + 4}" text-anchor="middle" font-size="11" font-weight="600" ${paint({ fill: 'text' })}>${rank + 1}</text>`;
}
