// Checks a string whose written values repeat. A quick search looks for an order, get by get. Where it is stuck, an exhaustive search of
// the gets nearby tries to refute the history. If both fail, the general search decides.

import type { Algorithm } from '../../../linearizability/algorithm.ts';
import { SearchCredit } from '../../search-credit.ts';
import { isTraceable } from '../pieces.ts';
import { OrderFinder } from './find-order.ts';
import { isRefuted, windowsUntil } from './refute-window.ts';
import { StringSteps } from './string-steps.ts';

const BYTES_PER_ROW = 300;

export const stringSearch: Algorithm = {
  name: 'string-search',
  applies: (subhistory) => subhistory.operations().every(isTraceable),
  decide(subhistory, limits) {
    const credit = new SearchCredit(subhistory.size, limits);
    const { effort } = credit;
    const initial = subhistory.model.init() as string;
    const steps = new StringSteps(subhistory.operations());
    const finder = new OrderFinder(steps, initial, credit);
    let decision = effort.decide(() => {
      effort.allocate(subhistory.size * BYTES_PER_ROW);
      const order = finder.find();
      return order === undefined
        ? effort.undecided('limit')
        : { validity: 'valid', order, configurations: effort.configurations };
    });
    const { reached } = finder;
    for (const window of windowsUntil(steps, reached)) {
      if (decision.validity !== 'unknown' || decision.cause !== 'limit') break;
      credit.renew();
      decision = effort.decide(() =>
        isRefuted(steps, initial, window, credit)
          ? { validity: 'invalid', reached, by: reached, configurations: effort.configurations }
          : effort.undecided('limit'),
      );
    }
    return decision;
  },
};
