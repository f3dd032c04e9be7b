// Splits the sentence of a verdict into parts that can be styled separately.

import type { Counterexample } from '../../../checkers/counterexample.ts';
import { quotes } from '../../../checkers/wording.ts';
import type { VerdictSentence } from '../../../harness/api/run.ts';
import { shortened } from '../../text/safe-text.ts';

export interface SentenceParts {
  /** Such as `INVALID [mutant stale-read]: `, with the separator, so that all parts joined give the sentence. */
  readonly word: string;
  /** The claim: `stale read on key k3`. */
  readonly claim: string;
  /** The separator of claim and story: `: `. */
  readonly joint: string;
  /** The explanation; empty if the sentence has only a claim. */
  readonly story: string;
  /** ` (2,960 operations recorded, …)`. */
  readonly circumstances: string;
}

interface SplitOptions {
  /** The one that the sentence begins with. */
  readonly counterexample?: Pick<Counterexample, 'happened'> | undefined;
  /** Of claim and story together. */
  readonly maxLength?: number;
}

/** A longer reason is split at the end of its first clause. */
const maxClaimLength = 90;
const firstClause = /^(.{8,120}?)(, but |; |: )/su;

export function sentenceParts(
  verdict: VerdictSentence,
  { counterexample, maxLength = 2_000 }: SplitOptions = {},
): SentenceParts {
  const { sentence, reason } = verdict;
  const start = reason === sentence ? 0 : sentence.indexOf(`: ${reason}`) + ': '.length;
  const [claimLength, joint] = endOfClaim(reason, counterexample?.happened);
  const shown = shortened(reason, maxLength);
  const story = shown.slice(claimLength + joint.length);
  return {
    word: sentence.slice(0, start),
    ...(story === '' ? { claim: shown, joint: '' } : { claim: shown.slice(0, claimLength), joint }),
    story,
    circumstances: sentence.slice(start + reason.length),
  };
}

function endOfClaim(reason: string, happened: string | undefined): readonly [length: number, joint: string] {
  const titleLength = happened === undefined ? -1 : reason.indexOf(`: ${happened}`);
  if (titleLength > 0 && titleLength <= maxClaimLength) return [titleLength, ': '];
  const [, claim = reason, joint = ''] = (reason.length > maxClaimLength && firstClause.exec(reason)) || [];
  return [claim.length, joint];
}

/** For lists that name a violation in a few words: `stale read on key k3`. */
export function firstClauseOf({ reason }: VerdictSentence): string {
  return firstClause.exec(reason)?.[1] ?? shortened(reason, 2 * maxClaimLength);
}

/** A system's own name keeps its spelling. */
export function asTitle(reason: string): string {
  return reason.replace(/^the /, 'The ');
}

/** Whether the sentence gives this reason, whichever systems it names in between. */
export function givesReason(sentence: string, reason: string): boolean {
  return quotes(sentence.replace(/ \(systems?: [^)]*\)/, ''), reason);
}
