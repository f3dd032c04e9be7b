// Availability and recovery: the effect of each fault, and the time to recover.

import { plural } from '../../../checkers/plural.ts';
import { durationText, momentText } from '../../../checkers/time-text.ts';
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
  return html`<h3>Availability</h3>${impacts.length > maxExpandedImpacts ? folded(`Show ${plural(impacts.length, 'fault')}`, shown) : shown}
<p class="quiet">Throughput counts responses: ok operations, and cas operations that found another value. Before and after a fault, it is measured over up to ${durationText(aroundNanos)} in which no other fault starts or ends.</p>`;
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
    impacts.map(({ span, before, during, after, longestGap, firstAnswer, recovered }) => [
      html`${swatch(span.colour)} ${prose([span.name, ...span.targets].join(' '))}`,
      momentText(span.from, 1),
      span.isHealed ? momentText(span.to, 1) : 'not seen',
      rateText(before),
      rateText(during),
      rateText(after),
      durationText(longestGap),
      !span.isHealed ? '–' : firstAnswer === undefined ? 'not seen' : durationText(firstAnswer),
      before === undefined || !span.isHealed
        ? '–'
        : recovered === undefined
          ? 'not seen'
          : recovered === 0
            ? 'immediately'
            : durationText(recovered),
    ]),
    { limit: 200, captioned: false },
  );
}

function rateText(rate: number | undefined): string {
  return rate === undefined ? '–' : `${countText(Math.round(rate))} /s`;
}
