// Algorithms that find a legal order without a search whenever there is one, so that they can decide any prefix of a
// history.

import type { Budget, GaveUp } from '../checker.ts';
import type { Algorithm } from './algorithm.ts';
import { NEVER, type Subhistory } from './subhistory.ts';

/** Rows in a legal order. If there is none: undefined, or the position `near` of the decision. */
export type FoundOrder = Int32Array | number | undefined | 'unclear';

/** Call at each step of a loop over the operations. Throws when the budget has run out. */
export type Poll = () => void;

interface DirectAlgorithm extends Pick<Algorithm, 'name' | 'applies'> {
  /** Orders the operations as known at this position in the history: those that complete later count as crashed. */
  readonly orderAt: <State>(subhistory: Subhistory<State>, end: number, poll: Poll) => FoundOrder;
}

/** Estimated memory per operation. Totals below MIN_BYTES are not checked against the budget. */
const BYTES_PER_ROW = 80;
const MIN_BYTES = 1 << 16;
const STEPS_PER_POLL = 1024;

class OutOfBudget extends Error {
  readonly reason: GaveUp;
  constructor(reason: GaveUp) {
    super(`out of budget: ${reason}`);
    this.reason = reason;
  }
}

function pollOf(budget: Budget, bytes: number): Poll {
  let steps = 0;
  return () => {
    const cause = ++steps % STEPS_PER_POLL === 0 ? budget.giveUp(bytes) : undefined;
    if (cause !== undefined) throw new OutOfBudget(cause);
  };
}

export function directAlgorithm({ name, applies, orderAt }: DirectAlgorithm): Algorithm {
  return {
    name,
    applies,
    decide(subhistory, { budget }) {
      const bytes = subhistory.size * BYTES_PER_ROW;
      const cause = bytes < MIN_BYTES ? undefined : budget.giveUp(bytes);
      if (cause !== undefined) return { validity: 'unknown', cause, bytes, configurations: 0 };
      let order: FoundOrder;
      try {
        order = orderAt(subhistory, NEVER - 1, pollOf(budget, bytes));
      } catch (error) {
        if (!(error instanceof OutOfBudget)) throw error;
        return { validity: 'unknown', cause: error.reason, bytes, configurations: 0 };
      }
      if (order === 'unclear') return { validity: 'unknown', cause: 'limit', bytes, configurations: 0 };
      if (typeof order === 'number') return { validity: 'invalid', near: order, configurations: 0 };
      return order === undefined
        ? { validity: 'invalid', configurations: 0 }
        : { validity: 'valid', order, configurations: 0 };
    },
    isInvalidAt(subhistory, end) {
      const order = orderAt(subhistory, end, () => {});
      return order === 'unclear' ? undefined : order === undefined || typeof order === 'number';
    },
  };
}
