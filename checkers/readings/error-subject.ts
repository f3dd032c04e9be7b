// The word under which a question about an error is asked and answered.

import { errorName, numbers } from '../history/error-meanings.ts';
import { covers, errorFamily, errorWord, partialWord } from '../history/error-words.ts';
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
  return narrowest ?? offeredWord(error, key ?? '', variantsIn(history).get(family));
}

/** An error code stays in the word, even beside an ID that varies. */
function offeredWord(error: OpError, key: string, variants: Variants | undefined): string {
  if (variants === undefined || variants.words.size <= maxVariants) return errorWord(error, key);
  const word = partialWord(errorName(error), key, (i) => (variants.numbers[i]?.size ?? 0) <= maxVariants);
  return covers(word, error, key) ? word : errorFamily(error, key);
}

interface Variants {
  readonly words: Set<string>;
  /** By position in the text, the numbers that stand there. */
  readonly numbers: Set<string>[];
}

const knownVariants = new WeakMap<History, ReadonlyMap<string, Variants>>();

/** By family. */
function variantsIn(history: History): ReadonlyMap<string, Variants> {
  const known = knownVariants.get(history);
  if (known !== undefined) return known;
  const byFamily = new Map<string, Variants>();
  const keysByError = new Map<OpError, Set<string | undefined>>();
  for (const end of history.raw.errors) {
    const [error, key] = [history.error(end) as OpError, history.key(end)];
    const keys = keysByError.getOrInsertComputed(error, () => new Set());
    if (keys.size === keys.add(key).size) continue;
    const family = errorFamily(error, key);
    const variants: Variants = byFamily.get(family) ?? { words: new Set(), numbers: [] };
    byFamily.set(family, variants);
    variants.words.add(errorWord(error, key));
    for (const [i, number] of (errorName(error).match(numbers) ?? []).entries())
      (variants.numbers[i] ??= new Set()).add(number);
  }
  knownVariants.set(history, byFamily);
  return byFamily;
}
