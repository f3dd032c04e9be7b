import { describe, expect, it } from 'vitest';
import { reasonInSentence } from '../../../harness/stored/verdict-sentence.ts';
import { verdictSentence } from '../../../harness/verdict/headline/verdict-sentence.ts';
import { type SentenceParts, sentenceParts } from './sentence-parts.ts';

const joined = ({ word, claim, joint, story, circumstances }: SentenceParts): string =>
  word + claim + joint + story + circumstances;

describe('the parts of a sentence', () => {
  it('do not depend on its wording', () => {
    const verdict = verdictSentence('violation', 'a: b: c (d)', { mutant: 'm', circumstances: 'e (f)' });
    expect(sentenceParts(verdict, { counterexample: { happened: 'c' } })).toEqual({
      word: 'INVALID [mutant m]: ',
      claim: 'a: b',
      joint: ': ',
      story: 'c (d)',
      circumstances: ' (e (f))',
    });
  });

  it('keep the circumstances of a reason that is shortened', () => {
    const verdict = verdictSentence('unknown', 'x'.repeat(500), { circumstances: 'seed 1' });
    const { claim, circumstances } = sentenceParts(verdict, { maxLength: 20 });
    expect(claim.length).toBeLessThan(50);
    expect(circumstances).toBe(' (seed 1)');
  });

  it.each([
    [
      'INVALID [mutant stale-read]: key k3 is not linearizable: stale read: process 1 read 2 (and 7 more keys not linearizable) (2,960 operations recorded, 5 nodes, seed 3)',
      'key k3 is not linearizable',
      'stale read: process 1 read 2 (and 7 more keys not linearizable)',
    ],
    [
      'INVALID: stale read on key k3: n4 read 1 and missed the write of 2 that n2 had acknowledged 4 ms earlier (12 operations recorded)',
      'stale read on key k3',
      'n4 read 1 and missed the write of 2 that n2 had acknowledged 4 ms earlier',
    ],
    [
      'VALID: linearizable: 21 keys, 3,799 operations checked (4,679 operations recorded, 5 nodes, no faults, seed 7)',
      'linearizable: 21 keys, 3,799 operations checked',
      '',
    ],
    [
      'UNKNOWN: no violation in what was recorded, but the run was cut off before its end; no read succeeded after a fault was healed (1 operation recorded)',
      'no violation in what was recorded',
      'the run was cut off before its end; no read succeeded after a fault was healed',
    ],
    ['anything else: it is left as it is', 'anything else: it is left as it is', ''],
  ])('of a stored sentence: %s', (sentence, claim, story) => {
    const parts = sentenceParts({ sentence, reason: reasonInSentence(sentence) });
    expect([parts.claim, parts.story]).toEqual([claim, story]);
    expect(joined(parts)).toBe(sentence);
  });
});
