// Splits the sentence of a verdict into parts that can be styled separately.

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

/** Longer claims are split at a semicolon, a colon or ", but". */
const maxClaimLength = 90;

export function sentenceParts(sentence: string): SentenceParts {
  const parts = /^([A-Z ]+(?: \[[^\]]*\])?: )(.+?)( \([\d,]+ operations? recorded[^()]*\))?$/su.exec(
    sentence,
  );
  const [, word = '', what = sentence, circumstances = ''] = parts ?? [];
  const cut =
    /^(.{0,200}?(?:not linearizable| on key [^:]{1,100}))(: )(.+)$/su.exec(what) ??
    (what.length > maxClaimLength ? /^(.{8,120}?)(, but |; |: )(.+)$/su.exec(what) : null);
  const [, claim = what, joint = '', story = ''] = cut ?? [];
  return { word, claim, joint, story, circumstances };
}
