// The one rule that decides where a report shows a fact beside its answer. Pure.

import type { Conclusion } from './checklist.ts';

/**
 * - `warning`: the user can act on it, and it weakens the verdict. Every format shows it beside the verdict.
 * - `detail`: anything else. It stays in the JSON results and in the page's sections.
 */
export const remarkLevels = ['warning', 'detail'] as const;

export type RemarkLevel = (typeof remarkLevels)[number];

export interface Remark {
  readonly level: RemarkLevel;
  readonly text: string;
}

/** For something that was left out. A violation is a proof, which no gap weakens. */
export function levelOfGap(level: RemarkLevel, conclusion: Conclusion): RemarkLevel {
  return conclusion === 'violation' ? 'detail' : level;
}

/** Each text once. */
export function textsAt(level: RemarkLevel, remarks: readonly Remark[]): readonly string[] {
  return [...new Set(remarks.filter((remark) => remark.level === level).map(({ text }) => text))];
}
