// Charts of latency (logarithmic) and throughput over time, with the faults: for all operations, and by
// function if there are several.

import { performanceWindows, type Window } from '../../model/performance.ts';
import { outcomeAt } from '../../model/run-facts.ts';
import { safeLine, shortened } from '../../text/safe-text.ts';
import { durationText } from '../../text/time-text.ts';
import { type Html, html } from '../escape.ts';
import { folded } from '../folded.ts';
import { lineLegend, seriesLook } from '../legend.ts';
import { paint } from '../palette.ts';
import { faultBands, lanesHeight } from '../pictures/fault-bands.ts';
import { frame, pathData, picture, timeAxis, timeGrid } from '../pictures/time-axis.ts';
import {
  latencyScale,
  type PlottedLine,
  plot,
  rateScale,
  type Scale,
  type ValueScale,
} from '../pictures/value-lines.ts';
import { deadlineMark } from '../pictures/violation-marks.ts';
import type { RunView } from '../run-view.ts';

const plotHeight = 150;
/** Points within this many pixels are drawn as one. */
const pointGrid = 3;
/** An upper bound on a chart's rows, used to pack a cell's column and row into one number. */
const cellRows = 1000;

const latencyLines: readonly Omit<PlottedLine, 'windows'>[] = [
  { text: 'median', stroke: 'text', dash: 'none', valueIn: ({ latency }) => latency?.p50 },
  { text: 'p95', stroke: 'violet', dash: '7 3', valueIn: ({ latency }) => latency?.p95 },
  { text: 'p99', stroke: 'pink', dash: '2 3', valueIn: ({ latency }) => latency?.p99 },
];

const rateOf =
  (outcome: 'ok' | 'fail' | 'info') =>
  (window: Window): number =>
    window[outcome] / ((window.to - window.from) / 1e9);

const rateLines: readonly Omit<PlottedLine, 'windows'>[] = [
  { text: 'ok', stroke: 'ok', dash: 'none', valueIn: rateOf('ok') },
  { text: 'failed', stroke: 'fail', dash: '7 3', valueIn: rateOf('fail') },
  { text: 'unknown', stroke: 'info', dash: '2 3', valueIn: rateOf('info') },
];

export function performance(view: RunView): Html | undefined {
  const { facts, run } = view;
  if (facts.operations === 0 || run.plan.timeless) return undefined;
  const windows = performanceWindows(run.history, facts, 120);
  const length = durationText((windows[0]?.to ?? 0) - (windows[0]?.from ?? 0));
  return html`<h3>Latency</h3>
${latencyChart(view, windows)}
${lineLegend(latencyLines)}
<p class="quiet">One mark per operation: a dot is ok, a dash failed, a cross unknown. Percentiles are of ok operations, in windows of ${length}.</p>
<h3>Throughput</h3>
${rateChart(view, windows)}
${lineLegend(rateLines)}
${performanceByFunction(view)}`;
}

interface Chart extends ValueScale {
  readonly label: string;
  readonly lines: readonly PlottedLine[];
  readonly points?: (x: Scale, y: Scale) => Html;
}

function chart({ facts, spans, missedRecovery: missed }: RunView, content: Chart): Html {
  const { label, lines, points } = content;
  const { x, left, right } = timeAxis(0, facts.end);
  const lanesTop = missed === undefined ? 4 : 18;
  const top = lanesTop + 10 + lanesHeight(spans);
  const bottom = top + plotHeight;
  const drawn = plot(lines, content, x, { bottom, height: plotHeight }, points && ((y) => points(x, y)));
  return picture(
    label,
    frame.width,
    bottom + 24,
    html`${timeGrid(timeAxis(0, facts.end), top, bottom)}${faultBands(spans, { left, right, top: lanesTop, bottom, x })}
${drawn}${missed && deadlineMark({ x: x(missed.deadline), sentence: missed.sentence }, bottom)}`,
  );
}

function rateChart(view: RunView, windows: readonly Window[]): Html {
  const highest = Math.max(
    ...windows.flatMap((window) => rateLines.map(({ valueIn }) => valueIn(window) ?? 0)),
  );
  return chart(view, {
    label: 'Operations per second over time, by outcome',
    ...rateScale(highest),
    lines: rateLines.map((line) => ({ ...line, windows })),
  });
}

function latencyChart(view: RunView, windows: readonly Window[]): Html {
  const { history } = view.run;
  const completed = view.facts.invocations.filter((index) => history.partner(index) !== -1);
  const latencyOf = (index: number): number =>
    Math.max(1000, history.time(history.partner(index)) - history.time(index));
  let [shortest, longest] = [Infinity, 0];
  for (const index of completed) {
    const latency = latencyOf(index);
    shortest = Math.min(shortest, latency);
    longest = Math.max(longest, latency);
  }
  /**
   * Plots every operation. Points within a few pixels share a mark, so the size is bounded and no outlier is
   * lost.
   */
  const points = (x: Scale, y: Scale): Html => {
    const glyphs = { ok: 'h.01', fail: 'm-2 0h4', info: 'm-2.5 -2.5l5 5m0 -5l-5 5' } as const;
    const cells = { ok: new Set<number>(), fail: new Set<number>(), info: new Set<number>() };
    for (const index of completed) {
      const end = history.partner(index);
      const column = Math.round(x(history.time(end)) / pointGrid);
      const row = Math.round(y(latencyOf(index)) / pointGrid);
      cells[outcomeAt(history, end)].add(column * cellRows + row);
    }
    const commandsOf = (outcome: keyof typeof cells): string[] =>
      [...cells[outcome]].map((cell) => {
        const column = Math.floor(cell / cellRows);
        return `M${column * pointGrid} ${(cell % cellRows) * pointGrid}${glyphs[outcome]}`;
      });
    return html`${(['ok', 'fail', 'info'] as const).map(
      (outcome) =>
        html`<path d="${pathData(commandsOf(outcome))}" fill="none" stroke-width="${outcome === 'ok' ? 3 : 1.6}" stroke-linecap="round" stroke-opacity="${outcome === 'ok' ? 0.45 : 0.9}" ${paint({ stroke: outcome })}/>`,
    )}`;
  };
  return chart(view, {
    label: 'Latency of operations over time, logarithmic',
    ...latencyScale(...(completed.length === 0 ? [] : [shortest, longest])),
    lines: latencyLines.map((line) => ({ ...line, windows })),
    points,
  });
}

/** The least frequent functions are omitted. */
const maxFunctions = 8;

function performanceByFunction(view: RunView): Html | undefined {
  const { history } = view.run;
  const { facts } = view;
  const calls = [...facts.byFunction]
    .sort(([, a], [, b]) => b.ok - a.ok)
    .filter(([, { ok }]) => ok > 0)
    .slice(0, maxFunctions)
    .map(([f]) => f);
  if (calls.length < 2) return undefined;
  const lines = calls.map((f, i) => {
    const invocations = facts.invocations.filter((index) => history.f(index) === f);
    const windows = performanceWindows(history, { ...facts, invocations }, 60);
    return { text: shortened(safeLine(f), 40), ...seriesLook(i), windows };
  });
  const medians = lines
    .flatMap(({ windows }) => windows.flatMap(({ latency }) => latency?.p50 ?? []))
    .sort((a, b) => a - b);
  const rate = rateOf('ok');
  const highest = Math.max(...lines.flatMap(({ windows }) => windows.map(rate)));
  const chartOf = (
    label: string,
    scale: ReturnType<typeof rateScale>,
    valueIn: (w: Window) => number | undefined,
  ) => chart(view, { label, ...scale, lines: lines.map((line) => ({ ...line, valueIn })) });
  const charts = html`<h4>Median latency of ok operations</h4>
${chartOf('Median latency over time, by function, logarithmic', latencyScale(medians[0], medians.at(-1)), ({ latency }) => latency?.p50)}
<h4>Throughput of ok operations</h4>
${chartOf('Successful operations per second over time, by function', rateScale(highest), rate)}
${lineLegend(lines)}`;
  return folded('By function', charts);
}
