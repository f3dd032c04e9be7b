// The fault schedule: totals by fault, and a sentence for each injection.

import { durationText, momentText } from '../../../checkers/time-text.ts';
import { faultTotals } from '../../model/faults/fault-history.ts';
import { type LoggedFault, nemesisLog } from '../../model/faults/nemesis-log.ts';
import { countText, shortened } from '../../text/safe-text.ts';
import { type Html, html, prose } from '../escape.ts';
import { folded } from '../folded.ts';
import { badge, faultLook } from '../icons.ts';
import { swatch } from '../pictures/fault-bands.ts';
import type { RunView } from '../run-view.ts';
import { numbers, table } from '../table.ts';

export function faultSchedule({ actions, spans, run }: RunView): Html {
  const totals = faultTotals(actions, run.plan.faults);
  if (totals.length === 0 && actions.length === 0)
    return html`<p>This run had no faults, so it does not show how the system behaves under failures.</p>`;
  const inForce = (name: string): number =>
    spans.filter((span) => span.name === name).reduce((sum, span) => sum + span.to - span.from, 0);
  return html`${table(
    'By fault',
    ['Fault', ...numbers('Applied', 'Skipped', 'Failed', 'Healed', 'Not healed', 'Duration')],
    totals.map((fault) => [
      html`${swatch(fault.colour)} ${prose(shortened(fault.name, 60))}`,
      fault.applied === 0 ? html`<strong class="bad-text">never</strong>` : countText(fault.applied),
      countText(fault.skipped),
      countText(fault.failed),
      countText(fault.healed),
      countText(fault.notHealed),
      html`${durationText(inForce(fault.name))}${spans.some(({ name, isHealed }) => name === fault.name && !isHealed) ? ', not healed' : undefined}`,
    ]),
    { captioned: false },
  )}
${schedule(nemesisLog(run))}`;
}

function schedule(log: readonly LoggedFault[]): Html {
  if (log.length === 0) return html`<p class="quiet">The nemesis injected no faults.</p>`;
  const rows = log.map((entry) => [
    html`<span class="whole">${momentText(entry.from, 2)}</span>`,
    badge(faultLook(entry)),
    html`${entry.band && swatch(entry.band.colour)} ${prose(shortened(entry.sentence, 2_000))}`,
  ]);
  return folded(
    `Nemesis log (${countText(log.length)})`,
    html`<div class="statuses nemesis-log">${table('Fault schedule', ['Time', 'Result', 'Fault'], rows, { limit: 2_000, captioned: false, stacked: true })}</div>
<p class="quiet">Each call and the measurements of its probes are in history.jsonl.</p>`,
  );
}
