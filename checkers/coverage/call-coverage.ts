// Whether each kind of call succeeded before and after the faults, and was tried during them. An outage during a fault can be correct.

import { met, notShown } from '../checklist.ts';
import type { FaultSpan } from '../faults/fault-spans.ts';
import type { History } from '../history/history.ts';
import { type CoverageItem, rangeOf } from './coverage-item.ts';

/**
 * When an operation succeeded, relative to faults. `during`: it began and ended after a probe had confirmed a fault, and before
 * its heal. `after`: when it was invoked, a fault had been healed, and no other was active or changing.
 */
type Period = 'before' | 'during' | 'after';

const clauses = { before: 'before the first fault', after: 'after a fault was healed' } as const;

export type Successes = ReadonlyMap<string, Record<Period, number>>;

/** By function and period. Operations during set-up and in the phase `final` never count. */
export function countSuccesses(history: History, spans: readonly FaultSpan[]): Successes {
  const counted = rangeOf(history, ['warm-up', 'main', 'recovery']);
  const counts = new Map<string, Record<Period, number>>();
  const periodAt = periodsOf(spans);
  const isWithinFault = withinSpans(spans);
  for (let index = counted.from; index < counted.to; index++) {
    if (!isSuccess(history, index)) continue;
    const f = history.f(index);
    let count = counts.get(f);
    if (count === undefined) counts.set(f, (count = { before: 0, during: 0, after: 0 }));
    const period = isWithinFault(index, history.partner(index)) ? 'during' : periodAt(index);
    if (period !== undefined) count[period]++;
  }
  return counts;
}

export function isClientCall(history: History, index: number): boolean {
  return history.type(index) === 'invoke' && !history.isNemesis(index);
}

/** Whether this is the invocation of a client's call that succeeded. */
export function isSuccess(history: History, index: number): boolean {
  const completion = history.partner(index);
  return isClientCall(history, index) && completion !== -1 && history.type(completion) === 'ok';
}

/** Returns a function that tells whether one of the faults was in force for a whole operation. Call it with increasing indexes. */
export function withinSpans(spans: readonly FaultSpan[]): (index: number, completion: number) => boolean {
  const waiting = spans.toSorted((a, b) => b.appliedIndex - a.appliedIndex);
  let lastHeal = -1;
  return (index, completion) => {
    while ((waiting.at(-1)?.appliedIndex ?? Infinity) <= index)
      lastHeal = Math.max(lastHeal, waiting.pop()?.healIndex ?? Infinity);
    return completion < lastHeal;
  };
}

/** Returns a function that gives the fault-free period at an index. Call it with increasing indexes. */
function periodsOf(spans: readonly FaultSpan[]): (index: number) => Period | undefined {
  const waiting = spans.toSorted((a, b) => b.startIndex - a.startIndex);
  let lastEnd = -1;
  return (index) => {
    while ((waiting.at(-1)?.startIndex ?? Infinity) <= index)
      lastEnd = Math.max(lastEnd, waiting.pop()?.endIndex ?? Infinity);
    if (lastEnd === -1) return 'before';
    return index < lastEnd ? undefined : 'after';
  };
}

/** Without `periods`, one success at any time is enough. */
export function callItem(
  f: string,
  successes: Successes,
  periods: readonly (keyof typeof clauses)[],
): CoverageItem {
  const goal = { kind: 'call', name: f } as const;
  const counts = successes.get(f);
  if (counts === undefined)
    return { ...notShown(goal, `no ${f} succeeded`), lacks: [{ of: 'function', f, when: 'ever' }] };
  if (periods.length === 0) return met(goal, `${f} succeeded`);
  const missing = periods.filter((period) => counts[period] === 0);
  if (missing.length === 0) return met(goal, `${f} succeeded ${periods.join(' and ')} faults`);
  return {
    ...notShown(goal, missing.map((when) => `no ${f} succeeded ${clauses[when]}`).join('; ')),
    lacks: missing.map((when) => ({ of: 'function', f, when })),
  };
}

export function overlapItems(
  history: History,
  required: readonly string[],
  spans: readonly FaultSpan[],
  successes: Successes,
): readonly CoverageItem[] {
  const tried = triedDuringFaults(history, spans);
  const isOutage = tried.size > 0 && [...successes.values()].every(({ during }) => during === 0);
  return required.map((f) => {
    const goal = { kind: 'overlap', name: f } as const;
    if (tried.has(f)) return met(goal, `${f} was tried while a fault was active`);
    if (isOutage) return met(goal, `an outage kept clients in other calls than ${f}`);
    const item = notShown(goal, `no ${f} was tried while a fault was active`);
    const isExplained = spans.length === 0 || !successes.has(f);
    return isExplained ? item : { ...item, lacks: [{ of: 'function', f, when: 'during' }] };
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
