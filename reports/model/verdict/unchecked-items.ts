// The words for what a run, a campaign or a gate did not check.

import type { Conclusion } from '../../../checkers/checklist.ts';
import { list } from '../../../checkers/linearizability/explain/describe-operation.ts';
import { levelOfGap, type Remark } from '../../../checkers/remark.ts';
import { gapKinds, type UncheckedItem } from '../../../checkers/unchecked-item.ts';
import { safeLine, shortened } from '../../text/safe-text.ts';

/** Such as `the faults freeze and power, or fuzzing in the simulator`. */
export function omissionsText(omissions: readonly UncheckedItem[]): string {
  const phrases = gapKinds.flatMap((kind) => {
    const names = omissions.filter((each) => each.kind === kind).map(({ name }) => name);
    return names.length === 0 ? [] : phraseFor(kind, names);
  });
  return phrases.join(', or ');
}

function phraseFor(kind: UncheckedItem['kind'], names: readonly string[]): string {
  const noun = names.length > 1 ? `${kind}s` : kind;
  if (kind === 'other') return list(names);
  if (kind === 'simulation') return `${list(names)} in the simulator`;
  return kind === 'rule' ? `Raft's ${noun} ${names.join(', ')}` : `the ${noun} ${list(names)}`;
}

/** One entry for all that have the same reason. */
export function omissionsByReason(
  omissions: readonly UncheckedItem[],
): readonly { readonly what: string; readonly why: string; readonly isPhrase: boolean }[] {
  return [...Map.groupBy(omissions, ({ why }) => why)].map(([why, group]) => ({
    what: omissionsText(group),
    why,
    isPhrase: group.every(({ kind }) => kind === 'other' || kind === 'rule'),
  }));
}

/** Such as `Not checked: failover (no partition cut off the leader)`. */
export function omissionLines(omissions: readonly UncheckedItem[]): readonly string[] {
  return omissionsByReason(omissions).map(({ what, why }) =>
    safeLine(`Not checked: ${shortened(what, 1_000)} (${shortened(why, 600)})`),
  );
}

export function omissionRemarks(
  omissions: readonly UncheckedItem[],
  conclusion: Conclusion,
): readonly Remark[] {
  const byLevel = Map.groupBy(omissions, ({ level }) => levelOfGap(level, conclusion));
  return [...byLevel].flatMap(([level, group]) => omissionLines(group).map((text) => ({ level, text })));
}
