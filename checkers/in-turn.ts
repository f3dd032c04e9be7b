// Runs two checkers on one history, in sequence.

import { type Checker, worst } from './checker.ts';

/** The second checker runs only if the first finds no violation, because it would explain the same bug less well. */
export function inTurn(first: Checker, second: Checker): Checker {
  return {
    name: first.name,
    async check(history, budget) {
      const result = await first.check(history, budget);
      if (result.validity === 'invalid') return result;
      const other = await second.check(history, budget);
      const isFirstWorse = worst([result.validity, other.validity]) !== other.validity;
      const details = { ...Object(other.details), [first.name]: result.details ?? {} };
      return { ...(isFirstWorse ? result : other), details };
    },
  };
}
