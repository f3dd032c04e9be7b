// A quick search for the order of a counter. Changes commute, so it only has to decide which of them lie between one reading and the
// next, which is a subset sum. A beam of partial orders advances by one reading at a time. It never refutes a history, and its order is
// verified like any other, so a poor choice or a collision of hashes only costs time.

import type { Algorithm } from '../../../linearizability/algorithm.ts';
import { searchWithRewinds } from '../../rewinding-beam.ts';
import { SearchCredit } from '../../search-credit.ts';
import { counterSteps, hasExactSums } from '../counter-steps.ts';
import { type Beam, CheapestExtensions } from './cheapest-extensions.ts';
import { type CounterTimeline, counterTimeline } from './counter-timeline.ts';
import { type CrashedPolicy, Gaps } from './gaps.ts';
import { emptyOrder, extend, rowsOf } from './partial-order.ts';

export const counterSearch: Algorithm = {
  name: 'counter-search',
  applies: hasExactSums,
  decide(subhistory, limits) {
    const credit = new SearchCredit(subhistory.size, limits);
    const { effort } = credit;
    return effort.decide(() => {
      const steps = counterSteps(subhistory.operations());
      const timeline = counterTimeline(steps, subhistory.model.init() as number, effort);
      const order = timeline && findOrder(timeline, credit);
      return order === undefined
        ? effort.undecided('limit')
        : { validity: 'valid', order, configurations: effort.configurations };
    });
  },
};

interface Level {
  readonly beam: Beam;
  readonly crashed: CrashedPolicy;
}

const LEVELS: readonly Level[] = Array.from({ length: 12 }, (_, level) => ({
  beam: { width: Math.round(2 * 1.5 ** level), costRange: 3 + level },
  // A dead end can come from too many crashed changes or from too few, so the levels take turns at sparing them.
  crashed: { cost: level % 2 === 0 ? 6 : 1, maxAge: 3 * 4 ** level, maxOffered: 8 + 16 * level },
}));

function findOrder(timeline: CounterTimeline, credit: SearchCredit): number[] | undefined {
  const order = searchWithRewinds({
    start: emptyOrder(timeline),
    depth: timeline.readingCount,
    levelCount: LEVELS.length,
    nextLayer(orders, depth, level) {
      const { beam, crashed } = LEVELS[level]!;
      const next = timeline.sortedReadings?.[depth];
      credit.reach(orders[0]!.due);
      const gaps = new Gaps(timeline, orders, next, crashed, credit);
      const cheapest = new CheapestExtensions(beam, next?.maxCrashedSum ?? Infinity);
      const extensions = cheapest.find(gaps.all);
      credit.spend(cheapest.steps);
      return extensions.map((extension) => extend(timeline, extension));
    },
  });
  return order && rowsOf(timeline, order);
}
