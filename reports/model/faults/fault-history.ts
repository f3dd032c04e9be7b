// The nemesis actions, derived from its ops: each call with its argument and its outcome. Ops
// in imported histories may have any value. A value that is not a Faultline outcome is shown unchanged, with
// the status unknown.

import { cutOffNodes, partitionedNodes } from '../../../checkers/faults/connectivity.ts';
import { ineffectiveCalls } from '../../../checkers/faults/fault-effects.ts';
import { evidenceIn, parseFaultRecord } from '../../../checkers/faults/fault-record.ts';
import {
  affectedTargets,
  type FaultSpan,
  faultCalls,
  faultSpans,
  whyWithoutEffect,
} from '../../../checkers/faults/fault-spans.ts';
import { skewOf } from '../../../checkers/faults/node-faults.ts';
import type { History } from '../../../checkers/history/history.ts';
import { nemesisEvents } from '../../../checkers/history/operation-kinds.ts';
import type { Json } from '../../../checkers/json.ts';
import { momentText } from '../../../checkers/time-text.ts';
import type { FaultBand } from '../../../harness/nemesis/nemesis.ts';
import { parseForced } from '../../../harness/nemesis/targets.ts';
import { wordsOf } from '../../text/evidence-text.ts';
import { safeLine, shortened } from '../../text/safe-text.ts';

export type FaultStatus = 'applied' | 'skipped' | 'failed' | 'unknown';

export interface FaultAction {
  /** Index of the invocation in the history. */
  readonly index: number;
  /** Nanoseconds since the start of the run. `to` is absent if no completion was recorded. */
  readonly from: number;
  readonly to?: number;
  readonly f: string;
  readonly target: string;
  readonly status: FaultStatus;
  /** Why it was skipped, failed or had no effect. With the status unknown, whatever was recorded. */
  readonly reason: string;
  /** The fault of this call, and whether the call injects or heals it; absent for unknown calls. */
  readonly band?: FaultBand;
  readonly kind?: 'harm' | 'heal';
}

export function faultActions(history: History, bands: readonly FaultBand[]): readonly FaultAction[] {
  const actions: FaultAction[] = [];
  const calls = faultCalls(history);
  const ineffective = new Map(
    bands.flatMap((band) =>
      [...ineffectiveCalls(calls, band)].map(([{ index }, reason]) => [index, reason] as const),
    ),
  );
  for (const index of nemesisEvents(history)) {
    const completion = history.partner(index);
    // An op without a partner is a separate action. An op with an earlier partner is part of that partner's action.
    if (completion !== -1 && completion < index) continue;
    const f = history.f(index);
    const harms = bands.find((band) => band.from.includes(f));
    const band = harms ?? bands.find(({ to }) => to.includes(f));
    const outcome = completion === -1 ? undefined : history.value(completion);
    actions.push({
      index,
      from: history.time(index),
      ...(completion !== -1 && { to: history.time(completion) }),
      f,
      target: [askedFor(history.value(index)), targetsOf(outcome)].filter((text) => text !== '').join(': '),
      ...readOutcome(outcome, ineffective.get(index)),
      ...(band && { band, kind: harms === undefined ? 'heal' : 'harm' }),
    });
  }
  return actions;
}

function askedFor(value: Json | undefined): string {
  const forced = parseForced(value);
  return forced === undefined
    ? wordsOf(value)
    : `${wordsOf(forced.targets)}${forced.force ? ' (forced)' : ''}`;
}

/** The actual targets, if the call named only a kind of target. */
function targetsOf(outcome: Json | undefined): string {
  return wordsOf(evidenceIn(outcome).targets);
}

function readOutcome(
  value: Json | undefined,
  whyIneffective?: string,
): Pick<FaultAction, 'status' | 'reason'> {
  const record = parseFaultRecord(value);
  if (record === undefined) return { status: 'unknown', reason: wordsOf(value) };
  const unused = whyIneffective ?? whyWithoutEffect(record);
  return { status: unused === undefined ? record.status : 'skipped', reason: unused ?? record.reason ?? '' };
}

export interface FaultTotals {
  readonly name: string;
  readonly colour: string;
  /** Injections of the fault, by outcome. */
  applied: number;
  skipped: number;
  failed: number;
  /** Heals that were confirmed, and those that were not. */
  healed: number;
  notHealed: number;
}

/** By fault, in order of appearance. Requested faults that were never attempted are included with zeros if `bands` has them. */
export function faultTotals(
  actions: readonly FaultAction[],
  bands: readonly FaultBand[] = [],
): readonly FaultTotals[] {
  const totals = new Map<string, FaultTotals>();
  const totalsFor = ({ name, colour }: FaultBand): FaultTotals => {
    const found = totals.get(name);
    if (found !== undefined) return found;
    const fresh = { name, colour, applied: 0, skipped: 0, failed: 0, healed: 0, notHealed: 0 };
    totals.set(name, fresh);
    return fresh;
  };
  for (const band of bands) totalsFor(band);
  for (const { band, kind, status } of actions) {
    if (band === undefined) continue;
    const fault = totalsFor(band);
    if (kind === 'heal') {
      if (status === 'applied') fault.healed++;
      if (status === 'failed' || status === 'unknown') fault.notHealed++;
    } else if (status === 'applied') fault.applied++;
    else if (status === 'skipped') fault.skipped++;
    else fault.failed++;
  }
  return [...totals.values()];
}

/** The period during which a fault was active, as shaded in charts. */
export interface ShadedSpan {
  readonly name: string;
  readonly colour: string;
  /** Nanoseconds since the start of the run. */
  readonly from: number;
  /** The end of the history if no heal was confirmed. */
  readonly to: number;
  readonly isHealed: boolean;
  /** The system was not using what it hit, so the verdict does not count it. */
  readonly hasNoEffect?: boolean;
  /** The number of calls that injected the fault during this time. */
  readonly harms: number;
  /** The distinct targets or shapes of the fault. */
  readonly met: readonly string[];
  /** Short names of the targets, for labels: `n5`, or `bridge` for a partition that isolates no minority. */
  readonly targets: readonly string[];
  /** If its targets changed or were replaced: consecutive periods that cover it. */
  readonly stages?: readonly FaultStage[];
}

export interface FaultStage {
  readonly from: number;
  readonly to: number;
  readonly targets: readonly string[];
}

/** The spans of all faults by start. Overlapping spans of a fault are merged, because darker shading would have no meaning. */
export function shadedSpans(history: History, bands: readonly FaultBand[]): readonly ShadedSpan[] {
  const groups: { readonly name: string; readonly from: number; to: number; spans: FaultSpan[] }[] = [];
  for (const span of faultSpans(history, bands).sort((a, b) => a.struckAt - b.struckAt)) {
    const group = groups.findLast(({ name }) => name === span.fault);
    if (group === undefined || span.struckAt > group.to) {
      groups.push({ name: span.fault, from: span.struckAt, to: span.to, spans: [span] });
    } else {
      group.to = Math.max(group.to, span.to);
      group.spans.push(span);
    }
  }
  return groups.map(({ spans, ...group }) => {
    const periods = spans.flatMap((span) => listPeriods(span, spans));
    const stages = splitIntoStages(periods);
    return {
      ...group,
      colour: bands.find(({ name }) => name === group.name)?.colour ?? '',
      isHealed: spans.every(({ endIndex }) => endIndex !== undefined),
      harms: spans.length,
      met: [...new Set(spans.flatMap(({ outcome }) => describeTargets(outcome)))],
      targets: joinTargets(periods),
      ...(spans.every(({ outcome }) => whyWithoutEffect(outcome) !== undefined) && { hasNoEffect: true }),
      ...(stages.length > 1 && { stages }),
    };
  });
}

/** One period for each part. An injection that replaces this one takes over when it strikes. */
function listPeriods(
  { struckAt, healIndex, outcome, parts }: FaultSpan,
  others: readonly FaultSpan[],
): FaultStage[] {
  const next = others.find(({ startIndex }) => startIndex === healIndex);
  return parts.map(({ nodes, to }) => ({
    from: struckAt,
    to: Math.min(to, next?.struckAt ?? to),
    targets: targetNames(outcome, nodes),
  }));
}

/** A stage ends where the targets change, or where all of its periods end. */
function splitIntoStages(periods: readonly FaultStage[]): FaultStage[] {
  const times = [...new Set(periods.flatMap(({ from, to }) => [from, to]))].sort((a, b) => a - b);
  const stages: FaultStage[] = [];
  for (const [i, to] of times.slice(1).entries()) {
    const from = times[i] as number;
    const active = periods.filter((period) => period.from <= from && to <= period.to);
    const targets = joinTargets(active);
    const last = stages.at(-1);
    const goesOn = last?.targets.join() === targets.join() && active.some((period) => period.from < from);
    if (goesOn) stages[stages.length - 1] = { ...last, to };
    else stages.push({ from, to, targets });
  }
  return stages;
}

function joinTargets(periods: readonly FaultStage[]): string[] {
  return [...new Set(periods.flatMap(({ targets }) => targets))];
}

/** The names of the nodes, with the skew of their clocks, or the description of a partition: `the leader n1 is alone`. */
export function describeTargets(outcome: FaultSpan['outcome'], nodes = affectedTargets(outcome)): string[] {
  const { note, program, nodes: seen = {} } = outcome.evidence;
  const bySkew = Map.groupBy(nodes ?? [], (node) => skewOf(seen[node])?.text);
  if (bySkew.size > 0 && !bySkew.has(undefined))
    return [...bySkew].map(([skew, skewed]) => `${wordsOf(skewed, 200)} ${skew}`);
  const text = wordsOf(nodes ?? note, 200);
  if (text === '') return [];
  return [program === undefined ? text : `${wordsOf(program)} on ${text}`];
}

function targetNames({ evidence }: FaultSpan['outcome'], nodes: readonly string[]): string[] {
  return (evidence.grudge ? partitionNames(evidence) : nodes).map((node) => {
    const name = safeLine(shortened(node, 40));
    const skew = skewOf(evidence.nodes?.[node]);
    return skew === undefined ? name : `${name} (${skew.short})`;
  });
}

/** The nodes that are cut off, if they are fewer than the others. Otherwise the shape. */
function partitionNames(partition: FaultSpan['outcome']['evidence']): readonly string[] {
  const { grudge = {}, shape, minority } = partition;
  const nodes = partitionedNodes(partition);
  const cutOff = cutOffNodes({ grudge }, nodes);
  if (cutOff.length > 0 && 2 * cutOff.length < nodes.length) return cutOff;
  // In a system with roles, the shape does not say where the partition is.
  if (minority !== undefined) return Object.keys(grudge);
  return [shape].flat().filter((name) => typeof name === 'string');
}

const briefFaultNanos = 1e9;

/** `partition: n1 is alone (12.6 s to 14.8 s)`. A brief fault gets milliseconds, to show on which side of an operation it was. */
export function spanText(span: Omit<ShadedSpan, 'colour' | 'harms' | 'targets'>): string {
  const decimals = span.isHealed && span.to - span.from < briefFaultNanos ? 3 : 1;
  const until = span.isHealed ? momentText(span.to, decimals) : 'the end, not healed';
  const targets = span.met.length === 0 ? '' : `: ${shortened(span.met.join('; '), 300)}`;
  return `${span.name}${targets} (${momentText(span.from, decimals)} to ${until})`;
}
