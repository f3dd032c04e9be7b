// Suggestions for mistyped names.

import { lookalikes, synonyms } from './foreign-words.ts';

/** From this length on, a word with two wrong letters is still more likely a typo than another word. */
const minLengthForTwoEdits = 7;

/** What the user probably meant by a word of another tool, a typo or an abbreviation. No suggestion is better than a wrong one. */
export function meantWord(word: string, words: readonly string[]): string | undefined {
  const kebabCase = word.replaceAll(/(?<=[a-z])[A-Z]/g, '-$&').toLowerCase();
  const counterparts = Object.keys(synonyms).filter((name) => synonyms[name]?.includes(kebabCase));
  if (counterparts.length > 0 || lookalikes.includes(kebabCase))
    return counterparts.find((name) => words.includes(name));
  const typed = word.toLowerCase();
  const dashes = typed.startsWith('--') ? 2 : 0;
  // Unrelated flags begin with common words, as --stop-keys does, so only most of a flag stands for it.
  const abbreviated = words.filter(
    (name) => dashes === 0 || 2 * (typed.length - dashes) > name.length - dashes,
  );
  return misspelledWord(word, words, dashes) ?? completeWord(typed, abbreviated);
}

/** The word of which `word` is a typo, or another capitalization. All begin with `dashes` dashes. */
export function misspelledWord(word: string, words: readonly string[], dashes = 0): string | undefined {
  const typed = word.toLowerCase();
  // Typos seldom hit the first letter.
  const sameInitial = words.filter((name) => name[dashes]?.toLowerCase() === typed[dashes]);
  return nearestSpelling(typed, sameInitial, (length) => (length - dashes >= minLengthForTwoEdits ? 2 : 1));
}

/** A generous match, ignoring case: a third of the letters may differ, or `word` may be an abbreviation. */
export function nearestWord(word: string, words: readonly string[]): string | undefined {
  const typed = word.toLowerCase();
  return nearestSpelling(typed, words, (length) => Math.ceil(length / 3)) ?? completeWord(typed, words);
}

/** `maxEdits` gets the length of the longer word. */
function nearestSpelling(
  typed: string,
  words: readonly string[],
  maxEdits: (length: number) => number,
): string | undefined {
  let nearest: string | undefined;
  let minDistance = Infinity;
  for (const candidate of words) {
    const distance = editDistance(typed, candidate.toLowerCase());
    const maxDistance = maxEdits(Math.max(typed.length, candidate.length));
    if (distance < minDistance && distance <= maxDistance && distance < candidate.length) {
      nearest = candidate;
      minDistance = distance;
    }
  }
  return nearest;
}

/** The shortest word that starts with `typed` or has a part that does, such as `redis-sentinel` for `sentinel`. */
function completeWord(typed: string, words: readonly string[]): string | undefined {
  if (typed.length < 2) return undefined;
  const byLength = words.toSorted((a, b) => a.length - b.length);
  const hasPrefix = (part: string): boolean => part.toLowerCase().startsWith(typed);
  return byLength.find(hasPrefix) ?? byLength.find((candidate) => candidate.split('-').some(hasPrefix));
}

/** Lists the alternatives to an unknown word. The suggestion comes first, because the list can be long. */
export function allowedInstead(word: string, words: readonly string[], list = words.join(', ')): string {
  const meant = meantWord(word, words);
  return meant === undefined ? `allowed: ${list}` : `did you mean '${meant}'? Allowed: ${list}`;
}

/** `; did you mean 'x'?` or nothing, for the end of an error message. */
export function didYouMean(word: string, words: readonly string[]): string {
  const meant = meantWord(word, words);
  return meant === undefined ? '' : `; did you mean '${meant}'?`;
}

/** Counts insertions, deletions, substitutions and adjacent transpositions (optimal string alignment distance). */
function editDistance(a: string, b: string): number {
  let beforeLast: number[] = [];
  let last = Array.from({ length: b.length + 1 }, (_, j) => j);
  for (let i = 1; i <= a.length; i++) {
    const row = [i];
    for (let j = 1; j <= b.length; j++) {
      const same = a[i - 1] === b[j - 1];
      let cost = Math.min(at(row, j - 1) + 1, at(last, j) + 1, at(last, j - 1) + (same ? 0 : 1));
      if (i > 1 && j > 1 && a[i - 1] === b[j - 2] && a[i - 2] === b[j - 1])
        cost = Math.min(cost, at(beforeLast, j - 2) + 1);
      row.push(cost);
    }
    beforeLast = last;
    last = row;
  }
  return at(last, b.length);
}

function at(row: readonly number[], index: number): number {
  return row[index] ?? Infinity;
}
