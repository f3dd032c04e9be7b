// Whether each fault took effect in the main phase: on each of its named targets, or else on something that the workload uses.

import { type Goal, met, notShown } from '../checklist.ts';
import { ineffectiveCalls, sparedFiles } from '../faults/fault-effects.ts';
import {
  type FaultBandLike,
  type FaultCall,
  faultCalls,
  isStorm,
  whyWithoutEffect,
} from '../faults/fault-spans.ts';
import type { History } from '../history/history.ts';
import { plural } from '../plural.ts';
import { type CoverageItem, rangeOf } from './coverage-item.ts';
import { isAimedAt, type NamedTarget, sparedNodes } from './named-targets.ts';

export interface FaultCounts {
  applied: number;
  skipped: number;
  failed: number;
  /**
   * Set if a fault only affected links that the system does not use: the latest such reason. Counts as
   * skipped.
   */
  unused?: string;
  /** Like `unused`, for a fault on nodes that the store did not run into. */
  ineffective?: string;
  /** Totals leave it out; see {@link isStorm}. */
  isStorm?: true;
}

export interface FaultCoverage {
  readonly name: string;
  /** The injections that count as applied are those that reached something that the workload uses. */
  readonly counts: FaultCounts;
  readonly items: readonly CoverageItem[];
}

type WhyIneffective = (call: FaultCall) => string | undefined;

export function faultCoverage(
  history: History,
  bands: readonly FaultBandLike[],
  targets: readonly NamedTarget[] = [],
): readonly FaultCoverage[] {
  const all = faultCalls(history);
  const main = rangeOf(history, ['main']);
  return bands.map((band) => {
    const { name } = band;
    const calls = all.filter(
      ({ f, index }) => band.from.includes(f) && index >= main.from && index < main.to,
    );
    const ineffective = ineffectiveCalls(all, band);
    const counts = countCalls(calls, (call) => ineffective.get(call) ?? whyUnreached(call));
    const named = targets.filter(({ fault }) => fault === name);
    const targetItems = named.map((target) => {
      const aimed = calls.filter(
        ({ index }) => named.length === 1 || isAimedAt(target, history.value(index)),
      );
      return targetItem(target, aimed, (call) => ineffective.get(call));
    });
    const items = named.length > 0 ? targetItems : [effectItem({ kind: 'fault', name }, counts, calls)];
    return { name, counts, items: [...sparedFileItems(all, band), ...items] };
  });
}

/** By fault, how often it took effect. */
export function effectCounts(faults: readonly FaultCoverage[]): Record<string, number> {
  const counted = faults.filter(({ counts }) => counts.isStorm !== true);
  return Object.fromEntries(counted.map((fault) => [fault.name, timesInEffect(fault)]));
}

/** A fault on a named target counts even if the workload does not use that target. */
function timesInEffect({ counts, items }: FaultCoverage): number {
  return counts.applied || items.reduce((sum, { evidence }) => sum + (evidence?.count ?? 0), 0);
}

function whyUnreached({ outcome: { evidence } }: FaultCall): string | undefined {
  return evidence.unreached === true ? 'it only hit services that the workload never reached' : undefined;
}

function countCalls(calls: readonly FaultCall[], whyIneffective: WhyIneffective): FaultCounts {
  const counts: FaultCounts = { applied: 0, skipped: 0, failed: 0 };
  for (const call of calls) {
    const unused = whyWithoutEffect(call.outcome);
    const reason = whyIneffective(call);
    if (isStorm(call)) counts.isStorm = true;
    if (unused !== undefined) counts.unused = unused;
    if (reason !== undefined) counts.ineffective = reason;
    counts[(unused ?? reason) === undefined ? call.outcome.status : 'skipped']++;
  }
  return counts;
}

function targetItem(
  target: NamedTarget,
  calls: readonly FaultCall[],
  whyIneffective: WhyIneffective,
): CoverageItem {
  const { name } = target;
  const item = effectItem({ kind: 'target', name }, countCalls(calls, whyIneffective), calls);
  const spared = sparedNodes(target, calls);
  if (item.status !== 'met' || spared.length === 0) return item;
  return {
    ...notShown(item, `${name} never hit ${spared.join(', ')}`),
    lacks: [{ of: 'fault', name, tries: calls.length }],
  };
}

function effectItem(
  goal: Goal,
  { applied, skipped, failed, unused, ineffective }: FaultCounts,
  calls: readonly FaultCall[],
): CoverageItem {
  const { name } = goal;
  if (applied > 0)
    return met(goal, `${name} took effect ${plural(applied, 'time')}`, { count: applied, unit: 'faults' });
  if (unused !== undefined)
    return { ...notShown(goal, `${name} had no effect: ${unused}`), lacks: [{ of: 'links', name }] };
  const tries = skipped + failed;
  if (ineffective !== undefined)
    return {
      ...notShown(goal, `${name} had no effect: ${ineffective}`),
      lacks: [{ of: 'fault', name, tries, wasUnused: true }],
    };
  const reason = calls.at(-1)?.outcome.reason;
  const detail =
    tries === 0
      ? `${name} was never attempted in the main phase`
      : `${name} was never applied in the main phase (${skipped} skipped, ${failed} failed)${reason === undefined ? '' : `: ${reason}`}`;
  return { ...notShown(goal, detail), lacks: [{ of: 'fault', name, tries }] };
}

function sparedFileItems(calls: readonly FaultCall[], band: FaultBandLike): readonly CoverageItem[] {
  const { name } = band;
  const spared = sparedFiles(calls, band);
  if (spared === undefined) return [];
  const detail = `${name} cannot reach files that ${spared.node} writes: ${spared.files.join(', ')}`;
  return [
    { ...notShown({ kind: 'check', name: `files under ${name}` }, detail), lacks: [{ of: 'files', name }] },
  ];
}
