// Latency and throughput over time: for all operations, and by function if there are several.

import { safeLine, shortened } from '../../text/safe-text.ts';
import { type Html, html } from '../escape.ts';
import { folded } from '../folded.ts';
import { lineLegend, seriesLook } from '../legend.ts';
import type { ChartLine } from '../pictures/performance-chart.ts';
import type { RunView } from '../run-view.ts';

const latencyLines: readonly ChartLine[] = [
  { text: 'median', stroke: 'text', dash: 'none', measure: 'p50' },
  { text: 'p95', stroke: 'violet', dash: '7 3', measure: 'p95' },
  { text: 'p99', stroke: 'pink', dash: '2 3', measure: 'p99' },
];

const rateLines: readonly ChartLine[] = [
  { text: 'ok', stroke: 'ok', dash: 'none', measure: 'ok' },
  { text: 'failed', stroke: 'fail', dash: '7 3', measure: 'fail' },
  { text: 'unknown', stroke: 'info', dash: '2 3', measure: 'info' },
];

export function performance(view: RunView): Html | undefined {
  const { facts, run } = view;
  if (facts.operations === 0 || run.plan.timeless) return undefined;
  return html`<h3>Latency</h3>
${view.overTime({ kind: 'latency', label: 'Latency of operations over time, logarithmic', lines: latencyLines, hasPoints: true })}
${lineLegend(latencyLines)}
<p class="quiet">One mark per operation: a dot is ok, a dash failed, a cross unknown. Percentiles are of ok operations.<span class="scripted inline"> Drag over a chart to select a range.</span></p>
<h3>Throughput</h3>
${view.overTime({ kind: 'throughput', label: 'Operations per second over time, by outcome', lines: rateLines })}
${lineLegend(rateLines)}
${performanceByFunction(view)}`;
}

/** The least frequent functions are omitted. */
const maxFunctions = 8;

function performanceByFunction(view: RunView): Html | undefined {
  const looks = [...view.facts.byFunction]
    .sort(([, a], [, b]) => b.ok - a.ok)
    .filter(([, { ok }]) => ok > 0)
    .slice(0, maxFunctions)
    .map(([f], i) => ({ f, text: shortened(safeLine(f), 40), ...seriesLook(i) }));
  if (looks.length < 2) return undefined;
  const linesOf = (measure: ChartLine['measure']): ChartLine[] => looks.map((look) => ({ ...look, measure }));
  const charts = html`<h4>Median latency of ok operations</h4>
${view.overTime({ kind: 'latency', label: 'Median latency over time, by function, logarithmic', lines: linesOf('p50') })}
<h4>Throughput of ok operations</h4>
${view.overTime({ kind: 'throughput', label: 'Successful operations per second over time, by function', lines: linesOf('ok') })}
${lineLegend(looks)}`;
  return folded('By function', charts);
}
