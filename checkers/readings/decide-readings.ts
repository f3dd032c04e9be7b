// A guess neither convicts nor acquits: a history gets a verdict only if all of its plausible readings agree.

import { type CheckResult, isOutOfBudget } from '../checker.ts';
import { type Answers, answerWord, type QuestionName, questions } from './questions.ts';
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
  const queue = new Map<string, readonly QuestionName[]>([['', []]]);
  const tried: Tried<T>[] = [];
  for (const assumed of queue.values()) {
    const reading = new Reading(assumed, settled);
    const checked = await check(reading);
    if (checked !== 'contradicted' && 'shows' in checked) {
      const { assumption } = questions[checked.shows];
      const decided = await decideReadings(check, { ...settled, [checked.shows]: true });
      return withAssumptions(decided, [assumption], `; the results show that ${assumption}`);
    }
    if (checked !== 'contradicted') {
      if (isOutOfBudget(checked.result)) return checked;
      tried.push({ reading, checked });
    }
    const fits = checked !== 'contradicted' && checked.result.validity !== 'invalid';
    for (const name of reading.open) {
      if (settled[name] !== undefined || (fits && questions[name].isDocumented)) continue;
      const next = [...new Set([...assumed, name])].sort();
      queue.set(next.join(), next);
    }
  }
  return combine(tried);
}

function combine<T extends Checked>(tried: readonly Tried<T>[]): T {
  const first = tried[0] as Tried<T>;
  const { validity } = first.checked.result;
  const dissent = tried.find(({ checked }) => checked.result.validity !== validity);
  if (dissent !== undefined) return { ...first.checked, result: disagreement(first, dissent) };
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

function disagreement(first: Tried, dissent: Tried): CheckResult {
  const { assumed, examples } = dissent.reading;
  const asked = assumed.map((name) =>
    examples.has(name) ? `${examples.get(name)}: ${questions[name].text}` : questions[name].text,
  );
  const readings = [first, dissent].map((each) => {
    const { validity, summary } = each.checked.result;
    return { flags: flagsFor(assumed, each === dissent), validity, summary };
  });
  const verdicts = readings.map(({ validity, flags }) => `${validity} with ${flags}`);
  const { ignored } = first.checked.result;
  return {
    validity: 'unknown',
    summary: `${asked.join(' And ')} The history is ${verdicts.join(', and ')}`,
    details: { readings },
    ...(ignored && { ignored }),
  };
}

function flagsFor(names: readonly QuestionName[], isAlternative: boolean): string {
  return ['model', 'assume']
    .flatMap((flag) => {
      const words = names
        .filter((name) => (questions[name].flag ?? 'assume') === flag)
        .map((name) => answerWord(name, isAlternative));
      return words.length === 0 ? [] : `--${flag} ${words.join(',')}`;
    })
    .join(' ');
}
