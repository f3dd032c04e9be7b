// The live page of a run: it shows the data of the server's event stream as numbers and a chart. The script only sets text and
// the points of the chart.

import type { LiveRun } from '../../../harness/run-directory/live-run.ts';
import { html } from '../escape.ts';
import { browsePage } from './browse-page.ts';

/** The content of one message of the stream, as JSON. */
export type LiveFigures = Awaited<ReturnType<LiveRun['figures']>> & {
  /** Since the last write to the run directory. */
  readonly quietSeconds: number;
  /** The run has ended, and no message follows. */
  readonly ended: boolean;
};

const script = `
const put = (id, text) => {
  const element = document.getElementById(id);
  if (element.textContent !== text) element.textContent = text;
};
const count = (n) => n.toLocaleString('en');
const sentence = (text) => text.charAt(0).toUpperCase() + text.slice(1);
const moment = (s) => (s.toFixed(1) + ' s').padStart(8);
const name = ({ node, term }) => node + (term === 0 ? '' : ' (term ' + term + ')');
const leader = ({ isWatched, now }) => !isWatched ? 'unknown' : now.length === 0 ? 'none' : now.map(name).join(', ');
const inProgress = 'The run is in progress. The verdict follows when it ends.';
const source = new EventSource('events');
source.onmessage = ({ data }) => {
  const f = JSON.parse(data);
  put('verdict', sentence(f.verdict));
  put('seconds', f.seconds.toFixed(1) + ' s');
  put('operations', count(f.operations));
  put('outcomes', count(f.ok) + ' ok, ' + count(f.fail) + ' failed, ' + count(f.info) + ' unknown');
  put('rate', count(f.rates.length > 1 ? f.rates[f.rates.length - 2] : 0) + ' /s');
  put('faults', f.faults.length === 0 ? 'none' : f.faults.join(', '));
  put('leader', leader(f.leaders));
  put('changes', f.leaders.isWatched ? count(f.leaders.changes) : 'unknown');
  put('leaders', f.leaders.latest.map((claim) => moment(claim.since) + '  ' + name(claim)).join('\\n'));
  put('deposed', f.leaders.now.length > 1 ? 'More than one node claims leadership. Only the one with the highest term can commit; the others have been deposed.' : '');
  put('nemesis', f.nemesis.map((line) => line.replace(/^([\\d.]+) s/, (_, s) => moment(Number(s)))).join('\\n'));
  const peak = Math.max(1, ...f.rates);
  // Omit the last second: it is incomplete, and would always look like an outage.
  const rates = f.rates.slice(0, -1);
  const points = rates.map((rate, i) => (i * 600 / Math.max(1, rates.length - 1)).toFixed(1) + ',' + (79 - 75 * rate / peak).toFixed(1));
  document.getElementById('line').setAttribute('points', points.join(' '));
  document.getElementById('area').setAttribute('points', ['0,79', ...points, '600,79'].join(' '));
  put('most', 'Last ' + rates.length + ' seconds; peak ' + count(peak) + ' operations per second.');
  if (!f.ended) put('state', f.quietSeconds < 30 ? inProgress : 'No new data for ' + f.quietSeconds + ' seconds: the run is being checked, or it was killed. In that case run “faultline report”.');
  if (f.ended) { source.close(); put('state', 'The run has ended.'); document.getElementById('report').hidden = false; }
};
source.onerror = () => put('state', 'Connection lost; reconnecting.');
source.onopen = () => put('state', inProgress);
`.trim();

export function livePage(id: string): string {
  const figure = (name: string, id: string) => html`<div><dt>${name}</dt><dd id="${id}">–</dd></div>`;
  const body = html`<p class="crumbs"><a href="/">All runs</a> · <a href="./">Files</a><span id="report" hidden> · <a href="report.html">Report</a></span></p>
<section>
<p id="state" class="quiet" role="status">Waiting for data.</p>
<p id="verdict" class="live" role="status">–</p>
<dl class="facts">${figure('Time', 'seconds')}${figure('Operations', 'operations')}${figure('Outcomes', 'outcomes')}${figure('Throughput', 'rate')}${figure('Active faults', 'faults')}${figure('Leader', 'leader')}${figure('Leader changes', 'changes')}</dl>
<p id="deposed" class="quiet"></p>
<h2>Completed operations per second</h2>
<svg viewBox="0 0 600 80" preserveAspectRatio="none" class="rates" role="img" aria-label="Completed operations per second, last two minutes"><polygon id="area" points="" class="f-okTint"/><path d="M0 79.5H600" class="s-edge" vector-effect="non-scaling-stroke"/><polyline id="line" points="" fill="none" stroke-width="2" class="s-ok" vector-effect="non-scaling-stroke"/></svg>
<p id="most" class="quiet"></p>
<div class="columns">
<div><h2>Faults</h2>
<pre id="nemesis"></pre></div>
<div><h2>Leaders</h2>
<pre id="leaders"></pre></div>
</div>
</section>`;
  return browsePage({ title: `${id}, live`, body, script });
}
