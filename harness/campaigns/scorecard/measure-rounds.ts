// Measures the impact of each fault on clients: success, rate and latency before, during and after it.

import { type FaultSpan, faultSpans } from '../../../checkers/faults/fault-spans.ts';
import type { NodeFaultKind } from '../../../checkers/faults/node-faults.ts';
import type { History } from '../../../checkers/history/history.ts';
import { type NodeStrip, nodeTimelines } from '../../../reports/model/nodes/node-timelines.ts';
import { faultImpacts } from '../../../reports/model/operations/availability.ts';
import { runFacts } from '../../../reports/model/operations/run-facts.ts';
import { wordsOf } from '../../../reports/text/evidence-text.ts';
import { nanosPerMs } from '../../core/time/clock.ts';
import type { LeaderLine } from '../../facts/leader-claims.ts';
import type { FaultBand } from '../../nemesis/nemesis.ts';
import { latencyOf, msOf } from './measured-values.ts';
import type { Heal, Round, Speed } from './scorecard.ts';

/**
 * After a majority is lost, in-flight acknowledgments may still arrive, and leases take time to
 * expire.
 */
const GRACE_MS = 1_000;
const WINDOW_MS = 2_000;
/** The states in which a node cannot serve. */
const unavailableStates: readonly NodeFaultKind[] = ['dead', 'paused', 'cut-off'];

interface Success {
  readonly node: string;
  readonly from: number;
  readonly to: number;
}

export interface RoundContext {
  readonly nodes: readonly string[];
  readonly bands: readonly FaultBand[];
  readonly leaders: readonly LeaderLine[];
  /** The number of client threads. If absent, each client is assumed to be assigned to the node that answered it. */
  readonly concurrency?: number;
}

export function measureRounds(history: History, context: RoundContext): readonly Round[] {
  const { end } = runFacts(history);
  const strips = nodeTimelines(history, { ...context, end });
  const successes = successesOf(history, context);
  const spans = faultSpans(history, context.bands);
  return spans.map((span, i) => {
    const earliest = spans[i - 1]?.to ?? 0;
    const latest = spans[i + 1]?.from ?? end;
    return roundOf({ span, earliest, latest, strips, successes, history });
  });
}

/** Throughput is compared by each client's assigned node: if all clients follow the primary, no other node answers before a failover. */
function successesOf(history: History, { nodes, concurrency }: RoundContext): readonly Success[] {
  const found: Success[] = [];
  for (const index of runFacts(history).invocations) {
    const completion = history.partner(index);
    const node =
      concurrency === undefined
        ? history.node(index)
        : nodes[(Number(history.process(index)) % concurrency) % nodes.length];
    if (node === undefined || completion === -1 || history.type(completion) !== 'ok') continue;
    found.push({ node, from: history.time(index), to: history.time(completion) });
  }
  return found.sort((a, b) => a.to - b.to);
}

interface RoundInput {
  readonly span: FaultSpan;
  /** The end of the previous fault, and the start of the next one. */
  readonly earliest: number;
  readonly latest: number;
  readonly strips: readonly NodeStrip[];
  readonly successes: readonly Success[];
  readonly history: History;
}

function roundOf({ span, earliest, latest, strips, successes, history }: RoundInput): Round {
  const heal = span.healIndex === undefined ? span.to : history.time(span.healIndex);
  const kindsAt = ({ spans }: NodeStrip) =>
    spans.filter(({ from, fault }) => from === span.from && fault === span.fault).map(({ kind }) => kind);
  const lost = strips.filter((strip) => kindsAt(strip).some((kind) => unavailableStates.includes(kind)));
  // A partition cuts links on almost every node, but nodes that can reach a majority must stay available.
  const hit = 'grudge' in span.outcome.evidence ? lost : strips.filter((strip) => kindsAt(strip).length > 0);
  const hitNames = hit.map(({ node }) => node);
  const lostNames = lost.map(({ node }) => node);
  const hasMajority = 2 * lost.length < strips.length;
  const elsewhere = successes.filter(({ node }) => !hitNames.includes(node));
  const others = elsewhere.length === 0 || hit.length === strips.length ? successes : elsewhere;
  const after = (time: number) => successes.filter(({ from }) => from >= time);
  // A success after the next fault, or after its heal, does not count as recovery from this one.
  const afterHeal = after(heal).filter(({ to }) => to <= latest);
  const firstAt = (successes: readonly Success[]) => successes[0]?.to ?? Infinity;
  const served = hitNames.map((name) => firstAt(afterHeal.filter(({ node }) => node === name)));
  const allServed = Math.max(firstAt(afterHeal), ...served);
  const remaining = others.filter(({ node }) => !lostNames.includes(node));
  const moments = { earliest, from: span.from, since: span.from, latest: heal };
  const interruptionMs = msOf(longestGap(remaining, span.from, heal));
  const { recoveredMs } = recoveryOf(remaining, moments);
  return {
    fault: span.fault,
    target: [wordsOf(span.value), wordsOf(span.outcome.evidence.targets ?? span.outcome.evidence.note)]
      .filter((text) => text !== '')
      .join(': '),
    hasMajority,
    hitLeader: hit.some(({ leads }) => leads.some(({ from, to }) => from <= span.from && span.from <= to)),
    hitMajority: 2 * hit.length > strips.length,
    healthy: speedIn(others, Math.max(earliest, span.from - WINDOW_MS * nanosPerMs), span.from),
    faulty: speedIn(others, span.from, heal),
    interruptionMs,
    // A burst after a short interruption can make up for it within the window in which the rate is measured.
    ...(recoveredMs === undefined ? {} : { recoveredMs: Math.max(recoveredMs, interruptionMs) }),
    repair: {
      ...recoveryOf(successes, { earliest, from: span.from, since: heal, latest }),
      ...(Number.isFinite(allServed) ? { allServedMs: msOf(allServed - heal) } : {}),
    },
    withoutMajority: hasMajority
      ? 0
      : after(history.time(span.appliedIndex) + GRACE_MS * nanosPerMs).filter(({ to }) => to < heal).length,
  };
}

function speedIn(successes: readonly Success[], from: number, to: number): Speed {
  const inside = successes.filter((each) => each.to >= from && each.to < to);
  return {
    perSecond: to > from ? Math.round((inside.length / ((to - from) / 1e9)) * 10) / 10 : 0,
    ...latencyOf(inside.map((each) => each.to - each.from)),
  };
}

function longestGap(successes: readonly Success[], from: number, to: number): number {
  const times = successes.map((each) => each.to).filter((time) => time > from && time < to);
  return Math.max(...[...times, to].map((time, i) => time - (times[i - 1] ?? from)));
}

interface RecoveryTimes {
  readonly earliest: number;
  /** The start of the fault, before which the healthy rate is measured. */
  readonly from: number;
  /** The time of the fault or heal from which recovery is measured. */
  readonly since: number;
  readonly latest: number;
}

/**
 * Ignores operations that were in flight at `since`, because they say nothing about the time after
 * it.
 */
function recoveryOf(
  successes: readonly Success[],
  { earliest, from, since, latest }: RecoveryTimes,
): Omit<Heal, 'allServedMs'> {
  const counted = successes.filter((each) => each.to < since || each.from >= since);
  const moment = { name: '', colour: '', isHealed: true, harms: 1, met: [], targets: [] };
  const [, impact] = faultImpacts(
    Float64Array.from(counted, ({ to }) => to),
    [
      { ...moment, from: 0, to: earliest },
      { ...moment, from, to: since },
    ],
    latest,
  );
  return {
    ...(impact?.firstAnswer === undefined ? {} : { firstMs: msOf(impact.firstAnswer) }),
    ...(impact?.recovered === undefined ? {} : { recoveredMs: msOf(impact.recovered) }),
  };
}
