// The result of the search for the point of no return: the plot, and everything that happened in the window.

import { plural } from '../../../checkers/plural.ts';
import { momentText } from '../../../checkers/time-text.ts';
import type { PointOfNoReturn } from '../../../harness/run-directory/point-of-no-return.ts';
import { pointOfNoReturnText, shownPeriod } from '../../model/cause/point-of-no-return.ts';
import { operationNumber } from '../../model/operations/operation-numbers.ts';
import { callText, keyText } from '../../text/operation-text.ts';
import { countText, shortened } from '../../text/safe-text.ts';
import { type Content, type Html, html, prose } from '../escape.ts';
import { folded } from '../folded.ts';
import { swatch } from '../pictures/fault-bands.ts';
import { probabilityPicture } from '../pictures/probability-picture.ts';
import type { TimeAxis } from '../pictures/time-axis.ts';
import type { RunView } from '../run-view.ts';
import { numbers, table } from '../table.ts';

const maxOperationRows = 60;
/** A longer table starts collapsed. */
const maxOpenRows = 40;

interface Row {
  /** Nanoseconds since the start of the history. */
  readonly time: number;
  readonly kind: string;
  readonly node: string;
  readonly what: Content;
}

export function pointOfNoReturnPlot(point: PointOfNoReturn, axis: TimeAxis): Html {
  return html`<p>${pointOfNoReturnText(point)}</p>
${probabilityPicture(point, axis)}`;
}

export function pointOfNoReturnDetails(view: RunView, point: PointOfNoReturn): Html {
  const samples = point.samples.map(({ atMs, runs, failures }) => [momentText(atMs * 1e6), runs, failures]);
  return html`${windowEvents(view, point)}
${folded(
  'Reruns with new seeds',
  table('Reruns with new seeds', numbers('New seed from', 'Runs', 'Failures'), samples, {
    captioned: false,
    narrow: true,
  }),
)}`;
}

function windowEvents(view: RunView, point: PointOfNoReturn): Html | undefined {
  const period = shownPeriod(point);
  if (period === undefined) return undefined;
  const [from, to] = [period.fromMs * 1e6, period.toMs * 1e6];
  const operations = operationRows(view, from, to);
  const rows = [
    ...faultRows(view, from, to),
    ...operations.slice(-maxOperationRows),
    ...point.events.map(({ atMs, kind, node, text }) => ({
      time: atMs * 1e6,
      kind,
      node,
      what: html`<code class="log"><bdi>${shortened(text, 300)}</bdi></code>`,
    })),
  ].sort((a, b) => a.time - b.time);
  const omitted = point.omittedEvents + Math.max(0, operations.length - maxOperationRows);
  const title = `${plural(rows.length, 'event')} from ${momentText(from)} to ${momentText(to)}`;
  const cells = rows.map(({ time, kind, node, what }) => [
    momentText(time, 4),
    html`<strong class="whole">${prose(shortened(node, 40))}</strong> <span class="quiet">${kind}</span> ${what}`,
  ]);
  return folded(
    title,
    html`${table(title, [...numbers('Time'), 'Event'], cells, { captioned: false, narrow: true })}
<p class="quiet">${omitted > 0 ? `${countText(omitted)} more events are not shown. ` : ''}${
      point.isTraced
        ? 'Log lines may be up to 0.1 s late. Disk calls are syncs, positioned writes, truncations, renames and removals.'
        : 'Messages and disk calls were not recorded in this run.'
    }</p>`,
    rows.length <= maxOpenRows,
  );
}

/** The nemesis's calls in the period, and the faults that were already active. */
function faultRows({ actions, spans }: RunView, from: number, to: number): Row[] {
  const isActive = (time: number): boolean => spans.some((span) => span.from === time && span.to >= from);
  return actions
    .filter(({ status }) => status !== 'skipped')
    .filter(({ from: time, kind }) => kind !== undefined && time <= to && (time >= from || isActive(time)))
    .map(({ from: time, f, target, status, band }) => ({
      time,
      kind: '',
      node: 'nemesis',
      what: html`${band && swatch(band.colour)} ${prose(shortened(f, 60))} ${prose(shortened(target, 200))}${status === 'applied' ? '' : ` (${status})`}${time < from ? ' (still active)' : ''}`,
    }));
}

function operationRows({ run: { history } }: RunView, from: number, to: number): Row[] {
  const rows: Row[] = [];
  for (let index = 0; index < history.length && history.time(index) <= to; index++) {
    if (history.time(index) < from || history.isNemesis(index)) continue;
    const [type, f, key, value] = [
      history.type(index),
      history.f(index),
      history.key(index),
      history.value(index),
    ];
    const number = operationNumber(history, type === 'invoke' ? index : history.partner(index));
    const call = `${callText({ f, ...(value !== undefined && { value }) })}${key === undefined ? '' : ` on ${keyText(key)}`}`;
    rows.push({
      time: history.time(index),
      kind: 'client',
      node: history.node(index) ?? '',
      what: prose(`operation ${number}, ${type}: ${call}`),
    });
  }
  return rows;
}
