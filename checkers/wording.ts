// The only functions that look into Faultline's own sentences. They keep a report from saying a thing twice, and decide nothing else.

/** Whether a text that the reader has already seen contains these words. */
export function quotes(text: string, words: string): boolean {
  return text.includes(words);
}

/** Adds clauses to a sentence, before its period if it has one. */
export function withClauses(text: string, clauses: readonly string[] = []): string {
  if (clauses.length === 0) return text;
  return text.replace(/\.?$/, (period) => `; ${clauses.join('; ')}${period}`);
}

/** Replaces words that a text quotes. */
export function reworded(text: string, before: string, after: string): string {
  return text.replace(before, () => after);
}
