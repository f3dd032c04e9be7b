// A guess neither convicts nor acquits: a history gets a verdict only if all of its plausible readings agree.

import { type CheckResult, isOutOfBudget } from '../checker.ts';
import { describeDisagreement } from './describe-disagreement.ts';
import { type Answers, nameOf, type QuestionId, type QuestionName, questionOf } from './questions.ts';
import { Reading } from './reading.ts';

interface Checked {
  readonly result: CheckResult;
}

/** In place of a result: the history rules out this reading, or leaves no doubt about one of its alternatives. */
export type Evidence = 'contradicted' | { readonly shows: QuestionName };

interface Tried<T extends Checked = Checked> {
  readonly reading: Reading;
  readonly checked: T;
}

/** `check` must return a result for the reading that assumes nothing. */
export async function decideReadings<T extends Checked>(
  check: (reading: Reading) => Promise<T | Evidence>,
  settled: Answers = {},
): Promise<T> {
  const queue = new Map<string, readonly QuestionId[]>([['', []]]);
  const tried: Tried<T>[] = [];
  for (const assumed of queue.values()) {
    const reading = new Reading(assumed, settled);
    const checked = await check(reading);
    if (checked !== 'contradicted' && 'shows' in checked) {
      const { assumption } = questionOf(checked.shows);
      const decided = await decideReadings(check, { ...settled, [checked.shows]: true });
      return withAssumptions(decided, [assumption], `; the results show that ${assumption}`);
    }
    if (checked !== 'contradicted') {
      if (isOutOfBudget(checked.result)) return checked;
      tried.push({ reading, checked });
    }
    const fits = checked !== 'contradicted' && checked.result.validity !== 'invalid';
    for (const id of reading.open) {
      if (fits && questionOf(id).isDocumented) continue;
      const next = withAlternative(reading, id);
      queue.set(next.toSorted().join(), next);
    }
  }
  return combine(tried);
}

/** The subjects of one question are tried one at a time and all together, and not in every combination. */
function withAlternative({ assumed, open }: Reading, id: QuestionId): readonly QuestionId[] {
  const isSibling = (other: QuestionId): boolean => nameOf(other) === nameOf(id);
  const others = assumed.filter((other) => !isSibling(other));
  if (assumed.includes(id)) return assumed;
  const isSecondSubject = others.length < assumed.length && questionOf(id).perSubject !== undefined;
  return [...others, ...(isSecondSubject ? [...open].filter(isSibling) : [id])];
}

function combine<T extends Checked>(tried: readonly Tried<T>[]): T {
  const first = tried[0] as Tried<T>;
  const { validity } = first.checked.result;
  const dissents = tried
    .map(({ reading, checked: { result } }) => ({ reading, result }))
    .filter(({ result }) => result.validity !== validity);
  const definite = dissents.find(({ result }) => result.validity !== 'unknown')?.result.validity ?? 'unknown';
  const [dissent, ...others] = dissents.filter(({ result }) => result.validity === definite);
  if (dissent !== undefined)
    return { ...first.checked, result: describeDisagreement(first.checked.result, [dissent, ...others]) };
  if (validity !== 'invalid') return first.checked;
  // An earlier violation may be due to a wrong reading.
  const { checked, reading } = tried.reduce((best, each) =>
    firstCulprit(each) > firstCulprit(best) ? each : best,
  );
  const { assumptions } = reading;
  if (assumptions.length === 0) return checked;
  return withAssumptions(
    checked,
    assumptions,
    `, assuming that ${assumptions.join(', and that ')}; the history is invalid without that too`,
  );
}

function firstCulprit({ checked }: Tried): number {
  return Math.min(...(checked.result.counterexamples ?? []).map(({ culprit }) => culprit));
}

function withAssumptions<T extends Checked>(checked: T, added: readonly string[], clause: string): T {
  const { result } = checked;
  const details = Object(result.details) as { readonly assumptions?: readonly string[] };
  const assumptions = [...(details.assumptions ?? []), ...added];
  return {
    ...checked,
    result: { ...result, summary: result.summary + clause, details: { ...details, assumptions } },
  };
}
