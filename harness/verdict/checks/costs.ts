// Measures a run's messages per operation and propagation latency, and compares them with the configured thresholds.

import type { CheckResult } from '../../../checkers/checker.ts';
import { successfulOperations } from '../../../checkers/coverage/call-coverage.ts';
import { type FaultBandLike, faultSpans } from '../../../checkers/faults/fault-spans.ts';
import { firstFailoverOf } from '../../../checkers/faults/first-failover.ts';
import type { History } from '../../../checkers/history/history.ts';
import { quantiles } from '../../../checkers/quantiles.ts';
import type { CostLimits } from '../../api/run.ts';
import { defined } from '../../core/defined.ts';
import type { MessageCount } from '../../core/environment.ts';
import type { CheckedRun } from '../outcomes/check.ts';
import { asOneCheck, nothingToSay, type Outcome } from '../outcomes/outcome.ts';
import { quotaAdvice } from '../record/added-keys-advice.ts';
import { countedCalls } from '../record/counted-calls.ts';

interface Costed {
  readonly faults: readonly FaultBandLike[];
  readonly messageCounts?: readonly MessageCount[] | undefined;
  readonly failoverMessages?: number | undefined;
  readonly costLimits?: CostLimits;
}

interface Latency {
  /** Absent if no element reached all nodes. */
  readonly medianMs?: number;
  readonly highestMs?: number;
  readonly to: '' | ' to all nodes';
  /** The number of elements that are missing from a final read, and so have no latency. */
  readonly unpropagated: number;
}

type Parts = Readonly<Record<string, CheckResult>>;

export function checkCosts(run: CheckedRun, earlier: Required<Outcome>): Outcome {
  const { plan, timeline, messageCounts, failoverMessages, recordedChecks = {} } = run;
  const costed = { ...plan, messageCounts, failoverMessages };
  const { costs = costsOf(earlier.parts, timeline.history, costed) } = recordedChecks;
  return costs ? asOneCheck('costs', costs, successfulOperations(timeline.history).checked) : nothingToSay;
}

/** Undefined unless messages were counted or a threshold was set. `parts` are the results of the run's other checks. */
export function costsOf(parts: Parts, history: History, costed: Costed): CheckResult | undefined {
  const { messageCounts, failoverMessages = 0, costLimits = {} } = costed;
  if (messageCounts === undefined && Object.keys(costLimits).length === 0) return undefined;
  const operations = countOperations(history, costed);
  const counted = countedCalls(history, operations.invocations);
  if (counted.length === 0) return { validity: 'unknown', summary: 'there are no operations to measure' };
  const { medianMs, highestMs, failed } = figuresOf(history, counted);
  const latency = elementLatency(parts) ?? { medianMs, highestMs, to: '', unpropagated: 0 };
  const sent = messageCounts?.reduce((sum, { count }) => sum + count, 0);
  const sentDuringFaults = messageCounts?.reduce((sum, { duringFaults }) => sum + duringFaults, 0) ?? 0;
  const messages = sent === undefined ? undefined : (sent - failoverMessages) / operations.outsideFailover;
  const found: readonly Cost[] = [
    ['messages per operation', messages, costLimits.messages, plain],
    [`median latency${latency.to}`, latency.medianMs, costLimits.medianMs, inMs],
    [`max latency${latency.to}`, latency.highestMs, costLimits.highestMs, inMs],
    ['unsuccessful operations', failed, costLimits.failed, percent],
  ];
  const duringFaults = sent === undefined ? undefined : sentDuringFaults / operations.duringFaults;
  const details = defined({
    messagesPerOperation: messages && rounded(messages),
    messagesPerOperationDuringFaults:
      operations.duringFaults > 0 ? duringFaults && rounded(duringFaults) : undefined,
    medianMs: latency.medianMs,
    highestMs: latency.highestMs,
    failed: rounded(failed),
  });
  const unknown = (summary: string): CheckResult => ({ validity: 'unknown', summary, details });
  if (costLimits.messages !== undefined && messages === undefined)
    return unknown(
      'messages are not counted in this environment, so messages per operation cannot be checked',
    );
  const tooHigh = excesses(found);
  if (tooHigh.length > 0) {
    const summary = `threshold exceeded: ${[...tooHigh, ...quotaAdvice(history)].join('; ')}`;
    return { validity: 'invalid', summary, details };
  }
  const missing =
    latency.unpropagated === 0 ? [] : [`elements missing from a final read: ${latency.unpropagated}`];
  if (missing.length > 0 && (costLimits.medianMs ?? costLimits.highestMs) !== undefined)
    return unknown(`the latency limit cannot be checked (${missing.join()})`);
  const texts = found.flatMap(([name, value, , unit]) =>
    value === undefined ? [] : `${name}: ${unit(value)}`,
  );
  return { validity: 'valid', summary: [...texts, ...missing].join(', '), details };
}

type Unit = (value: number) => string;
type Cost = readonly [name: string, value: number | undefined, limit: number | undefined, unit: Unit];
const plain: Unit = (value) => String(rounded(value));
const inMs: Unit = (value) => `${rounded(value)} ms`;
const percent: Unit = (value) => `${rounded(100 * value)} %`;
const rounded = (value: number): number => Math.round(value * 100) / 100;

function excesses(costs: readonly Cost[]): readonly string[] {
  return costs.flatMap(([name, value = 0, limit = Infinity, unit]) =>
    value > limit ? `${name} is ${unit(value)}, above the limit of ${unit(limit)}` : [],
  );
}

/** The time from an element's acknowledgment until every read includes it. */
function elementLatency(parts: Parts): Latency | undefined {
  for (const { details } of Object.values(parts)) {
    const { count, p50, max } = Object(Object(details).untilVisibleMs) as Partial<Record<string, number>>;
    const { unpropagated = 0 } = Object(details) as { readonly unpropagated?: number };
    if (count !== undefined && count > 0 && p50 !== undefined && max !== undefined)
      return { medianMs: p50, highestMs: max, to: ' to all nodes', unpropagated };
    if (unpropagated > 0) return { to: ' to all nodes', unpropagated };
  }
  return undefined;
}

function countOperations(history: History, { faults, failoverMessages }: Costed) {
  const failover = failoverMessages === undefined ? undefined : firstFailoverOf(history);
  const spans = faultSpans(history, faults);
  const invocations: number[] = [];
  let duringFaults = 0;
  let outsideFailover = 0;
  for (let index = 0; index < history.length; index++) {
    if (history.type(index) !== 'invoke' || history.isNemesis(index)) continue;
    const time = history.time(index);
    if (spans.some(({ from, to }) => time >= from && time <= to)) duringFaults++;
    if (failover === undefined || time < failover.from || time > failover.to) outsideFailover++;
    invocations.push(index);
  }
  return { invocations, duringFaults, outsideFailover };
}

function figuresOf(
  history: History,
  calls: readonly number[],
): Readonly<Record<'medianMs' | 'highestMs' | 'failed', number>> {
  const okMs = calls.flatMap((index) => {
    const completion = history.partner(index);
    const isOk = completion !== -1 && history.type(completion) === 'ok';
    return isOk ? (history.time(completion) - history.time(index)) / 1e6 : [];
  });
  const [medianMs = 0, highestMs = 0] = okMs.length === 0 ? [] : quantiles(okMs, [0.5, 1]).map(rounded);
  return { medianMs, highestMs, failed: 1 - okMs.length / calls.length };
}
