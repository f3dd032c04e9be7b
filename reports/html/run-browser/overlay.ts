// Overlays two runs in one chart: the latency and rate of both, and below them each run's faults.

import { shadedSpans } from '../../model/faults/fault-history.ts';
import { performanceWindows } from '../../model/operations/performance.ts';
import { runFacts } from '../../model/operations/run-facts.ts';
import { type Html, html } from '../escape.ts';
import { type LineLook, lineLegend } from '../legend.ts';
import { paint } from '../palette.ts';
import { type Band, faultBands, lanesHeight } from '../pictures/fault-bands.ts';
import { frame, picture, timeAxis, timeGrid } from '../pictures/time-axis.ts';
import { latencyScale, plot, rateScale, type ValueIn, type ValueScale } from '../pictures/value-lines.ts';
import type { ComparedRun } from './comparison.ts';

const plotHeight = 150;
const titleHeight = 32;
const maxWindows = 120;
/** With fewer, the lines would have gaps. */
const minOperationsPerWindow = 5;

const looks = [
  { stroke: 'ok', dash: 'none', name: 'first run' },
  { stroke: 'infoMark', dash: '7 3', name: 'second run' },
] as const satisfies readonly (Omit<LineLook, 'text'> & { name: string })[];

const latencyIn: ValueIn = ({ latency }) => latency?.p50;
const rateIn: ValueIn = ({ ok, from, to }) => ok / ((to - from) / 1e9);

/** Undefined if a run has no times or no operations. */
export function overlay(pair: readonly [ComparedRun, ComparedRun]): Html | undefined {
  const facts = pair.map(({ history }) => runFacts(history));
  const end = Math.max(...facts.map((each) => each.end));
  if (facts.some(({ operations }) => operations === 0) || pair.some(({ plan }) => plan.timeless))
    return undefined;
  const min = Math.min(...facts.map(({ operations }) => operations));
  const windowCount = Math.min(maxWindows, Math.max(10, min / minOperationsPerWindow));
  // Both runs get windows of equal length, so that their rates are comparable.
  const windows = pair.map(({ history }, i) => {
    const own = facts[i] as (typeof facts)[number];
    return performanceWindows(history, own, Math.max(1, (windowCount * own.end) / end));
  });
  const latencies = windows.flat().flatMap((window) => latencyIn(window) ?? []);
  const rates = windows.flat().map((window) => rateIn(window) ?? 0);
  const axis = timeAxis(0, end);
  const plots: readonly (readonly [title: string, valueIn: ValueIn, scale: ValueScale])[] = [
    ['Median latency', latencyIn, latencyScale(Math.min(...latencies), Math.max(...latencies))],
    ['Successful operations per second', rateIn, rateScale(Math.max(...rates))],
  ];
  const lanesTop = plots.length * (titleHeight + plotHeight) + 10;
  const faults = pair.map(({ history, plan }, i) =>
    shadedSpans(history, plan.faults).map((span): Band => ({ ...span, name: `${i + 1}: ${span.name}` })),
  );
  const bottom = lanesTop + lanesHeight(faults.flat());
  const content = html`${timeGrid(axis, titleHeight, bottom)}
${plots.map(([title, valueIn, scale], i) => {
  const bottom = (i + 1) * (titleHeight + plotHeight);
  const lines = windows.map((own, run) => ({ ...(looks[run] ?? looks[0]), windows: own, valueIn }));
  return html`<text x="${frame.left}" y="${bottom - plotHeight - 10}" font-weight="600" ${paint({ fill: 'text' })}>${title}</text>
${plot(lines, scale, axis, { bottom, height: plotHeight })}`;
})}
${faultBands(faults.flat(), { ...axis, top: lanesTop, bottom })}`;
  return html`${picture('Latency, rate and faults of both runs over time', frame.width, bottom + 24, content)}
${lineLegend(looks.map(({ name, ...look }) => ({ ...look, text: name })))}`;
}
