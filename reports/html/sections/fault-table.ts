// The fault schedule: the actions of the nemesis, their targets and their evidence.

import { plural } from '../../../checkers/plural.ts';
import { type FaultAction, faultTotals } from '../../model/fault-history.ts';
import { countText, shortened } from '../../text/safe-text.ts';
import { durationText, momentText } from '../../text/time-text.ts';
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
${actions.length === 0 ? html`<p class="quiet">The nemesis recorded no operations.</p>` : folded(`Nemesis log (${plural(actions.length, 'operation')})`, schedule(actions))}`;
}

function schedule(actions: readonly FaultAction[]): Html {
  return table(
    'Fault schedule',
    [...numbers('Time'), 'Step', 'Target', 'Result', 'Evidence', ...numbers('Took')],
    actions.map((action) => [
      momentText(action.from, 2),
      html`${action.band === undefined ? undefined : swatch(action.band.colour)} ${prose(shortened(action.f, 60))}`,
      prose(action.target),
      badge(faultLook(action)),
      action.evidence.length === 0
        ? ''
        : html`<ul class="plain evidence">${action.evidence.slice(0, 12).map((line) => html`<li>${prose(shortened(line, 400))}</li>`)}${
            action.evidence.length > 12 ? html`<li>and ${action.evidence.length - 12} more</li>` : undefined
          }</ul>`,
      action.to === undefined ? 'not completed' : durationText(action.to - action.from),
    ]),
    { limit: 400, captioned: false, stacked: true },
  );
}
