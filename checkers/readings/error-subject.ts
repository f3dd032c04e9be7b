// The word under which a question about an error is asked and answered.

import { covers, errorFamily, errorWord } from '../history/error-words.ts';
import type { History } from '../history/history.ts';
import type { OpError } from '../history/operation.ts';
import { type Answers, nameOf, type QuestionId, type QuestionName, subjectOf } from './questions.ts';

/** Numbers that vary more than this, as ports do, are too many to ask about one by one. */
const maxVariants = 5;

/** The narrowest of the user's words that covers the error of the completion `end`, or else the word to offer for it. */
export function errorSubject(
  question: QuestionName,
  answers: Answers,
  history: History,
  end: number,
  error: OpError,
): string {
  const key = history.key(end);
  const own = errorWord(error, key);
  const given = (Object.keys(answers) as QuestionId[])
    .flatMap((id) => (nameOf(id) === question ? (subjectOf(id) ?? []) : []))
    .filter((word) => covers(word, error, key));
  if (given.includes(own)) return own;
  const family = errorFamily(error, key);
  const digits = (word: string): number => (word === family ? -1 : word.replaceAll(/\D/g, '').length);
  const [narrowest] = given.toSorted((a, b) => digits(b) - digits(a));
  return narrowest ?? ((variantsIn(history).get(family)?.size ?? 0) > maxVariants ? family : own);
}

type Variants = ReadonlyMap<string, ReadonlySet<string>>;

const knownVariants = new WeakMap<History, Variants>();

/** By family: the words of its errors. */
function variantsIn(history: History): Variants {
  const known = knownVariants.get(history);
  if (known !== undefined) return known;
  const variants = new Map<string, Set<string>>();
  for (const end of history.raw.errors) {
    const [error, key] = [history.error(end) as OpError, history.key(end)];
    const family = errorFamily(error, key);
    variants.set(family, (variants.get(family) ?? new Set<string>()).add(errorWord(error, key)));
  }
  knownVariants.set(history, variants);
  return variants;
}
