// The nemesis actions, derived from its ops: each call with its argument and its outcome. Ops
// in imported histories may have any value. A value that is not a Faultline outcome is shown unchanged, with
// the status unknown.

import { cutOffNodes, partitionedNodes } from '../../checkers/faults/connectivity.ts';
import { ineffectiveCalls } from '../../checkers/faults/fault-effects.ts';
import { evidenceIn, parseFaultRecord } from '../../checkers/faults/fault-record.ts';
import {
  affectedTargets,
  type FaultSpan,
  faultCalls,
  spansByHeal,
  whyWithoutEffect,
} from '../../checkers/faults/fault-spans.ts';
import type { History } from '../../checkers/history/history.ts';
import { nemesisEvents } from '../../checkers/history/operation-kinds.ts';
import type { Json } from '../../checkers/json.ts';
import type { FaultBand } from '../../harness/nemesis/nemesis.ts';
import { parseForced } from '../../harness/nemesis/targets.ts';
import { wordsOf } from '../text/evidence-text.ts';
import { safeLine, shortened } from '../text/safe-text.ts';
import { momentText } from '../text/time-text.ts';
import { struckSpans } from './struck-spans.ts';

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
  /** If it has several injections: consecutive periods that cover it, split wherever its targets changed. */
  readonly stages?: readonly FaultStage[];
}

export interface FaultStage {
  readonly from: number;
  readonly to: number;
  readonly targets: readonly string[];
}

/** A new injection adds its targets to the active ones, unless it replaces them. */
function withStage(
  stages: readonly FaultStage[],
  next: FaultStage,
  replaces: boolean,
): readonly FaultStage[] {
  const last = stages.at(-1) ?? next;
  const to = Math.max(last.to, next.to);
  const isSwitch = replaces || next.from >= last.to;
  const targets = isSwitch ? next.targets : [...new Set([...last.targets, ...next.targets])];
  if (!isSwitch && targets.length === last.targets.length) return [...stages.slice(0, -1), { ...last, to }];
  return [...stages.slice(0, -1), { ...last, to: next.from }, { from: next.from, to, targets }];
}

/** The spans of all faults by start. Overlapping spans of a fault are merged, because darker shading would have no meaning. */
export function shadedSpans(history: History, bands: readonly FaultBand[]): readonly ShadedSpan[] {
  const last = new Map<string, number>();
  const shaded: ShadedSpan[] = [];
  for (const { fault, from, to, endIndex, outcome } of struckSpans(history, bands)) {
    const descriptions = describeTargets(outcome);
    const targets = targetNames(outcome);
    const isHealed = endIndex !== undefined;
    const hasNoEffect = whyWithoutEffect(outcome) !== undefined;
    const at = last.get(fault);
    const before = at === undefined ? undefined : shaded[at];
    if (at !== undefined && before !== undefined && from <= before.to) {
      shaded[at] = {
        ...before,
        to: Math.max(to, before.to),
        isHealed: before.isHealed && isHealed,
        hasNoEffect: before.hasNoEffect === true && hasNoEffect,
        harms: before.harms + 1,
        met: [...new Set([...before.met, ...descriptions])],
        targets: [...new Set([...before.targets, ...targets])],
        stages: withStage(
          before.stages ?? [{ from: before.from, to: before.to, targets: before.targets }],
          { from, to, targets },
          outcome.evidence.replaces === true,
        ),
      };
      continue;
    }
    last.set(fault, shaded.length);
    const colour = bands.find((band) => band.name === fault)?.colour ?? '';
    shaded.push({
      name: fault,
      colour,
      from,
      to,
      isHealed,
      harms: 1,
      met: descriptions,
      targets,
      ...(hasNoEffect && { hasNoEffect }),
    });
  }
  const periods = spansByHeal(history, bands);
  return shaded.map((span) => withoutHealed(span, periods));
}

/** Ends a stage wherever one of its nodes is healed before the others. */
function withoutHealed(span: ShadedSpan, all: readonly FaultSpan[]): ShadedSpan {
  const periods = all.filter(
    ({ fault, from, to }) => fault === span.name && from <= span.to && to >= span.from,
  );
  const stages: FaultStage[] = [];
  for (const stage of span.stages ?? [span]) {
    const ends = periods.map(({ to }) => to).filter((to) => stage.from < to && to < stage.to);
    let from = stage.from;
    for (const to of [...new Set(ends), stage.to].toSorted((a, b) => a - b)) {
      const active = periods
        .filter((each) => each.from <= to && each.to >= to)
        .flatMap(({ outcome }) => targetNames(outcome));
      const targets = stage.targets.filter((target) => active.includes(target));
      const same =
        from > stage.from && stages.at(-1)?.targets.length === targets.length ? stages.pop() : undefined;
      stages.push({ from: same?.from ?? from, to, targets });
      from = to;
    }
  }
  return stages.length > (span.stages?.length ?? 1) ? { ...span, stages } : span;
}

/** The names of the nodes, or the description of a partition: `the leader n1 is alone`. */
export function describeTargets(outcome: FaultSpan['outcome']): string[] {
  const { note, program } = outcome.evidence;
  const text = wordsOf(affectedTargets(outcome) ?? note, 200);
  if (text === '') return [];
  return [program === undefined ? text : `${wordsOf(program)} on ${text}`];
}

function targetNames(outcome: FaultSpan['outcome']): string[] {
  const names = outcome.evidence.grudge ? partitionNames(outcome.evidence) : affectedTargets(outcome);
  return (names ?? []).map((name) => safeLine(shortened(name, 40)));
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
