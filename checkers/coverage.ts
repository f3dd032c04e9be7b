// Checks the coverage of a run: every requested fault was applied, and every required function succeeded before and after
// faults, and was tried during them. An outage during a fault can be correct. This checker finds no violations. Without coverage the verdict is unknown.

import type { Checker, UnknownReason } from './checker.ts';
import { ineffectiveCalls, keptUnsyncedData, sparedFiles } from './faults/fault-effects.ts';
import {
  type FaultBandLike,
  type FaultCall,
  type FaultSpan,
  faultCalls,
  faultSpans,
  type Phase,
  phases,
  whyWithoutEffect,
} from './faults/fault-spans.ts';
import type { History } from './history/history.ts';

interface CoverageOptions {
  /** Functions that must succeed. */
  readonly required: readonly string[];
  /** Whether one success at any time is enough for each required function. */
  readonly isOnceEnough?: boolean | undefined;
  /** The faults that were requested. */
  readonly faults: readonly FaultBandLike[];
}

/**
 * When an operation was invoked, relative to faults. `during`: a probe had confirmed a fault, and its heal
 * had not begun. `after`: a fault had been healed, and no other was active or changing. Operations invoked
 * while a fault begins or ends belong to no period.
 */
const periods = ['before', 'during', 'after'] as const;
type Period = (typeof periods)[number];

const clauses: Record<Period, string> = {
  before: 'succeeded before the first fault',
  during: 'was tried while a fault was active',
  after: 'succeeded after a fault was healed',
};

type Counts = Record<Period, number>;

interface Missing {
  readonly clause: string;
  readonly lack: UnknownReason;
}

interface FaultCounts {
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
}

/**
 * Returns valid or unknown. Operations during set-up (before the phase `warm-up`) and in the phase `final` never count, and
 * faults count only in the phase `main`. A history without phase marks counts as the main phase.
 */
export function coverage(options: CoverageOptions): Checker {
  return {
    name: 'coverage',
    async check(history) {
      const marks = phases(history);
      const spans = faultSpans(history, options.faults);
      const calls = faultCalls(history);
      const faults = countFaults(calls, options.faults, rangeOf(history, marks, ['main']));
      const counted = rangeOf(history, marks, ['warm-up', 'main', 'recovery']);
      const ok = countOk(history, spans, counted);
      const functions = missingFunctions(options, spans, ok, triedDuringFaults(history, spans));
      const missing: readonly Missing[] =
        ok.size === 0
          ? [{ clause: 'no operation succeeded', lack: { of: 'success' } }]
          : [
              ...missingFiles(calls, options.faults),
              ...missingFaults(faults),
              ...(functions.length > 0 ? functions : missingRecovery(options, spans, history)),
            ];
      return {
        validity: missing.length === 0 ? 'valid' : 'unknown',
        summary:
          missing.length === 0
            ? validSummary(options, ok, faults)
            : missing.map(({ clause }) => clause).join('; '),
        ...(options.faults.some((band) => keptUnsyncedData(calls, band)) && {
          caveat: 'power only stopped the nodes, whose disks kept unsynced data',
        }),
        details: {
          faults: Object.fromEntries([...faults].map(([name, counts]) => [name, { ...counts }])),
          ok: Object.fromEntries([...ok].map(([f, counts]) => [f, { ...counts }])),
          missing: missing.map(({ clause }) => clause),
        },
        ...(missing.length === 0 ? {} : { lacks: missing.map(({ lack }) => lack) }),
      };
    },
  };
}

interface Range {
  readonly from: number;
  /** Exclusive. */
  readonly to: number;
}

/** The range from the first of these phases to the last. */
function rangeOf(history: History, marks: readonly Phase[], names: readonly Phase['name'][]): Range {
  if (marks.length === 0) return { from: 0, to: history.length };
  const inside = marks.filter(({ name }) => names.includes(name));
  return { from: inside.at(0)?.index ?? 0, to: inside.at(-1)?.endIndex ?? 0 };
}

function contains({ from, to }: Range, index: number): boolean {
  return index >= from && index < to;
}

function countFaults(
  calls: readonly FaultCall[],
  bands: readonly FaultBandLike[],
  main: Range,
): Map<string, FaultCounts> {
  const counts = new Map<string, FaultCounts>();
  for (const band of bands) {
    const count: FaultCounts = { applied: 0, skipped: 0, failed: 0 };
    const ineffective = ineffectiveCalls(calls, band);
    for (const call of calls) {
      const { f, index, outcome } = call;
      if (!band.from.includes(f) || !contains(main, index)) continue;
      const unused = whyWithoutEffect(outcome);
      const reason = ineffective.get(call);
      if (unused !== undefined) count.unused = unused;
      if (reason !== undefined) count.ineffective = reason;
      count[(unused ?? reason) === undefined ? outcome.status : 'skipped']++;
    }
    counts.set(band.name, count);
  }
  return counts;
}

/** The number of successful operations by function and by the period of their invocation. */
function countOk(history: History, spans: readonly FaultSpan[], counted: Range): Map<string, Counts> {
  const counts = new Map<string, Counts>();
  const periodAt = periodsOf(spans);
  for (let index = 0; index < counted.to; index++) {
    const period = periodAt(index);
    if (index < counted.from || history.isNemesis(index) || history.type(index) !== 'invoke') continue;
    const completion = history.partner(index);
    if (completion === -1 || history.type(completion) !== 'ok') continue;
    const f = history.f(index);
    let count = counts.get(f);
    if (count === undefined) counts.set(f, (count = { before: 0, during: 0, after: 0 }));
    if (period !== undefined) count[period]++;
  }
  return counts;
}

/** Returns a function that gives the period at an index. Call it with increasing indexes. */
function periodsOf(spans: readonly FaultSpan[]): (index: number) => Period | undefined {
  const changes = spans
    .flatMap(({ startIndex, appliedIndex, healIndex, endIndex }) => [
      { index: startIndex, open: 1, inForce: 0 },
      { index: appliedIndex, open: 0, inForce: 1 },
      { index: healIndex, open: 0, inForce: -1 },
      { index: endIndex, open: -1, inForce: 0 },
    ])
    .filter((change): change is typeof change & { index: number } => change.index !== undefined)
    .sort((a, b) => a.index - b.index);
  let next = 0;
  let open = 0;
  let inForce = 0;
  return (index) => {
    for (
      let change = changes[next];
      change !== undefined && change.index <= index;
      change = changes[++next]
    ) {
      open += change.open;
      inForce += change.inForce;
    }
    if (inForce > 0) return 'during';
    if (open > 0) return undefined;
    return next === 0 ? 'before' : 'after';
  };
}

function missingFiles(calls: readonly FaultCall[], bands: readonly FaultBandLike[]): Missing[] {
  return bands.flatMap((band): Missing[] => {
    const spared = sparedFiles(calls, band);
    if (spared === undefined) return [];
    const clause = `${band.name} cannot reach files that ${spared.node} writes: ${spared.files.join(', ')}`;
    return [{ clause, lack: { of: 'files', name: band.name } }];
  });
}

function missingFaults(faults: ReadonlyMap<string, FaultCounts>): Missing[] {
  return [...faults]
    .filter(([, { applied }]) => applied === 0)
    .map(([name, { skipped, failed, unused, ineffective }]) => {
      if (unused !== undefined) {
        return { clause: `${name} had no effect: ${unused}`, lack: { of: 'links', name } };
      }
      const tries = skipped + failed;
      if (ineffective !== undefined)
        return {
          clause: `${name} had no effect: ${ineffective}`,
          lack: { of: 'fault', name, tries, wasUnused: true },
        };
      const clause =
        tries === 0
          ? `${name} was never attempted in the main phase`
          : `${name} was never applied in the main phase (${skipped} skipped, ${failed} failed)`;
      return { clause, lack: { of: 'fault', name, tries } };
    });
}

/** The functions with an operation in flight while a fault was active. */
function triedDuringFaults(history: History, spans: readonly FaultSpan[]): ReadonlySet<string> {
  const tried = new Set<string>();
  const active = spans.toSorted((a, b) => a.appliedIndex - b.appliedIndex);
  let next = 0;
  for (let index = 0; index < history.length; index++) {
    if (history.isNemesis(index) || history.type(index) !== 'invoke') continue;
    while (next < active.length && (active[next]?.healIndex ?? Infinity) < index) next++;
    const span = active[next];
    if (span === undefined) break;
    const completion = history.partner(index);
    if (completion === -1 || completion > span.startIndex) tried.add(history.f(index));
  }
  return tried;
}

function missingFunctions(
  { required, isOnceEnough, faults }: CoverageOptions,
  spans: readonly FaultSpan[],
  ok: ReadonlyMap<string, Counts>,
  tried: ReadonlySet<string>,
): Missing[] {
  // In an outage, clients are stuck in their first call, and may never get to the others.
  const isOutage = tried.size > 0 && [...ok.values()].every(({ during }) => during === 0);
  return required.flatMap((f): Missing[] => {
    const counts = ok.get(f);
    if (counts === undefined)
      return [{ clause: `no ${f} succeeded`, lack: { of: 'function', f, when: 'ever' } }];
    // If no fault was applied, that is already reported as the reason.
    if (isOnceEnough === true || faults.length === 0 || spans.length === 0) return [];
    return periods
      .filter((period) => (period === 'during' ? !isOutage && !tried.has(f) : counts[period] === 0))
      .map((when) => ({ clause: `no ${f} ${clauses[when]}`, lack: { of: 'function', f, when } }));
  });
}

/** A cluster that stays down after its last fault has shown no violation, but is not valid either. */
function missingRecovery(
  { isOnceEnough }: CoverageOptions,
  spans: readonly FaultSpan[],
  history: History,
): Missing[] {
  if (isOnceEnough === true || spans.length === 0) return [];
  const healed = Math.max(...spans.map(({ endIndex = Infinity }) => endIndex));
  let tried = 0;
  for (let index = healed; index < history.length; index++) {
    if (history.isNemesis(index) || history.type(index) !== 'invoke') continue;
    const completion = history.partner(index);
    if (completion !== -1 && history.type(completion) === 'ok') return [];
    tried += 1;
  }
  if (tried === 0) return [];
  return [{ clause: 'no operation succeeded after the last fault was healed', lack: { of: 'success' } }];
}

function validSummary(
  { required, isOnceEnough }: CoverageOptions,
  ok: ReadonlyMap<string, Counts>,
  faults: ReadonlyMap<string, FaultCounts>,
): string {
  const functions = required.length === 0 ? 'no function was required' : `${required.join(', ')} succeeded`;
  if (faults.size === 0) return functions;
  const seen = [...faults].map(([name, { applied }]) => `${name} (${applied})`).join(', ');
  if (isOnceEnough === true) return `${functions}; applied: ${seen}`;
  const stalled = required.filter((f) => ok.get(f)?.during === 0);
  const when =
    stalled.length === 0
      ? 'before, during and after faults'
      : `before and after faults, but no ${stalled.join(' or ')} during them`;
  return `${functions} ${when}; applied: ${seen}`;
}
