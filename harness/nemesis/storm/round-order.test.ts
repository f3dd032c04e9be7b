import { expect, it } from 'vitest';
import { Stream } from '../../core/random.ts';
import { type RoundKind, RoundOrder, roundKinds } from './round-order.ts';

/** The rounds of a cluster that no strike hits. */
function rounds(seed: number, count: number, possible = roundKinds): string {
  const [order, random] = [new RoundOrder(), Stream.of(seed).source()];
  const kinds: RoundKind[] = [];
  for (let isDamaged = false; kinds.length < count;) {
    const kind = order.next(possible, [], isDamaged, random);
    isDamaged = kind !== 'return' && (isDamaged || ['deposal', 'chase', 'lag'].includes(kind));
    kinds.push(kind);
  }
  return kinds.join(' ');
}

const seeds = Array.from({ length: 40 }, (_, index) => index + 1);

it.each(['lag writes', 'snapshot return', 'writes return', 'return transfer', 'return restart'])(
  'has "%s" among the first hundred rounds of nearly every run',
  (pair) => expect(seeds.filter((seed) => rounds(seed, 100).includes(pair)).length).toBeGreaterThan(30),
);

it('heals only what is damaged, and has only the possible kinds', () => {
  const all = rounds(1, 500, ['lag', 'return', 'restart']);
  expect(new Set(all.split(' '))).toEqual(new Set(['lag', 'return', 'restart']));
  expect(all).not.toMatch(/^return|return (restart )*return/);
});

it('puts an owed kind first, once there has been a round and all nodes are back', () => {
  const [order, random] = [new RoundOrder(), Stream.of(1).source()];
  const next = (isDamaged: boolean) => order.next(['lag', 'return'], ['snapshot'], isDamaged, random);
  expect([next(false), next(true), next(false)]).toEqual(['lag', 'return', 'snapshot']);
});
