// Something that a gate or a campaign would have tested, and left out.

import * as v from 'valibot';
import type { Conclusion } from '../../../checkers/checklist.ts';
import { list } from '../../../checkers/linearizability/explain/describe-operation.ts';
import { levelOfGap, type Remark, remarkLevels } from '../../../checkers/remark.ts';

export const omissionShape = v.object({
  level: v.picklist(remarkLevels),
  kind: v.picklist(['fault', 'workload', 'setting', 'simulation', 'other']),
  /** For `simulation`: what ran in real time instead, such as `fuzzing`. For `other`: a phrase, such as `fuzzing with --rate`. */
  name: v.string(),
  why: v.string(),
  /** Another machine would have tested it. */
  isOfMachine: v.exactOptional(v.literal(true)),
});

export type Omission = Readonly<v.InferOutput<typeof omissionShape>>;

export function distinctOmissions(omissions: readonly Omission[]): readonly Omission[] {
  return [...new Map(omissions.map((each) => [`${each.kind} ${each.name}`, each])).values()];
}

/** Such as `the faults freeze and power, or fuzzing in the simulator`. */
export function omissionsText(omissions: readonly Omission[]): string {
  const phrases = omissionShape.entries.kind.options.flatMap((kind) => {
    const names = omissions.filter((each) => each.kind === kind).map(({ name }) => name);
    if (names.length === 0) return [];
    if (kind === 'other') return list(names);
    return kind === 'simulation'
      ? `${list(names)} in the simulator`
      : `the ${kind}${names.length > 1 ? 's' : ''} ${list(names)}`;
  });
  return phrases.join(', or ');
}

/** One entry for all that have the same reason. */
export function omissionsByReason(
  omissions: readonly Omission[],
): readonly { readonly what: string; readonly why: string; readonly isPhrase: boolean }[] {
  const reasons = [...new Set(omissions.map(({ why }) => why))];
  return reasons.map((why) => {
    const group = omissions.filter((each) => each.why === why);
    return { what: omissionsText(group), why, isPhrase: group.every(({ kind }) => kind === 'other') };
  });
}

export function omissionRemarks(omissions: readonly Omission[], conclusion: Conclusion): readonly Remark[] {
  return [...Map.groupBy(omissions, ({ level }) => levelOfGap(level, conclusion))].flatMap(([level, group]) =>
    omissionsByReason(group).map(({ what, why }) => ({ level, text: `Not checked: ${what} (${why})` })),
  );
}
