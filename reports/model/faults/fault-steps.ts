// Lists what the faults of a run did, and when, as steps of the sentence that `why` prints.

import { abandonedSpans } from '../../../checkers/faults/abandoned-kills.ts';
import {
  type FaultCall,
  type FaultSpan,
  faultCalls,
  faultSpans,
  hadBegun,
  isStorm,
} from '../../../checkers/faults/fault-spans.ts';
import { rarePlacesIn } from '../../../checkers/faults/rare-places.ts';
import { triggerText } from '../../../checkers/faults/trigger.ts';
import type { History } from '../../../checkers/history/history.ts';
import type { Operation } from '../../../checkers/history/operation.ts';
import { list } from '../../../checkers/linearizability/explain/describe-operation.ts';
import type { TestRun } from '../../../harness/run-directory/finished-run.ts';
import { safeLine } from '../../text/safe-text.ts';
import { type NodeStrip, timelinesOf } from '../nodes/node-timelines.ts';
import { attemptText, type FaultWords, faultWords } from './fault-words.ts';

export interface TimedStep {
  /** Nanoseconds since the start of the run. */
  readonly at: number;
  readonly text: string;
  readonly isHeal?: true;
}

const maxFaults = 4;
const maxPlaces = 3;
/** A fault of this length may matter because it outlasts a timer. */
const minNotableSeconds = 10;

/** The faults that were active between `since` and `until`. `operations` are the ones that the sentence names. */
export function faultSteps(
  run: TestRun,
  since: number,
  until: number,
  operations: readonly Operation[] = [],
): readonly TimedStep[] {
  const { history, plan } = run;
  const strips = timelinesOf(run);
  const isInferred = strips.some((strip) => strip.leads.some((lead) => lead.isInferred));
  const leading = isInferred ? 'seems to lead' : 'leads';
  const active = faultSpans(history, plan.faults).filter(({ from, to }) => from <= until && to >= since);
  // Without any strike, the pace that a storm sets for the clients may be the cause.
  const all = active.every(isStorm) ? active : active.filter((span) => !isStorm(span));
  const spans = all.length <= maxFaults + 1 ? all : all.slice(-maxFaults);
  const replacedBy = (span: FaultSpan) => spans.find(({ startIndex }) => startIndex === span.healIndex);
  const replacing = new Set(spans.map(replacedBy));
  const calls = faultCalls(history);
  const steps = spans.flatMap((span): TimedStep[] => {
    const words = faultWords(history.f(span.appliedIndex), span.fault, span.outcome);
    const { nodes, harm, next = [], selfHeal } = words;
    const leader =
      nodes.length === plan.nodes.length ? undefined : nodes.find((node) => leads(strips, node, span.from));
    const subject = nodes.length === 1 && words.stopsNodes ? 'it' : leader;
    const role = leader === undefined ? '' : ` while ${subject} ${leading}`;
    const instead = replacing.has(span) ? ' instead' : '';
    const at = words.stopsNodes ? stoppedAt(history, span, nodes, operations) : span.struckAt;
    const injected = [harm + instead + role + placeText(span, calls, run), ...next].map((text) => ({
      at,
      text,
    }));
    if (replacedBy(span) !== undefined) return injected;
    const heals = [...groupByHeal(span, words)].flatMap(([{ index, completion, outcome }, healed]) => {
      const text = words.heal(healed, outcome);
      const time = history.time(index);
      // The violation may not have met its effect yet. A stopped node, however, answers only once it is healed.
      const begin = history.time(completion) > until && !words.stopsNodes ? 'begin to ' : '';
      return text === undefined ? [] : { at: time, text: begin + text + lengthText(time - span.from) };
    });
    const own = selfHeal === undefined ? [] : [{ at: span.from + selfHeal.afterNanos, text: selfHeal.text }];
    const ended = [...own, ...heals].filter((heal) => heal.at < until);
    return [...injected, ...ended.map((heal) => ({ ...heal, isHeal: true as const }))];
  });
  const omitted = all.length - spans.length;
  const others =
    omitted === 0
      ? []
      : [{ at: Math.min(...steps.map(({ at }) => at)), text: `after ${omitted} earlier faults` }];
  const abandoned = abandonedSpans(history, plan.faults, { from: since, to: until }).flatMap(
    ({ node, from, to }): TimedStep[] => [
      { at: from, text: `kill ${node} (for a corruption that was then skipped)` },
      ...(to < until
        ? [{ at: to, text: `restart ${node}${lengthText(to - from)}`, isHeal: true as const }]
        : []),
    ],
  );
  return [...others, ...steps, ...abandoned, ...unconfirmedSteps(run, calls, since, until)].map((step) => ({
    ...step,
    text: safeLine(step.text),
  }));
}

/** A node that still claims an older term than another one has been deposed. */
function leads(strips: readonly NodeStrip[], node: string, at: number): boolean {
  const claims = strips.flatMap((strip) =>
    strip.leads.filter(({ from, to }) => from <= at && at < to).map(({ term }) => ({ by: strip.node, term })),
  );
  return claims.some(({ by, term }) => by === node && claims.every((other) => other.term <= term));
}

function lengthText(nanos: number): string {
  const seconds = nanos / 1e9;
  return seconds < minNotableSeconds ? '' : ` after ${Math.round(seconds)} s`;
}

/** The moment that the fault was timed for, as a clause with a leading space; empty if there was none. */
export function placeText(span: FaultSpan, calls: readonly FaultCall[], { heldAtEnd = [] }: TestRun): string {
  const { trigger, held: message } = span.outcome.evidence;
  if (trigger !== undefined && message === undefined) return ` ${triggerText(trigger)}`;
  if (span.outcome.evidence.replyInFlight !== undefined) return ' between a request and its reply';
  const [reached] = rarePlacesIn(span.outcome.evidence);
  if (reached !== undefined) return ` as it reaches ${reached}`;
  const heal = calls.find(({ index }) => index === span.healIndex);
  const held =
    heal === undefined && span.fault === 'slow-thread' ? heldAtEnd : rarePlacesIn(heal?.outcome.evidence);
  const shown = held.length > maxPlaces ? [...held.slice(-maxPlaces), 'other places'] : held;
  return held.length === 0 ? '' : ` (in ${list(shown)})`;
}

/** The injections that began and were never confirmed, often because the violation itself ended the run. */
function unconfirmedSteps(
  { history, plan }: TestRun,
  calls: readonly FaultCall[],
  since: number,
  until: number,
): readonly TimedStep[] {
  return calls
    .filter(
      (call) =>
        hadBegun(history, call) &&
        history.time(call.index) <= until &&
        history.time(call.completion) >= since,
    )
    .flatMap(({ f, index, outcome }) => {
      const band = plan.faults.find(({ from }) => from.includes(f));
      if (band === undefined) return [];
      return { at: history.time(index), text: attemptText(f, band.name, outcome, history.value(index)) };
    })
    .slice(-maxFaults);
}

/** For each heal, the nodes that it restored. Another fault's heal may restart or resume a node before its own does. */
export function groupByHeal(
  { parts, healIndex = Infinity }: FaultSpan,
  { stopsNodes }: FaultWords,
): Map<FaultCall, string[]> {
  const lastHeal = parts.find(({ heal }) => heal?.index === healIndex)?.heal;
  const heals = new Map<FaultCall, string[]>();
  for (const { nodes, recovery, cameBack } of parts) {
    const isEarly = stopsNodes && !cameBack && recovery !== undefined && recovery.index < healIndex;
    const call = isEarly ? recovery : lastHeal;
    if (call !== undefined) heals.set(call, [...(heals.get(call) ?? []), ...nodes]);
  }
  return heals;
}

/** A node was stopped after its last response. */
function stoppedAt(
  history: History,
  { struckAt, appliedIndex }: FaultSpan,
  nodes: readonly string[],
  operations: readonly Operation[],
): number {
  const answered = operations
    .filter(
      ({ node, completedAt }) => completedAt < appliedIndex && node !== undefined && nodes.includes(node),
    )
    .map(({ completedAt }) => history.time(completedAt) + 1);
  return Math.max(struckAt, ...answered);
}
