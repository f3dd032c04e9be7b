import { describe, expect, test } from 'vitest';
import { Stream } from '../../../../harness/core/random.ts';
import { listedDecisions, seededDecisions } from './decisions.ts';

const amount = (draw: number): number => Math.floor(draw * 1000);

describe('decisions', () => {
  test('are the same for the same seed, place and number, in any order', () => {
    const ask = (order: readonly number[]): ReadonlyMap<number, readonly [number, boolean]> => {
      const decisions = seededDecisions(Stream.of(7));
      const delay = decisions.at('a→b/delay');
      const loss = decisions.at('a→b/loss');
      return new Map(order.map((n) => [n, [delay.amount(n, amount), loss.happens(n, 0.5)]]));
    };
    const forwards = ask([0, 1, 2, 3, 4, 5, 6, 7]);
    const backwards = ask([7, 6, 3, 2, 1]);
    for (const [n, choice] of backwards) expect(choice).toEqual(forwards.get(n));
    expect(new Set([...forwards.values()].map(([us]) => us)).size).toBeGreaterThan(4);
  });

  test('differ between places and between seeds', () => {
    const draws = (seed: number, place: string): readonly number[] => {
      const decider = seededDecisions(Stream.of(seed)).at(place);
      return [0, 1, 2, 3].map((n) => decider.amount(n, amount));
    };
    expect(draws(1, 'a')).not.toEqual(draws(1, 'b'));
    expect(draws(1, 'a')).not.toEqual(draws(2, 'a'));
  });

  test('in a list are used, and all others have their default', () => {
    const decisions = listedDecisions([
      { place: 'delay', n: 1, value: 7 },
      { place: 'loss', n: 2, value: true },
    ]);
    expect([0, 1].map((n) => decisions.at('delay').amount(n, amount))).toEqual([500, 7]);
    expect([1, 2].map((n) => decisions.at('loss').happens(n, 0.3))).toEqual([false, true]);
  });
});
