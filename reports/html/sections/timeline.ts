// The timeline: the operations around the violation, or all of them, and the whole run below. The page's script makes the upper
// picture movable and searchable.

import { countText } from '../../text/safe-text.ts';
import { maxRows, rowsBy } from '../../timeline/rows.ts';
import { timelinePicture } from '../../timeline/timeline-picture.ts';
import { type Window, windowAround } from '../../timeline/timeline-scale.ts';
import { type Html, html } from '../escape.ts';
import { outcomeLegend } from '../legend.ts';
import { scrolling } from '../pictures/time-axis.ts';
import type { RunView } from '../run-view.ts';

export function timeline(view: RunView): Html {
  if (view.facts.operations === 0) return html`<p>No operation was recorded.</p>`;
  const { operations } = view;
  const { end, violations, leftOut, wrong } = operations.data;
  const rows = rowsBy('thread', operations);
  const whole: Window = { from: 0, to: Math.max(1, end) };
  const found = violations.find((each) => each.operations.length > 0);
  const shown = found === undefined ? whole : windowAround(operations, found.operations);
  const isWhole = shown.from <= 0 && shown.to >= whole.to;
  return html`<div id="explorer">${scrolling('Timeline', timelinePicture(operations, { ...shown, rows }))}</div>
${rows.names.length <= maxRows ? undefined : html`<p id="explorer-row-count" class="quiet">Rows 1 to ${maxRows} of ${countText(rows.names.length)}</p>`}
${outcomeLegend(violations.length > 0, wrong)}
<p class="quiet">A + in the name of a row means that the row also has other processes, or calls to other nodes.</p>
<div id="whole-run"${isWhole ? html` hidden` : undefined}><h3>Whole run</h3>
${scrolling('Whole run', timelinePicture(operations, { ...whole, rows, framed: shown }))}</div>
${
  leftOut === 0
    ? undefined
    : html`<p class="note">This page has ${countText(operations.length)} of the ${countText(operations.length + leftOut)} operations${violations.length > 0 ? ': those nearest to the first violation' : ''}. All of them are in history.jsonl.</p>`
}`;
}
