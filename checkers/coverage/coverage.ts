// Reports which faults and calls a run exercised, as items of its checklist. This checker finds no violations.

import type { Checker } from '../checker.ts';
import {
  type Checklist,
  type ChecklistItem,
  conclusionOf,
  type Goal,
  met,
  notShown,
  violated,
} from '../checklist.ts';
import { keptUnsyncedData } from '../faults/fault-effects.ts';
import { type FaultBandLike, type FaultSpan, faultCalls, faultSpans } from '../faults/fault-spans.ts';
import { recoveryGoal } from '../faults/liveness.ts';
import {
  callItem,
  countSuccesses,
  overlapItems,
  type Successes,
  servedIn,
  triedDuringFaults,
} from './call-coverage.ts';
import type { CoverageItem } from './coverage-item.ts';
import { effectCounts, type FaultCoverage, faultCoverage } from './fault-coverage.ts';
import type { NamedTarget } from './named-targets.ts';
import { fewAnswersCaveat, outageEvents } from './outages.ts';
import { recoveryItem } from './recovery-coverage.ts';

export interface CoveragePlan {
  /** Functions that must succeed. */
  readonly required: readonly string[];
  /** Those of them that need not succeed before the faults. */
  readonly requiredOnlyAfter?: readonly string[] | undefined;
  /** Whether one success at any time is enough for each required function. */
  readonly isOnceEnough?: boolean | undefined;
  /** The functions whose success shows that the store has recovered. */
  readonly progressCalls?: readonly string[] | undefined;
  /** The faults that were requested. */
  readonly faults: readonly FaultBandLike[];
  readonly targets?: readonly NamedTarget[] | undefined;
  /** Present if a scenario orders the faults. It need not use each, and it ends at any step that it cannot make. */
  readonly scenario?: object | undefined;
}

const anyCall: Goal = { kind: 'call', name: 'any call' };
const unsyncedDataCaveat = 'power only stopped the nodes, whose disks kept unsynced data';

export function coverageGoals(plan: CoveragePlan): readonly Goal[] {
  const { required, faults, targets = [], scenario } = plan;
  const untargeted = (scenario === undefined ? faults : []).filter(
    ({ name }) => !targets.some(({ fault }) => fault === name),
  );
  const overlaps = required.map((name): Goal => ({ kind: 'overlap', name }));
  return [
    ...untargeted.map(({ name }): Goal => ({ kind: 'fault', name })),
    ...targets.map(({ name }): Goal => ({ kind: 'target', name })),
    ...(required.length === 0 ? [anyCall] : required.map((name): Goal => ({ kind: 'call', name }))),
    ...(hasPeriods(plan) ? [...overlaps, recoveryGoal] : []),
  ];
}

/** Whether clients work before, during and after faults. */
function hasPeriods({ faults, isOnceEnough }: CoveragePlan): boolean {
  return faults.length > 0 && isOnceEnough !== true;
}

/** Returns valid or unknown. `stall` is the item of a system that did not recover. It replaces this checker's own. */
export function coverage(plan: CoveragePlan, stall?: ChecklistItem): Checker {
  const { required } = plan;
  return {
    name: 'coverage',
    async check(history) {
      const spans = faultSpans(history, plan.faults);
      const faults = faultCoverage(history, owedFaults(plan, spans), plan.targets);
      const ok = countSuccesses(history, spans);
      const faultCount = Object.values(effectCounts(faults)).reduce((sum, count) => sum + count, 0);
      const hasMissedFaults =
        hasPeriods(plan) && spans.length > 0 && triedDuringFaults(history, spans).size === 0;
      const items = [
        ...faults.flatMap((fault) => fault.items),
        ...(required.length === 0 ? [anyCallItem(ok, hasMissedFaults)] : []),
        ...required.map((f) => callItem(f, ok, spans.length === 0 ? [] : periodsOf(f, plan))),
        ...(hasPeriods(plan)
          ? [
              ...overlapItems(history, required, spans, ok),
              recoveryItem(history, spans, faultCount, plan.progressCalls),
            ]
          : []),
      ];
      const isCovered = conclusionOf(items) === 'valid';
      const causes = ok.size === 0 ? [anyCallItem(ok, hasMissedFaults)] : rootCauses(items);
      const missing = causes.map(({ detail }) => detail);
      const calls = faultCalls(history);
      const caveats = [
        ...(plan.faults.some((band) => keptUnsyncedData(calls, band)) ? [unsyncedDataCaveat] : []),
        ...(isCovered ? fewAnswersCaveat(history) : []),
      ];
      const outages = isCovered ? outageEvents(history, spans) : [];
      return {
        validity: isCovered ? 'valid' : 'unknown',
        summary: isCovered ? validSummary(plan, ok, faults) : missing.join('; '),
        ...(caveats.length > 0 && { caveat: caveats.join('; ') }),
        ...(outages.length > 0 && { excused: outages }),
        details: {
          faults: Object.fromEntries(faults.map(({ name, counts }) => [name, { ...counts }])),
          ok: Object.fromEntries(ok),
          missing,
        },
        checklist: items.flatMap((item) => listed(item, stall)),
        ...(!isCovered && { lacks: causes.flatMap(({ lacks = [] }) => lacks) }),
      };
    },
  };
}

function owedFaults(
  { faults, scenario }: CoveragePlan,
  spans: readonly FaultSpan[],
): readonly FaultBandLike[] {
  return faults.filter(({ name }) => scenario === undefined || spans.some(({ fault }) => fault === name));
}

function periodsOf(f: string, plan: CoveragePlan): readonly ('before' | 'after')[] {
  if (!hasPeriods(plan)) return [];
  return plan.requiredOnlyAfter?.includes(f) === true ? ['after'] : ['before', 'after'];
}

/** A call that never succeeded again is part of a stall, so accepting the stall covers it. */
function listed({ lacks = [], ...item }: CoverageItem, stall: ChecklistItem | undefined): Checklist {
  if (stall !== undefined && item.kind === 'recovery') return [];
  const isPartOfStall =
    lacks.length > 0 && lacks.every((lack) => lack.of === 'function' && lack.when === 'after');
  return [stall?.status === 'violated' && isPartOfStall ? violated(item, item.detail) : item];
}

function anyCallItem(ok: Successes, hasMissedFaults: boolean): CoverageItem {
  if (ok.size === 0) return { ...notShown(anyCall, 'no operation succeeded'), lacks: [{ of: 'success' }] };
  if (hasMissedFaults)
    return { ...notShown(anyCall, 'no call was tried while a fault was active'), lacks: [{ of: 'calls' }] };
  return met(anyCall, 'an operation succeeded', servedIn([...ok.values()]));
}

/** The open items that do not follow from others. */
function rootCauses(items: readonly CoverageItem[]): readonly CoverageItem[] {
  const open = items.filter(({ lacks }) => lacks !== undefined);
  return open.some(({ kind }) => kind === 'call') ? open.filter(({ kind }) => kind !== 'recovery') : open;
}

function validSummary(
  { required, isOnceEnough }: CoveragePlan,
  ok: Successes,
  faults: readonly FaultCoverage[],
): string {
  const functions = required.length === 0 ? 'no function was required' : `${required.join(', ')} succeeded`;
  if (faults.length === 0) return functions;
  const seen = faults.map(({ name, counts: { applied } }) => `${name} (${applied})`).join(', ');
  if (isOnceEnough === true) return `${functions}; applied: ${seen}`;
  const stalled = required.filter((f) => ok.get(f)?.during === 0);
  const when =
    stalled.length === 0
      ? 'before, during and after faults'
      : `before and after faults, but no ${stalled.join(' or ')} during them`;
  return `${functions} ${when}; applied: ${seen}`;
}
