// Adds broken rules of Raft to the verdict, for the report of a run in which clients observed no violation.

import type { Checker } from '../../../../../checkers/checker.ts';

export const rulesPrefix = 'a Raft rule is broken, but clients cannot see it yet: ';

/** A violation that clients observed takes precedence and stays unchanged. `broken` is called after the run. */
export function checkedByRules(
  checker: Checker,
  broken: () => { readonly summary: string } | undefined,
): Checker {
  return {
    name: `${checker.name}, and Raft's rules`,
    async check(history, budget) {
      const result = await checker.check(history, budget);
      const what = broken();
      if (what === undefined || result.validity === 'invalid') return result;
      return { ...result, validity: 'invalid', summary: `${rulesPrefix}${what.summary}` };
    },
  };
}
