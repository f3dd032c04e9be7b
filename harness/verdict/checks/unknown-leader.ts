// Finds the faults that aimed at the leader and hit a random node, because nothing ever showed which node leads.

import { type CountedItem, notShown } from '../../../checkers/checklist.ts';
import type { ExcusedEvent } from '../../../checkers/excused-event.ts';
import type { LeaderLine } from '../../facts/leader-claims.ts';
import type { JudgedRun } from '../excuses/excuse.ts';
import { unknownLeader } from '../excuses/listed-excuses.ts';
import { excusedEvent } from '../judgement.ts';

const reason = 'nothing showed which node leads; add `leads` to the adapter, or set `leaderless: true`';

/** A target that the user named is not shown. One that Faultline chose is only listed. */
export function judgeLeaderTargets(
  { plan, timeline }: JudgedRun,
  leaders: readonly LeaderLine[],
): { readonly items: readonly CountedItem[]; readonly events: readonly ExcusedEvent[] } {
  // Between two leaders, there is none to aim at even with `leads`.
  const faults = leaders.some(({ node }) => node !== undefined) ? [] : plan.faults;
  const unaimed = faults.flatMap(({ name, from }) => {
    const bases = timeline.calls.flatMap(
      ({ f, outcome }) => (from.includes(f) && outcome.evidence.leaderBasis) || [],
    );
    return bases.length > 0 && bases.every((basis) => basis === 'none') ? name : [];
  });
  const named = (plan.targets ?? []).filter(
    ({ fault, name }) => unaimed.includes(fault) && name.endsWith(':leader'),
  );
  return {
    items: named.map(({ name }) =>
      notShown({ kind: 'target', name }, `${name} hit a random node, because ${reason}`),
    ),
    events: unaimed
      .filter((name) => !named.some(({ fault }) => fault === name))
      .flatMap((name) =>
        excusedEvent(`${name} on the leader`, `${name} on the leader was not checked: it hit a random node`, {
          ...unknownLeader,
          reason,
        }),
      ),
  };
}
