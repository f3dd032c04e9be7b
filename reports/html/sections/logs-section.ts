// The nodes' logs, or their parts around the violations, merged by time with the steps of the nemesis and the violations.

import { plural } from '../../../checkers/plural.ts';
import { durationText, momentText } from '../../../checkers/time-text.ts';
import type { TestRun } from '../../../harness/run-directory/finished-run.ts';
import type { NodeLog } from '../../../harness/run-directory/watched-nodes.ts';
import {
  historyBegan,
  type LogWindow,
  logWindows,
  maxWholeLines,
  timedViolations,
} from '../../model/logs/node-logs.ts';
import { operationNumber } from '../../model/operations/operation-numbers.ts';
import { counterexampleTitle } from '../../model/violation/describe-violation.ts';
import { incidentOf } from '../../model/violation/incident.ts';
import { countText, shortened } from '../../text/safe-text.ts';
import { type Content, code, type Html, html, prose } from '../escape.ts';
import { folded } from '../folded.ts';
import { swatch } from '../pictures/fault-bands.ts';
import type { RunView } from '../run-view.ts';
import { numbers, table } from '../table.ts';

/** Of faults, and of violations. A simulated run can have thousands. */
const maxMarkers = 500;

interface Row {
  readonly time: number;
  readonly who: Content;
  readonly what: Content;
}

/** Undefined if no node logged anything. */
export function nodeLogs({ run, actions }: RunView): Html | undefined {
  const { watched } = run;
  const { logs = [], messages = [] } = watched ?? {};
  const windows = logWindows(run);
  const written = logs.filter(({ lines, isWhole }) => isWhole !== true || lines.length > 0);
  if (written.length + messages.length === 0) return undefined;
  const hasWholeLog = written.some(({ isWhole }) => isWhole);
  const lines: Row[] = logs.flatMap(({ node, lines: own }) =>
    own.map(({ time, skewMs, text }) => ({
      time,
      who: nodeName(node),
      what: html`<code class="log"><bdi>${shortened(text, 500)}</bdi></code>${skewMs === undefined ? undefined : html` <span class="quiet">(clock ${durationText(Math.abs(skewMs) * 1e6)} ${skewMs < 0 ? 'behind' : 'ahead'})</span>`}`,
    })),
  );
  const messageRows: Row[] = messages.map(({ from, to, time, arrived, text }) => ({
    time,
    who: html`<span class="whole">${nodeName(from)} → ${nodeName(to)}</span>`,
    what: html`${arrived === undefined ? html`<strong class="bad-text">lost</strong> ` : undefined}<code class="log"><bdi>${text}</bdi></code>${arrived === undefined ? undefined : html` <span class="quiet">(arrived after ${durationText(arrived - time)})</span>`}`,
  }));
  const steps: Row[] = actions
    .filter(({ from }) => hasWholeLog || windows.some((window) => from >= window.from && from <= window.to))
    .map(({ from, f, target, status, band }) => ({
      time: from,
      who: 'nemesis',
      what: html`${band && swatch(band.colour)} <strong>${prose(shortened(f, 60))}</strong> ${prose(shortened(target, 200))}${status === 'applied' ? '' : ` (${status})`}`,
    }));
  const violations = violationRows(run);
  const markers = [...steps.slice(0, maxMarkers), ...violations.slice(0, maxMarkers)];
  const unmarked = steps.length + violations.length - markers.length;
  const rows = [...lines, ...messageRows, ...markers].sort((a, b) => a.time - b.time);
  const leftOut = logs.reduce((sum, log) => sum + log.leftOut, 0);
  const files = html`The log files are in the run directory, for example ${code((written[0] ?? logs[0])?.file ?? '')}.`;
  if (windows.length + lines.length + messageRows.length === 0)
    return html`<p class="quiet">The logs are too long for this page. ${files}</p>`;
  const isExact = historyBegan(run, watched?.leaders ?? [])?.isExact === true;
  return html`${messages.length === 0 ? undefined : html`<p>${plural(messages.length, 'message')} between nodes concern the first violation.</p>`}
<p class="quiet">${scopeText(written, windows)} Timestamps are corrected for injected clock skew.${isExact ? '' : ' The start of the history is estimated, so these times may be off by a second or two.'} ${files}</p>
${folded(
  plural(lines.length + messageRows.length, 'line'),
  table(
    'Log lines',
    [...numbers('Time'), 'From', 'Line'],
    rows.map(({ time, who, what }) => [
      html`<span data-time="${Math.round(time / 1000)}">${time < 0 ? 'before' : momentText(time)}</span>`,
      who,
      what,
    ]),
    { limit: 2 * maxWholeLines + maxMarkers, captioned: false },
  ),
  true,
)}
${leftOut > 0 ? html`<p class="quiet">${countText(leftOut)} more lines from that period are in the log files.</p>` : undefined}
${unmarked > 0 ? html`<p class="quiet">${countText(unmarked)} more faults or violations are not marked.</p>` : undefined}`;
}

/** The page's script filters the rows by these names. */
function nodeName(node: string): Html {
  return html`<span class="whole" data-node="${shortened(node, 200)}">${prose(shortened(node, 40))}</span>`;
}

/** Numbered in the order of the report, since the log has them in order of time. */
function violationRows(run: TestRun): Row[] {
  const { history, result } = run;
  const incidents = (result.counterexamples ?? []).map((counterexample) => {
    const { id, time } = incidentOf(history, counterexample);
    return {
      time,
      sentence: `${counterexampleTitle(counterexample)}: operation ${operationNumber(history, id)} completed`,
    };
  });
  return [...incidents, ...timedViolations(run)].map(({ time, sentence }, i) => ({
    time,
    who: html`<strong class="bad-text whole">violation ${i + 1}</strong>`,
    what: html`<strong class="bad-text">${prose(shortened(sentence, 300))}</strong>`,
  }));
}

function scopeText(logs: readonly NodeLog[], windows: readonly LogWindow[]): string {
  const long = [...new Set(logs.filter(({ isWhole }) => isWhole !== true).map(({ node }) => node))];
  const merged = 'interleaved with faults and violations';
  if (long.length === 0) return `This page holds the node logs of the whole run, ${merged}.`;
  const times = windows.map(({ from, to }) => `${momentText(from, 1)} to ${momentText(to, 1)}`).join(', ');
  if (logs.every(({ isWhole }) => isWhole !== true))
    return `This page holds the node logs from ${times}, ${merged}.`;
  const rest = windows.length === 0 ? 'are left out' : `are shown only from ${times}`;
  return `Node logs, ${merged}. The long ones, of ${shortened(long.join(', '), 200)}, ${rest}.`;
}
