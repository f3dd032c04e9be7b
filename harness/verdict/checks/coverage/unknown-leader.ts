// Finds the faults that aimed at the leader and hit a random node, because nothing ever showed which node leads.

import { type CountedItem, notShown } from '../../../../checkers/checklist.ts';
import { type UncheckedItem, unchecked } from '../../../../checkers/unchecked-item.ts';
import type { CheckedRun } from '../../outcomes/check.ts';
import type { JudgedRun } from '../../record/judged-run.ts';

const reason = 'nothing showed which node leads; add `leads` to the adapter, or set `leaderless: true`';

/** A target that the user named is not shown. One that Faultline chose is only listed. */
export function leaderTargets({
  plan,
  timeline,
  leaderLines: leaders = [],
}: JudgedRun & Pick<CheckedRun, 'leaderLines'>): {
  readonly open: readonly CountedItem[];
  readonly gaps: readonly UncheckedItem[];
} {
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
    open: named.map(({ name }) =>
      notShown({ kind: 'target', name }, `${name} hit a random node, because ${reason}`),
    ),
    gaps: unaimed
      .filter((name) => !named.some(({ fault }) => fault === name))
      .map((name) => unchecked({ level: 'warning', name: `${name} on the leader`, why: reason })),
  };
}
