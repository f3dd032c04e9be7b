// An atomic counter.

import { faked, type Generate, ok, simulated, update } from './simulate.ts';

const MAX_AMOUNT = 5;

export const counter: Generate = simulated(({ below, chance }) => {
  let count = 0;
  return {
    next() {
      if (chance(0.5)) return { call: { f: 'read' }, execute: () => ok(count) };
      const value = 1 + below(MAX_AMOUNT);
      return update({ f: 'add', value }, () => (count += value));
    },
    *violation() {
      yield faked({ f: 'read' }, ok(Math.floor(count / 2)));
    },
  };
});
