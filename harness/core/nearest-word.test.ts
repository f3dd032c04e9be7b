import { describe, expect, it } from 'vitest';
import { allowedInstead, didYouMean, nearestWord } from './nearest-word.ts';

const faults = ['partition', 'kill', 'pause', 'all', 'none'];

describe('the nearest word', () => {
  it('is found despite missing, wrong, swapped or extra letters, and in any case', () => {
    const typed = ['partion', 'kil', 'pasue', 'Pause', 'kkill', 'partitoin', 'nome'];
    expect(typed.map((word) => nearestWord(word, faults))).toEqual([
      'partition',
      'kill',
      'pause',
      'pause',
      'kill',
      'partition',
      'none',
    ]);
  });

  it('is not suggested if nothing is close', () => {
    expect(['clock', '', 'xyz', 'earthquake'].map((word) => nearestWord(word, faults))).toEqual([
      undefined,
      undefined,
      undefined,
      undefined,
    ]);
    expect(nearestWord('kill', [])).toBeUndefined();
  });

  it('is found by a part, preferring the shortest', () => {
    const mutants = ['stale-snapshot', 'stale-read', 'lost-update', 'redis-sentinel'];
    expect(['stale', 'sentinel', 'upd', 's', 'ale'].map((word) => nearestWord(word, mutants))).toEqual([
      'stale-read',
      'redis-sentinel',
      'lost-update',
      undefined,
      undefined,
    ]);
  });

  it('comes before the list of allowed words, which can be long', () => {
    expect(allowedInstead('partion', faults)).toBe(
      "did you mean 'partition'? Allowed: partition, kill, pause, all, none",
    );
    expect(allowedInstead('clock', ['a', 'b'])).toBe('allowed: a, b');
  });

  it('is appended to an error as a question, if there is one', () => {
    expect(didYouMean('partion', faults)).toBe("; did you mean 'partition'?");
    expect(didYouMean('clock', faults)).toBe('');
  });
});
