// What large values add to a run's result: whether any were checked, and their sizes in each violation.

import type { CheckResult } from '../../../checkers/checker.ts';
import { type CountedItem, type Goal, met } from '../../../checkers/checklist.ts';
import type { ExcusedEvent } from '../../../checkers/excused-event.ts';
import { sizesClause, triedSizesIn } from '../../facts/large-values/large-calls.ts';
import { searchAfter, startSearch } from '../../facts/large-values/size-search.ts';
import type { JudgedRun } from '../excuses/excuse.ts';
import { uncheckedLargeValues } from '../excuses/listed-excuses.ts';
import { excusedEvent, type Judgement } from '../judgement.ts';
import { acceptedText, type Gap, gapsIn, largeValuesName } from './large-gaps.ts';

const largeValuesGoal: Goal = { kind: 'situation', name: largeValuesName };

interface LargeValuesOutcome {
  readonly items: readonly CountedItem[];
  readonly events: readonly ExcusedEvent[];
}

/** Only a value that was read back intact counts as checked. */
export function judgeLargeValues({ plan, timeline, isPartial }: JudgedRun): LargeValuesOutcome {
  const start = startSearch(plan);
  if (start === undefined) return { items: [], events: [] };
  const tried = triedSizesIn(timeline.history, start.size.bytes);
  const { verified } = tried.largest;
  const evidence = { count: verified, unit: 'checked-operations' } as const;
  const gaps = isPartial ? [] : gapsIn(tried, [...timeline.history].reduce(searchAfter, start));
  return {
    items: verified > 0 ? [met(largeValuesGoal, acceptedText(tried.largest), evidence)] : [],
    events: gaps.flatMap(eventOf),
  };
}

/** The error comes last, since reports shorten a long reason. */
function eventOf({ subject, fact, advice, lastError }: Gap): readonly ExcusedEvent[] {
  const reason = `${fact}; ${advice}${lastError === undefined ? '' : `; the last error was: ${lastError}`}`;
  return excusedEvent(subject, `${subject} were not checked`, { ...uncheckedLargeValues, reason });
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
