import { expect, it } from 'vitest';
import { Dice } from '../../linearizability/testing/random-model-history.fixture.ts';
import { MinTree } from './min-tree.ts';

it('agrees with a plain array', () => {
  for (let seed = 1; seed <= 200; seed++) {
    const dice = new Dice(seed);
    const values = Array.from({ length: 1 + dice.below(20) }, () => dice.below(9));
    const tree = new MinTree(values);
    const hasAdds = seed % 2 === 0;
    for (let step = 0; step < 30; step++) {
      const [from, to] = [dice.below(values.length), dice.below(values.length + 1)];
      if (dice.chance(0.2)) {
        values[from] = Infinity;
        tree.set(from, Infinity);
      } else if (hasAdds && dice.chance(0.5)) {
        for (let at = from; at < to; at++) values[at]!--;
        tree.add(from, to, -1);
      }
      const first = values.findIndex((value, at) => at >= from && value <= 0);
      expect(tree.firstAtMost(from, 0), `seed ${seed}`).toBe(first === -1 ? Infinity : first);
      if (!hasAdds) expect(tree.min(from, to), `seed ${seed}`).toBe(Math.min(...values.slice(from, to)));
    }
  }
});
