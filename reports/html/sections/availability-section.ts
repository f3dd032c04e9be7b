// Availability and recovery: the effect of each fault, and the time to recover.

import { plural } from '../../../checkers/plural.ts';
import { durationText, momentText } from '../../../checkers/time-text.ts';
import type { ShadedSpan } from '../../model/faults/fault-history.ts';
import {
  answerTimes,
  aroundNanos,
  type FaultImpact,
  faultImpacts,
} from '../../model/operations/availability.ts';
import { countText } from '../../text/safe-text.ts';
import { type Html, html, prose } from '../escape.ts';
import { folded } from '../folded.ts';
import { swatch } from '../pictures/fault-bands.ts';
import type { RunView } from '../run-view.ts';
import { numbers, table } from '../table.ts';

/** A table with more faults is collapsed. */
const maxExpandedImpacts = 16;

/** Undefined if no fault was ever active. */
export function availability({ run, facts, spans }: RunView): Html | undefined {
  const impacts = faultImpacts(answerTimes(run.history, facts), spans, facts.end);
  if (impacts.length === 0) return undefined;
  const shown = impactTable(impacts);
  return html`<h3>Availability</h3>${impacts.length > maxExpandedImpacts ? folded(`Show ${plural(impacts.length, 'row')}`, shown) : shown}
<p class="quiet">Throughput counts responses: ok operations, and cas operations that found another value. Faults that overlap share a row. Before and after it, throughput is measured over up to ${durationText(aroundNanos)} without any fault.</p>`;
}

function impactTable(impacts: readonly FaultImpact[]): Html {
  return table(
    'By fault',
    [
      'Fault',
      ...numbers(
        'From',
        'Healed',
        'Throughput before',
        'During',
        'After',
        'Longest gap',
        'First response',
        'Back to 90 %',
      ),
    ],
    impacts.map((impact) => [
      faultsCell(impact.period.spans),
      momentText(impact.period.from, 1),
      impact.period.isHealed ? momentText(impact.period.to, 1) : 'never',
      rateText(impact.before),
      rateText(impact.during),
      rateText(impact.after),
      durationText(impact.longestGap),
      firstAnswerText(impact),
      recoveryText(impact),
    ]),
    { limit: 200, captioned: false },
  );
}

/** One fault with its targets, or how often each kind struck. */
function faultsCell(spans: readonly ShadedSpan[]): Html {
  const kinds = [...Map.groupBy(spans, ({ name }) => name).values()];
  return html`${kinds.map((alike, place) => {
    const [{ name, colour, targets }] = alike as [ShadedSpan];
    const text =
      alike.length === 1 ? [name, ...targets].join(' ') : `${name} (${plural(alike.length, 'time')})`;
    return html`${place > 0 ? html`<br>` : ''}${swatch(colour)} ${prose(text)}`;
  })}`;
}

function firstAnswerText({ period, firstAnswer, nextFaultAt = Infinity }: FaultImpact): string {
  if (!period.isHealed) return '–';
  if (firstAnswer === undefined) return 'none in the run';
  return (
    durationText(firstAnswer) + (period.to + firstAnswer > nextFaultAt ? ' (next fault came first)' : '')
  );
}

function recoveryText({ period, before, recovered, nextFaultAt }: FaultImpact): string {
  if (!period.isHealed || before === undefined || before === 0) return '–';
  if (recovered === undefined) return nextFaultAt === undefined ? 'not in the run' : 'next fault came first';
  return recovered === 0 ? 'immediately' : durationText(recovered);
}

function rateText(rate: number | undefined): string {
  return rate === undefined ? '–' : `${countText(Math.round(rate))} /s`;
}
