// Versions up to 0.2.0 stored only the sentence of a verdict, and not its reason. The pattern is their wording. Pure.

import type { Members } from './members.ts';

export function reasonInSentence(sentence: string): string {
  const wording = /^[A-Z ]+(?: \[[^\]]*\])?: (.+?)(?: \([\d,]+ operations? recorded[^()]*\))?$/su;
  return wording.exec(sentence)?.[1] ?? sentence;
}

export function withReason(verdict: Members): Members {
  const { sentence, reason } = verdict;
  if (reason !== undefined || typeof sentence !== 'string') return verdict;
  return { ...verdict, reason: reasonInSentence(sentence) };
}
