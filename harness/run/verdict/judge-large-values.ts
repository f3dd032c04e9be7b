// What large values add to a run's result: whether any were checked, and their sizes in each violation.

import type { CheckResult } from '../../../checkers/checker.ts';
import { type CountedItem, type Goal, met } from '../../../checkers/checklist.ts';
import type { ExcusedEvent } from '../../../checkers/excused-event.ts';
import { bytesText } from '../../core/bytes-text.ts';
import { largeCallsIn, largeValueCount, sizesClause, sizesText } from '../large-values/large-keys.ts';
import type { JudgedRun } from './excuse.ts';
import { excusedEvent, type Judgement } from './judgement.ts';
import { uncheckedLargeValues } from './listed-excuses.ts';

export const largeValuesGoal: Goal = { kind: 'situation', name: 'large values' };

interface LargeValuesOutcome {
  readonly items: readonly CountedItem[];
  readonly events: readonly ExcusedEvent[];
}

/** Only a value that was read back intact counts as checked. */
export function judgeLargeValues({ plan, timeline, isPartial }: JudgedRun): LargeValuesOutcome {
  const { largeValueBytes: bytes } = plan;
  if (bytes === undefined) return { items: [], events: [] };
  const { acknowledged, unknown, verified, lastWriteError, lastReadError } = largeCallsIn(timeline.history);
  const accepted = `the store accepted ${acknowledged === 0 ? `no value of ${bytesText(bytes)}` : sizesText(acknowledged, bytes)}`;
  const items =
    verified > 0 ? [met(largeValuesGoal, accepted, { count: verified, unit: 'checked-operations' })] : [];
  const hasWrittenAll = acknowledged > 0 && acknowledged + unknown >= largeValueCount(bytes);
  if (isPartial || (hasWrittenAll && verified > 0)) return { items, events: [] };
  const reason = hasWrittenAll
    ? `none was read back intact${errorClause(lastReadError) ?? ''}`
    : `${accepted}${errorClause(lastWriteError) ?? ' in time'}`;
  const subject = verified > 0 ? 'further large values' : largeValuesGoal.name;
  return {
    items,
    events: excusedEvent(subject, `${subject} were not checked`, { ...uncheckedLargeValues, reason }),
  };
}

function errorClause(error: string | undefined): string | undefined {
  return error === undefined ? undefined : `; the last error was: ${error}`;
}

/** The history shows only integers, so nothing else would tell the reader of a violation about the sizes. */
export function withSizes(judgement: Judgement, { plan, timeline }: JudgedRun): Judgement {
  const clause = judgement.result.validity === 'invalid' ? sizesClause(plan, timeline.history) : undefined;
  if (clause === undefined) return judgement;
  return { ...judgement, result: withClause(judgement.result, clause) };
}

function withClause(result: CheckResult, clause: string): CheckResult {
  const { summary, violations, counterexamples } = result;
  const extended = (text: string): string => text.replace(/\.?$/, (period) => `; ${clause}${period}`);
  const extend = <Found extends { readonly sentence: string }>(found: Found): Found => ({
    ...found,
    sentence: extended(found.sentence),
  });
  // Reports look for the first violation's sentence in the summary.
  const { sentence = summary } = counterexamples?.[0] ?? violations?.[0] ?? {};
  const quoted = summary.includes(sentence) ? sentence : summary;
  return {
    ...result,
    summary: summary.replace(quoted, extended),
    ...(violations && { violations: violations.map(extend) }),
    ...(counterexamples && { counterexamples: counterexamples.map(extend) }),
  };
}
