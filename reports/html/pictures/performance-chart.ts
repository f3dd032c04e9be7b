// A chart of latency (logarithmic) or throughput over time, with the faults.

import { type Completions, type Window, windowsBetween } from '../../model/operations/time-windows.ts';
import { type Html, html } from '../escape.ts';
import type { LineLook } from '../legend.ts';
import { paint } from '../palette.ts';
import { lanesHeight } from './fault-bands.ts';
import { pathData, picture, timeGrid } from './time-axis.ts';
import { bandsInView, deadlineInView, isInView, type TimeView } from './time-view.ts';
import { latencyScale, plot, rateScale, type Scale, type ValueIn } from './value-lines.ts';

export interface ChartLine extends LineLook {
  readonly measure: 'p50' | 'p95' | 'p99' | 'ok' | 'fail' | 'info';
  /** Absent if the line is about all functions. */
  readonly f?: string;
}

export interface PerformanceChart {
  readonly kind: 'latency' | 'throughput';
  readonly label: string;
  readonly lines: readonly ChartLine[];
  /** Every operation gets a mark. */
  readonly hasPoints?: true;
}

const plotHeight = 150;
/** Points within this many pixels are drawn as one. */
const pointGrid = 3;
/** An upper bound on a chart's rows, used to pack a cell's column and row into one number. */
const cellRows = 1000;
const maxWindows = 120;
const windowsInWait = 12;
/** With fewer, a line would show single operations instead of a rate. */
const minPerWindow = 3;
const minLatency = 1000;

export function performanceChart({ kind, label, lines, hasPoints }: PerformanceChart, view: TimeView): Html {
  const windowsByFunction = new Map(
    [...new Set(lines.map(({ f }) => f))].map((f) => [f, windowsOf(view, f)]),
  );
  const plotted = lines.map((line) => ({
    ...line,
    windows: windowsByFunction.get(line.f) ?? [],
    valueIn: valueOf(line),
  }));
  const values = plotted.flatMap(({ windows, valueIn }) =>
    windows.flatMap((window) => valueIn(window) ?? []),
  );
  const visible: Completions = (visit) =>
    view.completions((end, latency, outcome, f) => {
      if (isInView(view, end)) visit(end, Math.max(minLatency, latency), outcome, f);
    });
  let [low, high] = [Math.min(...values), Math.max(0, ...values)];
  if (hasPoints)
    visible((_, latency) => {
      low = Math.min(low, latency);
      high = Math.max(high, latency);
    });
  const scale =
    kind === 'throughput'
      ? rateScale(high)
      : low === Infinity
        ? latencyScale()
        : latencyScale(Math.max(minLatency, low), Math.max(minLatency, high));
  const { axis } = view;
  const lanesTop = view.deadline === undefined ? 4 : 18;
  const top = lanesTop + 10 + lanesHeight(view.bands);
  const bottom = top + plotHeight;
  const drawn = plot(
    plotted,
    scale,
    axis,
    { bottom, height: plotHeight },
    hasPoints && ((y) => points(visible, axis.x, y)),
  );
  return picture(
    label,
    axis.width,
    bottom + 24,
    html`${timeGrid(axis, top, bottom)}${bandsInView(view, lanesTop, bottom)}
${drawn}${deadlineInView(view, bottom)}`,
  );
}

function valueOf({ measure }: ChartLine): ValueIn {
  if (measure === 'ok' || measure === 'fail' || measure === 'info')
    return (window) => window[measure] / ((window.to - window.from) / 1e9);
  return ({ latency }) => latency?.[measure];
}

/** A compressed wait has longer windows. */
function windowsOf(
  { axis: { from, to, waitFrom = to }, completions }: TimeView,
  only: string | undefined,
): readonly Window[] {
  const own: Completions = (visit) =>
    completions((end, latency, outcome, f) => {
      if (only === undefined || f === only) visit(end, latency, outcome, f);
    });
  let count = 0;
  own((end) => {
    if (end >= from && end <= waitFrom) count++;
  });
  const first = windowsBetween(own, from, waitFrom, Math.min(maxWindows, Math.max(10, count / minPerWindow)));
  return [...first, ...windowsBetween(own, first.at(-1)?.to ?? from, to, windowsInWait)];
}

/** Points within a few pixels share a mark, so the size is bounded and no outlier is lost. */
function points(completions: Completions, x: Scale, y: Scale): Html {
  const glyphs = { ok: 'h.01', fail: 'm-2 0h4', info: 'm-2.5 -2.5l5 5m0 -5l-5 5' } as const;
  const cells = { ok: new Set<number>(), fail: new Set<number>(), info: new Set<number>() };
  completions((end, latency, outcome) => {
    cells[outcome].add(Math.round(x(end) / pointGrid) * cellRows + Math.round(y(latency) / pointGrid));
  });
  const commandsOf = (outcome: keyof typeof cells): string[] =>
    [...cells[outcome]].map((cell) => {
      const column = Math.floor(cell / cellRows);
      return `M${column * pointGrid} ${(cell % cellRows) * pointGrid}${glyphs[outcome]}`;
    });
  return html`${(['ok', 'fail', 'info'] as const).map(
    (outcome) =>
      html`<path d="${pathData(commandsOf(outcome))}" fill="none" stroke-width="${outcome === 'ok' ? 3 : 1.6}" stroke-linecap="round" stroke-opacity="${outcome === 'ok' ? 0.45 : 0.9}" ${paint({ stroke: outcome })}/>`,
  )}`;
}
