// Each of the two searches as an algorithm of its own. In turns, one of them would hide the other's bugs.

import type { Algorithm } from '../algorithm.ts';
import { DepthFirstSearch } from '../search/depth-first-search.ts';
import { Effort } from '../search/effort.ts';
import { search } from '../search/layered-search.ts';
import { timelineOf } from '../search/timeline.ts';

export const depthFirstAlone: Algorithm = {
  name: 'depth-first search',
  applies: () => true,
  decide(subhistory, { budget, configurations = Infinity }) {
    const effort = new Effort(budget, Infinity);
    const depthFirst = new DepthFirstSearch(subhistory.model, timelineOf(subhistory), effort);
    return depthFirst.advance(configurations) ?? effort.undecided('limit');
  },
};

export const layeredAlone: Algorithm = {
  name: 'layered search',
  applies: () => true,
  decide: (subhistory, limits) => search(subhistory.model, timelineOf(subhistory), { ...limits, width: 6 }),
};
