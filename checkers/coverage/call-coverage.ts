// Whether each kind of call succeeded before and after the faults, and was tried during them. An outage during a fault can be correct.

import { met, notShown } from '../checklist.ts';
import type { FaultSpan } from '../faults/fault-spans.ts';
import type { History } from '../history/history.ts';
import { countOperationsWhere } from '../history/operation-kinds.ts';
import type { ItemEvidence } from '../item-evidence.ts';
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

/** The successful operations of all phases. A failed one shows next to nothing about a store. */
export function successfulOperations(history: History): Readonly<Record<'checked' | 'served', ItemEvidence>> {
  const count = countOperationsWhere(history, ({ outcome }) => outcome === 'ok');
  return { checked: { count, unit: 'checked-operations' }, served: { count, unit: 'served-operations' } };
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

/** Each entry stands for at least one success, although one at the edge of a fault falls into no period. */
export function servedIn(entries: readonly Record<Period, number>[]): ItemEvidence {
  const count = entries.reduce(
    (sum, { before, during, after }) => sum + Math.max(1, before + during + after),
    0,
  );
  return { count, unit: 'served-operations' };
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
  const evidence = servedIn([counts]);
  if (periods.length === 0) return met(goal, `${f} succeeded`, evidence);
  const missing = periods.filter((period) => counts[period] === 0);
  if (missing.length === 0) return met(goal, `${f} succeeded ${periods.join(' and ')} faults`, evidence);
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
    const evidence = { count: tried.get(f) ?? 0, unit: 'tried-operations' } as const;
    if (tried.has(f)) return met(goal, `${f} was tried while a fault was active`, evidence);
    if (isOutage) return met(goal, `an outage kept clients in other calls than ${f}`, evidence);
    const item = notShown(goal, `no ${f} was tried while a fault was active`);
    const isExplained = spans.length === 0 || !successes.has(f);
    return isExplained ? item : { ...item, lacks: [{ of: 'function', f, when: 'during' }] };
  });
}

/** By function, how many operations were in flight while a fault was active. */
export function triedDuringFaults(
  history: History,
  spans: readonly FaultSpan[],
): ReadonlyMap<string, number> {
  const tried = new Map<string, number>();
  const active = spans.toSorted((a, b) => a.appliedIndex - b.appliedIndex);
  let next = 0;
  for (let index = 0; index < history.length; index++) {
    if (history.isNemesis(index) || history.type(index) !== 'invoke') continue;
    while (next < active.length && (active[next]?.healIndex ?? Infinity) < index) next++;
    const span = active[next];
    if (span === undefined) break;
    const completion = history.partner(index);
    const f = history.f(index);
    if (completion === -1 || completion > span.startIndex) tried.set(f, (tried.get(f) ?? 0) + 1);
  }
  return tried;
}
