// The sentence that states the verdict of a run, a campaign or a gate. Pure.

import type { Conclusion } from '../../../checkers/checklist.ts';

const verdictWords: Readonly<Record<Conclusion, string>> = {
  valid: 'VALID',
  violation: 'INVALID',
  unknown: 'UNKNOWN',
  'harness-failure': 'HARNESS FAILURE',
  interrupted: 'INTERRUPTED',
};

/** `circumstances` are such as `12 operations recorded, seed 3`. */
type Context = { readonly mutant?: string | undefined; readonly circumstances?: string };

export function verdictSentence(
  conclusion: Conclusion,
  reason: string,
  { mutant, circumstances }: Context = {},
): { readonly sentence: string; readonly reason: string } {
  const label = verdictWords[conclusion] + (mutant === undefined ? '' : ` [mutant ${mutant}]`);
  const sentence = `${label}: ${reason}${circumstances === undefined ? '' : ` (${circumstances})`}`;
  return { sentence, reason };
}
