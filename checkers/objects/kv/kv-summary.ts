// What a history without violations has shown, and what it has not.

import { checkedCountOf } from '../../checked-count.ts';
import type { CheckResult, UnknownReason } from '../../checker.ts';
import { faultCalls } from '../../faults/fault-spans.ts';
import { timedOutFinalPhase } from '../../faults/final-timeout.ts';
import { groupedDigits } from '../../grouped-digits.ts';
import { list } from '../../linearizability/explain/describe-operation.ts';
import { plural } from '../../plural.ts';
import type { Recording } from './reading/read-kv-history.ts';
import { type Findings, kvKinds } from './rules/findings.ts';
import type { KvHistory } from './specification/kv-history.ts';

/** A call that fails this often and never succeeds was not tested. */
const maxFailures = 10;

export interface Counts {
  readonly gets: number;
  readonly lists: number;
  readonly watches: number;
  readonly events: number;
}

export function countsOf({ tally, watches }: Recording): Counts {
  let events = 0;
  for (const { stretches } of watches)
    for (const { messages } of stretches) for (const message of messages) events += message.events.length;
  const answered = (f: string): number => tally.get(f)?.answered ?? 0;
  return { gets: answered('get'), lists: answered('list'), watches: watches.length, events };
}

/** `3 stale`, for each kind that was found. */
export function countedKinds({ counts }: Findings): string[] {
  return kvKinds.flatMap((kind) =>
    counts.has(kind) ? [`${groupedDigits(counts.get(kind) ?? 0)} ${kind}`] : [],
  );
}

/** Why a history with a witness still does not show that the store works; undefined if it does. */
export function whyInconclusive(
  { tally, history, calls }: Recording,
  { watches, events }: Counts,
  found: Findings,
  allow: readonly string[],
): { readonly summary: string; readonly lack: UnknownReason } | undefined {
  const untested = [...tally].filter(
    ([, { answered, unanswered }]) => answered === 0 && unanswered >= maxFailures,
  );
  if (untested.length > 0)
    return {
      summary: `nothing to check: no ${untested.map(([f]) => f).join(' or ')} succeeded`,
      lack: { of: 'success' },
    };
  if (watches === 0 || allow.includes('unseen')) return undefined;
  if (timedOutFinalPhase(history) !== undefined)
    return { summary: 'the watches had not caught up at the final timeout', lack: { of: 'final-polls' } };
  if (events > 0 || (found.counts.size > 0 && calls.length > 0)) return undefined;
  return { summary: 'no watch delivered an event', lack: { of: 'success' } };
}

/** `checked`: the history that has a witness, after `allow` has weakened it. */
export function summarizeValid(
  recording: Recording,
  checked: KvHistory,
  counts: Counts,
  found: Findings,
  allow: readonly string[],
): Pick<CheckResult, 'summary' | 'checkedCount'> {
  const { gets, lists, events, watches } = counts;
  const allowed = countedKinds(found);
  const isWeakened = allow.length > 0;
  const shown = [
    ...(checked.dialect.hasRevisions ? ['revisions never decreased'] : []),
    ...(gets + lists + watches === 0
      ? ['each conditional write succeeded exactly if its condition held']
      : []),
    ...(lists > 0 ? [`${plural(lists, 'list')} matched the writes`] : []),
    ...(events > 0
      ? [
          `${plural(watches, 'watch', 'watches')} delivered ${plural(events, 'event')} in order and without gaps`,
        ]
      : []),
  ];
  const delivered =
    events > 0 ? `; ${plural(watches, 'watch', 'watches')} delivered ${plural(events, 'event')}` : '';
  // A waived guarantee was not checked, so the summary must not claim it.
  const claim = !isWeakened
    ? `each key is linearizable; ${shown.length === 0 ? 'no read was stale' : list(shown)}`
    : `${allowed.length > 0 ? `only allowed anomalies (${list(allowed)})` : `no anomalies other than the allowed kinds (${list(allow)})`}${delivered}`;
  const gaps = uncheckedParts(recording, checked);
  const checkedCount = checkedCountOf(recording.operations);
  const unchecked = gaps.length === 0 ? '' : `; not checked: ${list(gaps)}`;
  return { summary: claim + checkedCount.clause + unchecked, checkedCount };
}

function uncheckedParts(recording: Recording, checked: KvHistory): string[] {
  const { watches, history, firstCompaction, dialect } = recording;
  const lastOpened = watches.at(-1)?.id ?? Infinity;
  const firstFault = watches.length === 0 ? undefined : faultCalls(history).find(({ f }) => f !== 'phase');
  return [
    ...(watches.length > 0 && firstCompaction !== Infinity && lastOpened < firstCompaction
      ? ['opening a watch after a compaction']
      : []),
    ...(firstFault !== undefined && lastOpened < firstFault.index ? ['opening a watch after a fault'] : []),
    ...(dialect.hasRevisions && !checked.dialect.hasRevisions ? ['the order of revisions'] : []),
  ];
}
