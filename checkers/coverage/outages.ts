// Describes a valid run in which the store served little. That can be correct, but the result must list it.

import { type ExcusedEvent, excused, faultOutage } from '../excused-event.ts';
import type { FaultSpan } from '../faults/fault-spans.ts';
import type { History } from '../history/history.ts';
import { list } from '../linearizability/explain/describe-operation.ts';
import { isClientCall, isSuccess, withinSpans } from './call-coverage.ts';

/** Fewer calls may all have been unlucky. */
const minCallsOfOutage = 2;
const minAnsweredShare = 0.2;

export function outageEvents(history: History, spans: readonly FaultSpan[]): readonly ExcusedEvent[] {
  const faults = [...new Set(spans.map(({ fault }) => fault))];
  const outages = faults.filter((name) =>
    isOutage(
      history,
      spans.filter(({ fault }) => fault === name),
    ),
  );
  if (outages.length === 0) return [];
  const names = list(outages).replace(/ and (?=\S+$)/, ' or ');
  const sentence = `no operation succeeded during ${names} faults${overlapText(outages, spans)}`;
  const reason = 'a system may be unavailable during a fault';
  return [excused({ excuse: faultOutage, level: 'detail', signature: sentence, sentence, reason })];
}

export function fewAnswersCaveat(history: History): readonly string[] {
  const share = answeredShare(history);
  if (share >= minAnsweredShare) return [];
  return [`${Math.floor(100 * (1 - share))}% of all operations ended in an error or a timeout`];
}

/** A store that survives each fault alone may stop when they overlap. */
function overlapText(outages: readonly string[], spans: readonly FaultSpan[]): string {
  const during = spans.filter(({ fault }) => outages.includes(fault));
  const overlapping = spans.filter((span) =>
    during.some(({ fault, from, to }) => fault !== span.fault && from < span.to && span.from < to),
  );
  const others = [...new Set(overlapping.map(({ fault }) => fault))].filter(
    (name) => !outages.includes(name),
  );
  if (others.length > 0) return `, which overlapped with ${list(others)} faults`;
  return overlapping.length > 0 ? ', which overlapped' : '';
}

function isOutage(history: History, spans: readonly FaultSpan[]): boolean {
  const isWithin = withinSpans(spans);
  let calls = 0;
  for (let index = 0; index < history.length; index++) {
    if (!isClientCall(history, index) || !isWithin(index, index)) continue;
    if (isSuccess(history, index) && isWithin(index, history.partner(index))) return false;
    calls++;
  }
  return calls >= minCallsOfOutage;
}

/** A compare-and-set that found another value was answered too. */
function answeredShare(history: History): number {
  let [calls, answered] = [0, 0];
  for (let index = 0; index < history.length; index++) {
    if (!isClientCall(history, index)) continue;
    calls++;
    if (isSuccess(history, index) || history.operation(index)?.result !== undefined) answered++;
  }
  return calls === 0 ? 1 : answered / calls;
}
