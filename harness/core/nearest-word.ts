// Suggestions for mistyped names.

/** Commands, flags and faults that Jepsen and other tools know by another name. */
const synonyms: ReadonlyMap<string, string> = new Map([
  ['run', 'test'],
  ['analyze', 'check'],
  ['test-all', 'gate'],
  ['--test-count', '--repeat'],
  ['--duration', '--time-limit'],
  ['--dir', '--out'],
  ['--directory', '--out'],
  ['--folder', '--out'],
  ['--store', '--out'],
  ['clock-skew', 'clock'],
]);

/**
 * The best suggestion from `words`, ignoring case: a synonym; else the nearest word, if at most a third of the letters differ;
 * else the shortest word that starts with `word` or has a part that does, such as `redis-sentinel` for `sentinel`.
 */
export function nearestWord(word: string, words: readonly string[]): string | undefined {
  const typed = word.toLowerCase();
  const synonym = synonyms.get(typed);
  if (synonym !== undefined && words.includes(synonym)) return synonym;
  let nearest: string | undefined;
  let minDistance = Infinity;
  for (const candidate of words) {
    const distance = editDistance(typed, candidate.toLowerCase());
    const maxDistance = Math.ceil(Math.max(typed.length, candidate.length) / 3);
    if (distance < minDistance && distance <= maxDistance && distance < candidate.length) {
      nearest = candidate;
      minDistance = distance;
    }
  }
  if (nearest !== undefined) return nearest;
  if (typed.length < 2) return undefined;
  const byLength = words.toSorted((a, b) => a.length - b.length);
  const hasPrefix = (part: string) => part.toLowerCase().startsWith(typed);
  return byLength.find(hasPrefix) ?? byLength.find((candidate) => candidate.split('-').some(hasPrefix));
}

/** Lists the alternatives to an unknown word. The closest match comes first, because the list can be long. */
export function allowedInstead(word: string, words: readonly string[], list = words.join(', ')): string {
  const nearest = nearestWord(word, words);
  return nearest === undefined ? `allowed: ${list}` : `did you mean '${nearest}'? Allowed: ${list}`;
}

/** `; did you mean 'x'?` or nothing, for the end of an error message. */
export function didYouMean(word: string, words: readonly string[]): string {
  const nearest = nearestWord(word, words);
  return nearest === undefined ? '' : `; did you mean '${nearest}'?`;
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
